// The picture: a lane for each partition and each member, on one time axis.
import { html, nothing, svg } from "./lit-html.js";
import { axis, convert, during, lag, readers, seconds, unread } from "./time.js";
import { describe } from "./words.js";

// frame adds to the axis what all lanes need: x says where a time is, from 0 to 1.
// The picture has more room than the story needs, so that it rarely shrinks.
export function frame(run, width = 30) {
  const scale = axis(run);
  while (width < scale.length) width *= 1.5;
  return {
    ...scale,
    width,
    mostLag: run.timeline.partitions.flatMap((p) => p.lag).reduce((most, l) => Math.max(most, l.value), 10),
    x: (time) => (time === Infinity ? 1 : convert(scale, time, "time", "place") / width),
  };
}

function bar(frame, span, kind, text = "", title = text) {
  const left = frame.x(span.from);
  const width = frame.x(span.to) - left;
  if (width <= 0) return nothing;
  return html`<i class=${kind} style="left:${left * 100}%;width:${width * 100}%" title=${title}><span>${text}</span></i>`;
}

const line = (path) => html`<svg viewBox="0 0 1 1" preserveAspectRatio="none">
  ${svg`<path d=${path} vector-effect="non-scaling-stroke"/>`}</svg>`;

const lane = (kind, label, track, aside) => html`<div class="lane ${kind}">
  <div class="label">${label}</div>
  <div class="track" aria-hidden="true">${track}</div>
  <div class="aside">${aside}</div>
</div>`;

const color = (timeline, name) => "owner-" + ((timeline.members.findIndex((m) => m.name === name) % 8) + 1);
export const chip = (timeline, name) => html`<b class="chip ${color(timeline, name)}">${name}</b>`;

export function partitionLane(frame, timeline, partition, time) {
  const name = `${partition.topic} ${partition.number}`;
  const names = readers(timeline, partition, time);
  return lane("partition", name, [
    unread(timeline, partition).map((s) => bar(frame, s, "unread", "", `Nobody reads ${name} for ${seconds(s.to - s.from)}`)),
    partition.owners.map((s, i) => ownerBar(frame, timeline, partition, s, i)),
    line(lagPath(frame, partition)),
  ], [
    names.length ? names.map((n) => chip(timeline, n)) : html`<span class="nobody">nobody</span>`,
    html` <span class="soft">lag ${lag(partition, time)}</span>`,
  ]);
}

// ownerBar has half the height if somebody else reads the partition at the same time.
function ownerBar(frame, timeline, { topic, number, owners }, span, i) {
  const shares = (s, j) => i !== j && s.from < span.to && span.from < s.to;
  const kinds = [color(timeline, span.owner), owners.some(shares) && "half", owners.slice(0, i).some(shares) && "lower"];
  const title = `${span.owner} reads ${topic} ${number} for ${seconds(span.to - span.from)}`;
  return bar(frame, span, kinds.filter(Boolean).join(" "), span.owner, title);
}

// lagPath draws the lag where there is any.
function lagPath(frame, partition) {
  const points = partition.lag.filter((l) => !during(frame.quiet, l.at));
  return points.map((l, i) => {
    const draws = i && (l.value || points[i - 1].value);
    return `${draws ? "L" : "M"}${frame.x(l.at)} ${1 - (l.value / frame.mostLag) * 0.9}`;
  }).join("");
}

export function memberLane(frame, timeline, member, time, buttons) {
  const leads = timeline.answers.findLast((s) => s.from <= time)?.owner === member.name;
  return lane(leads ? "leader" : "", [leads ? "leader " : "", chip(timeline, member.name)], [
    line(member.heartbeats.map((t) => `M${frame.x(t)} .35V.65`).join("")),
    member.waits.map((s) => bar(frame, s, s.text, s.text, `${member.name} waits in ${s.text} for ${seconds(s.to - s.from)}`)),
  ], buttons);
}

export function groupLane(frame, timeline, time) {
  const text = (state) => [state?.text, state?.generation].filter(Boolean).join(" ").replace("Dead", "not there yet");
  const states = timeline.group.map((s) => bar(frame, s, s.text, text(s)));
  return lane("", "group", states, text(during(timeline.group, time)));
}

export function answerLane(frame, { answers }, time) {
  const text = ({ right }) => (right ? "✓ right" : "✗ wrong");
  const last = answers.findLast((s) => s.from <= time);
  const signs = answers.map((s) => bar(frame, { from: s.from, to: s.to + 1 }, text(s).slice(2), text(s)[0], s.text));
  return lane("answers", "your program", signs, last ? text(last) : "");
}

export function storyLane(frame, steps) {
  const spans = steps.map((s, i) => ({ from: s.at, to: steps[i + 1]?.at ?? Infinity }));
  return lane("story", "", spans.map((s, i) => bar(frame, s, "step", describe(steps[i].action))), "");
}

export function legend(frame) {
  const scale = frame.width < 50 ? 5 : 20;
  const ruler = html`<i class="scale" style="width:${(scale / frame.width) * 100}%"><span>${scale} s</span></i>`;
  return [lane("story", "", ruler, ""), html`<p class="legend soft">
    <span><i class="unread"></i>nobody reads</span>
    <span><i class="JoinGroup"></i>waits in JoinGroup</span>
    <span><i class="SyncGroup"></i>waits in SyncGroup</span>
    <span><i class="beats"></i>heartbeats</span>
    <span>lag: how many records are still to be read</span>
  </p>`];
}
