// What the page says about the group, in sentences.
import { during, list, readers, silent } from "./time.js";

export const isPaused = (steps, name) => steps.findLast((s) => s.action.member === name)?.action.kind === "pause";

// summary says who reads what at a moment, and why nobody reads the rest.
export function summary(run, time) {
  const { timeline, settings } = run;
  const partitions = timeline.partitions.map((p) => ({ ...p, readers: readers(timeline, p, time) }));
  const twice = partitions.filter((p) => p.readers.length > 1);
  if (twice.length) return `Two members read ${list(twice)}, so records there can be processed twice.`;
  const unread = partitions.filter((p) => !p.readers.length);
  if (!unread.length) return `Every partition is read. ${shares(timeline, partitions, time)}.`;

  const state = during(timeline.group, time)?.text ?? "Empty";
  if (state === "Empty" || state === "Dead") return "Nobody is in the group, so nobody reads.";
  const lastOwners = unread.map((p) => p.owners.findLast((s) => s.from <= time)?.owner);
  const gone = silent(run, time).filter((name) => state !== "Stable" || lastOwners.includes(name));
  if (gone.length) {
    return `Nobody reads ${list(unread)}. ${gone.join(" and ")} fell silent, and the group waits `
      + `until the session ends, after ${settings.sessionTimeoutMs / 1000} s.`;
  }
  if (state === "Stable") return `Nobody reads ${list(unread)}.`;
  if (state !== "PreparingRebalance") return `Rebalance: nobody reads ${list(unread)}.`;
  return timeline.group.some((s) => s.text === "Stable" && s.from <= time)
    ? `Rebalance: the group waits until every member has joined again. Nobody reads ${list(unread)}.`
    : "The group is new. It waits a moment for more members before anybody reads.";
}

// shares says how many partitions each member has.
function shares({ members, end }, partitions, time) {
  const counts = members.map((m) => ({ ...m, count: partitions.filter((p) => p.readers.includes(m.name)).length }));
  return counts.filter((m) => m.count || (m.running && time === end))
    .map((m) => `${m.name} has ${m.count || "none"}`).join(", ");
}

// nextIdea returns something to try that has not been done yet.
export function nextIdea({ now, before }) {
  const done = now.steps.map((s) => s.action.kind);
  const added = done.filter((kind) => kind === "add").length;
  const ideas = [
    [added > 0, "Add a member. Which partitions does it get?"],
    [added > 1, "Add a second member. Who has to give something up, and for how long does nobody read?"],
    [added > 2, "Add a third member."],
    [done.includes("stop"), "Stop a member. It says goodbye. How long do its partitions wait for a new owner?"],
    [done.includes("kill"), "Kill a member. It cannot say goodbye. How long do its partitions wait now?"],
    [before, "Play the same story with another strategy. Which one stops fewer partitions?"],
    [done.includes("partitions"), "Add a partition. Who gets it?"],
    [now.steps.some((s) => s.action.static), "Add a static member, and restart it. What does the group do?"],
    [done.includes("pause"), "Pause a member for longer than its session, then resume it."],
  ];
  return ideas.find(([isDone]) => !isDone)?.[1] ?? "Add more members than there are partitions. What does the last one do?";
}

export const program = "your program"; // the strategy with which the student's program leads the group

// rules say how a strategy decides.
export const rules = {
  [program]: "The rule is range: sort the members by their ids, and give each of them one piece of every topic.",
  range: "Range sorts the members by their ids and gives each of them one piece of every topic.",
  roundrobin: "Round robin sorts the members by their ids and hands out the partitions one by one.",
  sticky: "Sticky leaves partitions where they are, as long as everybody has an equal share.",
  "cooperative-sticky": "Cooperative-sticky leaves partitions where they are, and members go on reading what they keep.",
  consumer: "With this new protocol (KIP-848) the coordinator decides, and tells each member only what changes for it.",
};

const verbs = { add: "joins", stop: "stops", kill: "is killed", disconnect: "is cut off", pause: "is paused",
  resume: "goes on", restart: "restarts" };

export const describe = ({ kind, member, topic, partitions }) =>
  (kind === "partitions" ? `${topic} gets ${partitions} partitions` : `${member} ${verbs[kind]}`);
