// This module draws the lanes of the timeline. Each lane function takes a view: { axis, timeline,
// time, onPick }. time is the selected moment. onPick is optional, and is called with the place on
// the axis that the user has clicked, and with the name of the lane's member, or "".
import { html, nothing, svg } from "./lit-html.js";
import { decisions, lag, lastBefore, partitionName, readers, seconds, spans } from "./timeline.js";

const COLOURS = 8; // The style sheet defines the classes owner-1 to owner-8.
const LAG_HEIGHT = 0.8; // The largest lag fills this fraction of a lane's height.

const percent = (share) => `${share * 100}%`;

function colour({ members }, name) {
  const index = members.findIndex((member) => member.name === name);
  return `owner-${((index < 0 ? members.length : index) % COLOURS) + 1}`;
}

export const chip = (timeline, name) => html`<b class="chip ${colour(timeline, name)}">${name}</b>`;

function bar(axis, { from, to }, { kind, text = "", title = text, top = 0 }) {
  const left = axis.x(from);
  const width = axis.x(to) - left;
  if (width <= 0) return nothing;

  const style = `left:${percent(left)};width:${percent(width)};top:${percent(top)}`;
  return html`<i class=${kind} style=${style} title=${title}><span>${text}</span></i>`;
}

function mark(axis, time, { kind, text, title = "", until }) {
  const right = until === undefined ? "" : `right:${percent(1 - axis.x(until))}`;
  return html`<b class=${kind} style="left:${percent(axis.x(time))};${right}" title=${title}>${text}</b>`;
}

function drawing(kind, path) {
  return html`<svg class=${kind} viewBox="0 0 1 1" preserveAspectRatio="none">
    ${svg`<path d=${path} vector-effect="non-scaling-stroke"/>`}
  </svg>`;
}

// lane draws one row. memberAt returns the name of the member to which the row belongs at a time, or "".
function lane({ axis, onPick }, { kind, label = "", track, aside = "", memberAt = () => "" }) {
  const pick = (event) => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    const place = ((event.clientX - left) / width) * axis.width;
    onPick?.(place, memberAt(axis.time(place)));
  };
  const cuts = axis.cuts.map((cut) =>
    bar(axis, cut, { kind: "cut", title: `${seconds(cut.to - cut.from)} in which nothing happens` }));

  return html`<div class="lane ${kind}">
    <div class="label">${label}</div>
    <div class="track" aria-hidden="true" @click=${pick}>${track}${cuts}</div>
    <div class="aside">${aside}</div>
  </div>`;
}

// readerBars draws a bar for each member that reads a partition during a span. If there are several
// readers, their bars share the lane's height.
function readerBars({ axis, timeline }, partition, span) {
  const reads = `reads ${partitionName(partition)} for ${seconds(span.to - span.from)}`;
  if (!span.readers.length) return bar(axis, span, { kind: "unread", title: `Nobody ${reads}` });

  const shared = span.readers.length > 1 ? " shared" : "";
  return span.readers.map((name, i) => bar(axis, span, {
    kind: colour(timeline, name) + shared,
    text: name,
    title: `${name} ${reads}`,
    top: i / span.readers.length,
  }));
}

function lagPath(axis, partition) {
  const edges = axis.shown.flatMap(({ from, to }) => [from, to]);
  const times = [...edges, ...partition.lag.map((point) => point.at)].sort((a, b) => a - b);
  const y = (time) => 1 - (lag(partition, time) / axis.lagScale) * LAG_HEIGHT;
  return `M0 1${times.map((time) => `L${axis.x(time)} ${y(time)}`).join("")}V1Z`;
}

export function partitionLane(view, partition) {
  const { axis, timeline, time } = view;
  const chips = readers(partition, time).map((name) => chip(timeline, name));
  const owner = chips.length ? chips : html`<span class="nobody">nobody</span>`;

  return lane(view, {
    kind: "partition",
    label: partitionName(partition),
    memberAt: (at) => readers(partition, at)[0] ?? "",
    track: [
      spans(partition.changes, timeline.end).map((span) => readerBars(view, partition, span)),
      drawing("lag", lagPath(axis, partition)),
    ],
    aside: html`<span class="readers">${owner}</span>
      <span class="soft">lag ${Math.round(lag(partition, time))}</span>`,
  });
}

export function memberLane(view, member, buttons) {
  const { axis, timeline, time } = view;
  const leads = lastBefore(decisions(timeline), time)?.member === member.name;
  const beats = member.heartbeats.filter((at) => axis.shows(at)).map((at) => `M${axis.x(at)} .35V.65`);
  const waits = member.waits.map((wait) => bar(axis, wait, {
    kind: wait.api,
    text: wait.api,
    title: `${member.name} waits in ${wait.api} for ${seconds(wait.to - wait.from)}`,
  }));

  return lane(view, {
    kind: leads ? "member leader" : "member",
    label: [leads ? "leader " : "", chip(timeline, member.name)],
    track: [drawing("heartbeats", beats.join("")), waits],
    aside: buttons,
    memberAt: () => member.name,
  });
}

// groupLane shows the states of the group. counter is the protocol's word for the number of a
// rebalance: "generation" or "epoch".
export function groupLane(view, counter) {
  const { axis, timeline, time } = view;
  const describe = ({ state = "Dead", generation } = {}) => {
    if (state === "Dead") return "not there yet";
    return generation ? `${state}, ${counter} ${generation}` : state;
  };

  // Draw a separate bar on each side of a cut. With one bar, the cut's mark would hide a part of
  // the state's name.
  const bars = (span) => axis.shownParts(span).map((part) =>
    bar(axis, part, { kind: span.state, text: describe(span) }));

  return lane(view, {
    kind: "group",
    label: "group",
    track: spans(timeline.states, timeline.end).map(bars),
    aside: describe(lastBefore(timeline.states, time)),
  });
}

const SIGNS = { correct: "✓", wrong: "✗" };

export function programLane(view) {
  const answered = decisions(view.timeline).filter(({ answer }) => SIGNS[answer.verdict]);
  if (!answered.length) return nothing;

  return lane(view, {
    kind: "answers",
    label: "your program",
    track: answered.map(({ at, answer: { verdict, problems } }) =>
      mark(view.axis, at, { kind: verdict, text: SIGNS[verdict], title: problems.join("\n") })),
    aside: lastBefore(decisions(view.timeline), view.time)?.answer.verdict,
  });
}

// actionLane labels the actions. Each label ends where the next one begins.
export function actionLane(view) {
  const marks = view.timeline.outcomes.map(({ at, title }, i, all) =>
    mark(view.axis, at, { kind: "action", text: `${i + 1} ${title}`, title, until: all[i + 1]?.at }));
  return lane(view, { kind: "ruler", label: "action", track: marks });
}

export function tickLane(view) {
  const ticks = view.axis.ticks.map((time) => mark(view.axis, time, { kind: "tick", text: time }));
  return lane(view, { kind: "ruler", label: "seconds", track: ticks });
}

// legend explains the picture. Only the classic protocol has JoinGroup and SyncGroup.
export const legend = (isClassic) => html`<p class="legend soft">
  <span><i class="unread"></i>nobody reads</span>
  <span><i class="backlog"></i>lag</span>
  ${isClassic
    ? html`<span><i class="JoinGroup"></i>in JoinGroup</span><span><i class="SyncGroup"></i>in SyncGroup</span>`
    : html`<span><i class="Reconciling"></i>Reconciling: partitions are handed over</span>`}
  <span><i class="beats"></i>heartbeats</span>
  <span><i class="cut"></i>quiet time, cut out</span>
  <span>Click a lane for its requests.</span>
</p>`;
