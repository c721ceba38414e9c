// These functions look up the state of a timeline at a given time. The type Timeline in
// live/timeline.go defines the data.

export const seconds = (n) => `${n.toFixed(1)} s`;
export const partitionName = ({ label, number }) => `${label} ${number}`;

// ACTIVE_AFTER are the kinds of actions after which a member runs and is not paused.
const ACTIVE_AFTER = ["add", "restart", "resume"];

// lastKind returns the kind of the last of the actions on a member.
export const lastKind = (actions, name) => actions.findLast(({ member }) => member === name)?.kind;

// activeAfter returns the names of the members that run and are not paused after the actions.
export function activeAfter(actions) {
  const names = actions.filter(({ kind }) => kind === "add").map(({ member }) => member);
  return names.filter((name) => ACTIVE_AFTER.includes(lastKind(actions, name)));
}

// lastBefore returns the last entry of a list at or before the given time.
export const lastBefore = (list, time) => list.findLast((entry) => entry.at <= time);

export const readers = (partition, time) => lastBefore(partition.changes, time)?.readers ?? [];

// decisions returns the events in which a leader has made an assignment.
export const decisions = ({ events }) => events.filter((event) => event.answer);

// isByProgram reports whether the student's program has made a decision, and not the built-in assignor.
export const isByProgram = ({ answer }) => answer.verdict !== "not asked";

export const isSameAction = (a, b) => a.kind === b.kind && a.member === b.member;

// finalOutcome returns the outcome of an action on a member, once the group has settled, the lab has given
// up waiting for that, or the next action has begun. repeats says how often the same action has come before.
export function finalOutcome({ timeline: { outcomes }, givenUp }, { action, repeats }) {
  const outcome = outcomes.filter((other) => isSameAction(other.action, action))[repeats];
  const isAwaited = outcome === outcomes.at(-1) && !outcome?.settled && givenUp < outcomes.length;
  return isAwaited ? undefined : outcome;
}

// flaw says why the figures of an action are not the cost of that action with its assignor: they rest on a
// "wrong" assignment, or the group was "unsettled" before or after the action. Otherwise it returns "".
export function flaw({ timeline: { outcomes } }, i) {
  if (outcomes[i]?.wrong) return "wrong";
  return outcomes[i]?.settled && (i === 0 || outcomes[i - 1].settled) ? "" : "unsettled";
}

// hasWrongAnswer reports whether the student's program has answered action i with no assignment or a wrong one.
export function hasWrongAnswer(timeline, i) {
  const [from, to] = [timeline.outcomes[i].at, timeline.outcomes[i + 1]?.at ?? Infinity];
  return decisions(timeline).some(({ at, answer }) => from <= at && at < to && answer.problems.length > 0);
}

// spans returns the changes with two added fields, from and to: the period until the next change.
export function spans(changes, end) {
  return changes.map((change, i) => ({ ...change, from: change.at, to: changes[i + 1]?.at ?? end }));
}

// lag returns how many records of a partition are still to be read.
export function lag(partition, time) {
  const before = lastBefore(partition.lag, time);
  const after = partition.lag.find((point) => point.at > time);
  if (!before || !after) return before?.records ?? 0;

  const share = (time - before.at) / (after.at - before.at);
  return before.records + share * (after.records - before.records);
}

// lastOutcome returns the outcome of the last action on a member up to the given time.
export function lastOutcome({ outcomes }, member, time) {
  return lastBefore(outcomes.filter((outcome) => outcome.action.member === member.name), time);
}

// activeMembers returns the members that run and are not paused.
export function activeMembers(timeline, time) {
  const names = activeAfter(timeline.outcomes.filter(({ at }) => at <= time).map(({ action }) => action));
  return timeline.members.filter(({ name }) => names.includes(name));
}

// silentMembers returns the members that have gone without sending LeaveGroup, and whose sessions
// have not expired yet. Static members never send LeaveGroup.
export function silentMembers({ timeline, settings }, time) {
  return timeline.members.filter((member) => {
    const outcome = lastOutcome(timeline, member, time);
    const kind = outcome?.action.kind;
    const isSilent = kind === "kill" || kind === "pause" || (kind === "stop" && member.static);
    return isSilent && time < outcome.at + settings.sessionTimeoutMs / 1000;
  });
}
