// This module implements the time axis. Quiet periods are cut out of the axis, so it distinguishes
// a "time" since the run began from a "place" on the axis. Both are in seconds.

const MARGIN = 2; // This many seconds are shown before and after each event.
const SHORTEST_CUT = 3; // A quiet period of fewer seconds is not cut out.
const CUT_WIDTH = 0.6; // The mark of a cut takes this much room on the axis.
const LONGEST_ACTION = 60; // After this many seconds, an action that has not settled counts as quiet.
const SMALLEST_WIDTH = 20;
const GROWTH = 1.3; // The axis grows by this factor, so that its scale rarely changes.
const MOST_TICKS = 7; // The labels of the ticks must fit on a phone's screen.
const SMALLEST_LAG_SCALE = 10;

// busyTimes returns the periods in which something happens, as { from, to }, sorted by their start.
// The current moment is always included.
function busyTimes({ outcomes, events, end }) {
  const times = [
    ...outcomes.map((outcome) => ({ from: outcome.at, to: Math.min(outcome.until, outcome.at + LONGEST_ACTION) })),
    ...events.map((event) => ({ from: event.at, to: event.at })),
    { from: end, to: end },
  ];
  return times
    .map(({ from, to }) => ({ from: Math.max(0, from - MARGIN), to: Math.min(end, to + MARGIN) }))
    .sort((a, b) => a.from - b.from);
}

class Axis {
  // shown lists the periods between the cuts, each with the place on the axis where it begins.
  shown = [];

  constructor(timeline) {
    for (const { from, to } of busyTimes(timeline)) {
      const last = this.shown.at(-1);
      if (last && from < last.to + SHORTEST_CUT) {
        last.to = Math.max(last.to, to);
      } else {
        this.shown.push({ from, to, place: last ? this.length + CUT_WIDTH : 0 });
      }
    }
  }

  get length() {
    const { from, to, place } = this.shown.at(-1);
    return place + to - from;
  }

  get cuts() {
    return this.shown.slice(1).map((after, i) => ({ from: this.shown[i].to, to: after.from }));
  }

  // ticks returns the times to label on the axis. They are round numbers, far enough apart that
  // their labels do not overlap.
  get ticks() {
    const room = this.width / MOST_TICKS;
    const interval = Math.ceil(room / 5) * 5;

    const ticks = [];
    for (const { from, to } of this.shown) {
      for (let time = Math.ceil(from / interval) * interval; time <= to; time += interval) {
        if (!ticks.length || this.place(time) - this.place(ticks.at(-1)) >= room) ticks.push(time);
      }
    }
    return ticks;
  }

  // shownParts returns the parts of a period that are not cut out.
  shownParts(span) {
    return this.shown
      .map(({ from, to }) => ({ from: Math.max(from, span.from), to: Math.min(to, span.to) }))
      .filter(({ from, to }) => from < to);
  }

  shows(time) {
    return this.shown.some(({ from, to }) => from <= time && time <= to);
  }

  place(time) {
    const part = this.shown.findLast(({ from }) => from <= time);
    return part ? part.place + Math.min(time, part.to) - part.from : 0;
  }

  time(place) {
    const part = this.shown.findLast((p) => p.place <= place) ?? this.shown[0];
    return Math.min(part.from + place - part.place, part.to);
  }

  // x returns the horizontal position of a time within a lane, from 0 to 1.
  x(time) {
    return this.place(time) / this.width;
  }
}

// axes returns an axis for each timeline. All have the same width, in seconds, and the same
// lagScale, in records, so that their pictures can be compared.
export function axes(timelines) {
  const all = timelines.map((timeline) => new Axis(timeline));

  let width = SMALLEST_WIDTH;
  while (all.some((axis) => axis.length > width)) width *= GROWTH;

  const points = timelines.flatMap((timeline) => timeline.partitions).flatMap((p) => p.lag);
  const lagScale = points.reduce((most, p) => Math.max(most, p.records), SMALLEST_LAG_SCALE);

  return all.map((axis) => Object.assign(axis, { width, lagScale }));
}
