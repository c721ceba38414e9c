// What a timeline says about a moment, and where the moment is in the picture.

// gaps returns the spans between 0 and end that no other span covers.
export function gaps(spans, end) {
  const found = [];
  let covered = 0;
  for (const s of [...spans, { from: end, to: end }].sort((a, b) => a.from - b.from)) {
    if (s.from > covered) found.push({ from: covered, to: s.from });
    covered = Math.max(covered, s.to);
  }
  return found;
}

// during returns the last span that covers the moment.
export const during = (spans, time) => spans.findLast((s) => s.from <= time && time <= s.to);

// unread returns when nobody read the partition although it existed and the group
// had members.
export function unread({ group, end }, { owners, lag }) {
  const missing = { from: 0, to: lag[0]?.at ?? 0 };
  const empty = gaps(group.filter((s) => s.text !== "Empty" && s.text !== "Dead"), end);
  return gaps([missing, ...owners, ...empty], end);
}

// cost returns for how many partition-seconds nobody read, between two moments.
export function cost(timeline, from, to) {
  const spans = timeline.partitions.flatMap((p) => unread(timeline, p));
  return spans.reduce((sum, s) => sum + Math.max(0, Math.min(s.to, to) - Math.max(s.from, from)), 0);
}

// axis maps times to places. Both are in seconds, but quiet times take no place.
export function axis({ timeline, steps }) {
  const busy = [
    ...timeline.partitions.flatMap((p) => unread(timeline, p)),
    ...timeline.members.flatMap((m) => m.waits),
    ...steps.map((s) => ({ from: s.at, to: s.at })),
  ].map((s) => ({ from: s.from - 1, to: s.to + 3 }));
  const quiet = gaps(busy, timeline.end);
  const points = [{ time: 0, place: 0 }];
  let left = 0;
  for (const q of quiet) {
    points.push({ time: q.from, place: q.from - left });
    left += q.to - q.from;
    points.push({ time: q.to, place: q.to - left });
  }
  points.push({ time: timeline.end, place: timeline.end - left });
  return { points, quiet, length: timeline.end - left };
}

// convert turns a time into a place, or a place into a time.
export function convert({ points }, value, from, to) {
  const after = points.findIndex((p) => p[from] >= value);
  if (after < 1) return points.at(after)[to]; // before the first or, with -1, after the last
  const [a, b] = [points[after - 1], points[after]];
  return a[to] + ((value - a[from]) / (b[from] - a[from])) * (b[to] - a[to]);
}

// readers returns who reads the partition at a moment. There can be two: if the
// leader makes a mistake, or if a member has missed a rebalance.
export const readers = ({ end }, partition, time) =>
  partition.owners.filter((s) => s.from <= time && (time < s.to || s.to === end)).map((s) => s.owner);

export const lag = (partition, time) => partition.lag.findLast((l) => l.at <= time)?.value ?? 0;
export const seconds = (n) => n.toFixed(1) + " s";

// list writes partitions as "orders 0, 1 and clicks 2".
export function list(partitions) {
  const topics = Object.entries(Object.groupBy(partitions, (p) => p.topic));
  return topics.map(([topic, all]) => `${topic} ${all.map((p) => p.number).join(", ")}`).join(" and ");
}

// silent returns the members that are gone without a word, while the group cannot
// know it: their sessions have not ended. Static members never say that they leave.
export function silent({ steps, settings }, time) {
  const past = steps.filter((s) => s.action.member && s.at <= time);
  const isStatic = (name) => past.some((s) => s.action.member === name && s.action.static);
  const last = new Map(past.map((s) => [s.action.member, s]));
  return [...last].filter(([name, { at, action }]) =>
    (["kill", "disconnect", "pause"].includes(action.kind) || (action.kind === "stop" && isStatic(name)))
    && time < at + settings.sessionTimeoutMs / 1000).map(([name]) => name);
}

// settled reports whether nothing has changed for a while, and nothing will. If
// nobody reads a partition, that takes longer to say.
export function settled(run) {
  const { end, group, partitions, members } = run.timeline;
  const owners = partitions.map((p) => p.owners.at(-1) ?? { from: 0, to: 0 });
  const isRead = (owner) => owner.to === end;
  const changes = [...owners.map((s) => (isRead(s) ? s.from : s.to)), ...members.map((m) => m.waits.at(-1)?.to ?? 0)];
  const quiet = end - Math.max(run.steps.at(-1)?.at ?? 0, ...changes);
  const isCalm = ["Stable", "Empty"].includes(group.at(-1)?.text) && !silent(run, end).length;
  return isCalm && quiet > (owners.every(isRead) ? 1.5 : 4);
}
