// This module writes the sentences with which the page describes the group.
import { activeMembers, decisions, lastBefore, readers, silentMembers } from "./timeline.js";

export const assignorName = (assignor) => (assignor === "consumer" ? "KIP-848" : assignor);

// RULES say how each assignor decides. The page shows each text after the assignor's name.
export const RULES = {
  range: "sorts the members by id, and gives each a contiguous range of every topic.",
  roundrobin: "sorts the members by id, and hands out the partitions one by one.",
  sticky: "leaves partitions where they are, as long as everybody has an equal share.",
  "cooperative-sticky": "moves few partitions, and members go on reading what they keep.",
  consumer: "lets the coordinator assign, which tells each member only its own share.",
};

// GLOSSARY explains the words of the page. Each entry is a sentence, cut after its term.
export const GLOSSARY = [
  ["Each row", "shows one partition or one member over time. A partition's row shows who reads it."],
  ["A partition", "is one part of a topic, such as orders. The members of the group share the partitions."],
  ["A rebalance", "decides again who reads which partition, as when a member joins. Afterwards the group is Stable."],
  ["The assignor", "is the rule for that decision. One member, the leader, applies it."],
  ["The coordinator", "is the Kafka server that keeps the list of members."],
  ["JoinGroup", "is the request with which each member enters a rebalance. The group is then in PreparingRebalance."],
  ["SyncGroup", "follows, in CompletingRebalance: the leader sends its decision, and each member receives its share."],
  ["A generation", "is the number of a rebalance. KIP-848 counts epochs instead."],
  ["KIP-848", "is the newer protocol. It has no leader, JoinGroup or SyncGroup: the coordinator decides, and uses heartbeats."],
  ["A static member", "has a fixed name, so it can restart within its session and keep its partitions."],
  ["An offset", "is the number of a message, or record, in its partition."],
  ["A commit", "saves the offset up to which a member has read, so that the next owner can go on from there."],
  ["Lag", "is the number of records that are waiting to be read. It grows while nobody reads a partition."],
  ["A heartbeat", "is a small request in which a member tells the coordinator that it is still alive."],
  ["A session", "ends if no heartbeat comes within the session timeout. The group then goes on without that member."],
  ["To revoke", "a partition is to give it up. A member does that before the partition gets a new owner."],
];

export function whyStopped(assignor) {
  return assignor === "cooperative-sticky" || assignor === "consumer"
    ? "Only the partitions that move stop."
    : "This assignor is eager: every member revokes all its partitions.";
}

// list writes partitions as "orders 0, 1 and clicks 2".
function list(partitions) {
  return Object.entries(Object.groupBy(partitions, (p) => p.label))
    .map(([topic, all]) => `${topic} ${all.map((p) => p.number).join(", ")}`)
    .join(" and ");
}

// shares says how many partitions each member reads.
export function shares(timeline, time) {
  const count = (name) => timeline.partitions.filter((p) => readers(p, time).includes(name)).length;
  return activeMembers(timeline, time).map(({ name }) => `${name} has ${count(name) || "none"}`).join(", ");
}

// summary says who reads what at a moment, and why nobody reads the rest.
export function summary(run, time) {
  const { timeline } = run;
  const existing = timeline.partitions.filter((p) => lastBefore(p.changes, time));
  if (!existing.length) return "Nobody is in the group, so nobody reads.";

  const shared = existing.filter((p) => readers(p, time).length > 1);
  const unread = existing.filter((p) => !readers(p, time).length);
  const sentences = [];
  if (shared.length) {
    sentences.push(`Several members read ${list(shared)}, so records there are processed twice.`);
  }
  if (unread.length) sentences.push(whyUnread(run, unread, time));
  return sentences.join(" ") || `Every partition is read. ${shares(timeline, time)}.`;
}

function whyUnread(run, unread, time) {
  const { timeline, settings } = run;
  const nobodyReads = `Nobody reads ${list(unread)}.`;
  const state = lastBefore(timeline.states, time)?.state ?? "Dead";
  if (state === "Empty" || state === "Dead") return "Nobody is in the group, so nobody reads.";

  const lastReaders = unread.flatMap((p) =>
    lastBefore(p.changes.filter((change) => change.readers.length), time)?.readers ?? []);
  const silent = silentMembers(run, time)
    .map((member) => member.name)
    .filter((name) => state === "PreparingRebalance" || lastReaders.includes(name));
  if (silent.length) {
    const wait = `the group waits until the session ends, after ${settings.sessionTimeoutMs / 1000} s`;
    return `${nobodyReads} ${silent.join(" and ")} stopped sending heartbeats, and ${wait}.`;
  }

  if (state === "Stable") {
    const { noAssignment } = lastBefore(decisions(timeline), time)?.answer ?? {};
    return noAssignment ? `${nobodyReads} Your program gave no assignment.` : nobodyReads;
  }
  if (state !== "PreparingRebalance") return `Rebalance: nobody reads ${list(unread)}.`;

  const earlier = timeline.states.filter((change) => change.at <= time && change.state !== state)
    .map((change) => change.state);
  if (earlier.at(-1) === "Stable" || earlier.at(-1) === "CompletingRebalance") {
    return `Rebalance: the group waits until every member has joined again. ${nobodyReads}`;
  }
  const what = earlier.includes("Stable") ? "was empty" : "is new";
  return `The group ${what}. It waits a moment for more members before anybody reads.`;
}

// nextIdea suggests an experiment that the user has not tried yet.
export function nextIdea({ now, before }) {
  const { actions } = now;
  const count = (kind) => actions.filter((action) => action.kind === kind).length;
  const leaving = now.settings.assignor === "consumer" ? "a last heartbeat, with epoch -1" : "LeaveGroup";

  if (count("add") < 1) return "Add a member. Which partitions does it get?";
  if (count("add") < 2) return "Add a second member. Who revokes partitions, and for how long does nobody read?";
  if (count("add") < 3) return "Add a third member.";
  if (!count("stop")) return `Stop a member. Unless it is static, it sends ${leaving}. How long do its partitions wait?`;
  if (!count("kill")) return "Kill a member. It sends nothing more. How long do its partitions wait now?";
  if (!before) return "Choose another assignor, and your actions are replayed. Which one stops fewer partitions?";
  if (!count("partitions")) return "Add a topic, and have four members. Are their shares equal? With range too?";
  if (!actions.some((action) => action.static)) return "Add a static member, and restart it. Who stops?";
  if (!count("pause")) return "Pause a member for longer than its session, then resume it. Can it commit?";
  return "Add more members than there are partitions. What does the last one do?";
}
