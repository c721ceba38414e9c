// What the picture shows, as tables.
import { html } from "./lit-html.js";
import { frame, partitionLane, storyLane } from "./picture.js";
import { cost, lag, readers, seconds } from "./time.js";
import { describe } from "./words.js";

export function table(timeline, time) {
  const events = timeline.members.flatMap((m) => m.events.map((e) => ({ ...e, name: m.name })));
  const past = events.filter((e) => e.from <= time).sort((a, b) => b.from - a.from);
  return html`<details class="card">
    <summary><h2>As a table</h2></summary>
    <table id="owners">
      <caption>At ${seconds(time)}</caption>
      <thead><tr><th>Partition</th><th>Read by</th><th>Lag</th></tr></thead>
      <tbody>${timeline.partitions.map((p) => html`<tr><th scope="row">${p.topic} ${p.number}</th>
        <td>${readers(timeline, p, time).join(" and ") || "nobody"}</td><td>${lag(p, time)}</td></tr>`)}</tbody>
    </table>
    <table>
      <caption>What happened to the members, the newest first</caption>
      <thead><tr><th>Time</th><th>Member</th><th>Event</th></tr></thead>
      <tbody>${past.slice(0, 20).map((e) =>
        html`<tr><td>${seconds(e.from)}</td><td>${e.name}</td><td>${e.text}</td></tr>`)}</tbody>
    </table>
  </details>`;
}

// costs returns for how long nobody read after each step. The last step counts for
// as long as the story went on after it.
const costs = ({ timeline, steps }, after) =>
  steps.map((s, i) => cost(timeline, s.at, steps[i + 1]?.at ?? s.at + after));

// compare shows the same story with two strategies.
export function compare(now, before) {
  const after = before.timeline.end - before.steps.at(-1).at;
  const both = [costs(before, after), costs(now, after).slice(0, before.steps.length)];
  const most = Math.max(1, ...both.flat());
  const cell = (n = 0) => html`<td><i class="cost" style="width:calc(${n / most} * min(8rem, 14vw))"></i> ${n.toFixed(1)}</td>`;
  const sum = (all) => html`<td>${all.reduce((a, b) => a + b, 0).toFixed(1)}</td>`;
  const shown = frame(before, frame(now).width);
  return html`<div class="picture" style="--at:-1">
      <p>This is how it went with ${before.settings.assignor}:</p>
      ${storyLane(shown, before.steps)}
      ${before.timeline.partitions.map((p) => partitionLane(shown, before.timeline, p, before.timeline.end))}
    </div>
    <table id="compare">
      <caption>For how many seconds nobody read, added up over all partitions. A member needs a second to finish
        its work before it gives partitions back.</caption>
      <thead><tr><td></td><th>${before.settings.assignor}</th><th>${now.settings.assignor}</th></tr></thead>
      <tbody>${before.steps.map((s, i) =>
        html`<tr><th scope="row">${describe(s.action)}</th>${both.map((all) => cell(all[i]))}</tr>`)}</tbody>
      <tfoot><tr><th scope="row">together</th>${both.map(sum)}</tr></tfoot>
    </table>`;
}
