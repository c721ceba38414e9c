// The same story with two strategies.
import { html, nothing } from "./lit-html.js";
import { post } from "./page.js";
import { partitionLane, stepLane, tickLane } from "./picture.js";
import { shares, strategyName } from "./words.js";

function start(form, replay) {
  const settings = {
    strategy: form.strategy.value,
    sessionTimeoutMs: Number(form.session.value),
    useProgram: Boolean(form.program?.checked),
  };
  post("start", { settings, replay });
}

function option(value, text, chosen) {
  return html`<option value=${value} ?selected=${value === chosen}>${text}</option>`;
}

export function settingsForm({ now, toPlay, program, strategies, sessionTimeouts }) {
  const { strategy, sessionTimeoutMs, useProgram } = now.settings;
  const programBox = html`<label>
    <input type="checkbox" name="program" ?checked=${useProgram}> Your program leads
  </label>`;

  return html`<form class="controls">
    <label>Strategy <select name="strategy">
      ${strategies.map((name) => option(name, strategyName(name), strategy))}
    </select></label>
    <label>Session timeout <select name="session">
      ${sessionTimeouts.map((ms) => option(ms, `${ms / 1000} s`, sessionTimeoutMs))}
    </select></label>
    ${program ? programBox : nothing}
    <button type="button" class="again" ?disabled=${toPlay > 0 || !now.timeline.steps.length}
      @click=${(event) => start(event.target.form, true)}>Play the same story</button>
    <button type="button" @click=${(event) => start(event.target.form, false)}>Start a new story</button>
  </form>`;
}

// costCells adds up what some steps have cost.
function costCells(steps) {
  if (!steps.length) return html`<td class="first" colspan="3"></td>`;

  const sum = (field) => steps.reduce((total, step) => total + step[field], 0);
  const unfinished = steps.at(-1).settled ? "" : "*";
  return html`<td class="first">${sum("stopped")}</td>
    <td>${sum("moved")}</td>
    <td>${sum("unread").toFixed(1)}${unfinished}</td>`;
}

function costTable(before, now) {
  const runs = [before, now];
  const { steps } = before.timeline;

  const row = (title, from, to) => html`<tr>
    <th scope="row">${title}</th>${runs.map((run) => costCells(run.timeline.steps.slice(from, to)))}
  </tr>`;
  const heading = (when, { settings }) =>
    html`<th class="first" colspan="3">${when}: <strong>${strategyName(settings.strategy)}</strong></th>`;
  const columns = html`<th class="first">stopped</th><th>moved</th><th>unread</th>`;
  const lastShares = ({ timeline }) => {
    const last = timeline.steps[steps.length - 1];
    return html`<td class="first" colspan="3">${last?.settled ? shares(timeline, last.until) : ""}</td>`;
  };

  return html`<table id="compare">
    <caption>How many partitions stopped, how many moved to another member, and for how many seconds
      they were unread, added up. A member needs a second to give partitions back.
      * means that the group had not settled yet.</caption>
    <thead>
      <tr><td></td>${heading("before", before)}${heading("now", now)}</tr>
      <tr><td></td>${columns}${columns}</tr>
    </thead>
    <tbody>${steps.map((step, i) => row(`${i + 1} ${step.title}`, i, i + 1))}</tbody>
    <tfoot>
      ${row("total", 0, steps.length)}
      <tr><th scope="row">shares</th>${runs.map(lastShares)}</tr>
    </tfoot>
  </table>`;
}

export function comparison({ now, before }, axis) {
  const { timeline, settings } = before;
  const view = { axis, timeline, time: timeline.end };

  return html`<div class="picture before">
      <p>This is how it went with ${strategyName(settings.strategy)}, on the same scale:</p>
      ${stepLane(view)}
      ${timeline.partitions.map((partition) => partitionLane(view, partition))}
      ${tickLane(view)}
    </div>
    ${costTable(before, now)}`;
}
