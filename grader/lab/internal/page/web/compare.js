// This module draws the settings of a run, and its comparison with the previous run.
import { html } from "./lit-html.js";
import { post } from "./page.js";
import { actionLane, partitionLane, tickLane } from "./picture.js";
import { decisions, flaw, isByProgram, lastBefore } from "./timeline.js";
import { assignorName, shares } from "./words.js";

// FOOTNOTES explain the signs on those figures of the comparison that have a flaw.
const FOOTNOTES = {
  wrong: { sign: "✗", text: "Your program gave no assignment or a wrong one, here or just before" },
  unsettled: { sign: "*", text: "The group had not settled" },
};

function start(form, replay) {
  const settings = {
    assignor: form.assignor.value,
    sessionTimeoutMs: Number(form.session.value),
    useProgram: form.program.checked,
  };
  post("start", { settings, replay });
}

function option(value, text, chosen) {
  return html`<option value=${value} .selected=${value === chosen}>${text}</option>`;
}

// settingsForm returns the form for the settings. Changing a setting replays the actions so far.
export function settingsForm({ now, assignors, sessionTimeouts }) {
  const { assignor, sessionTimeoutMs, useProgram } = now.settings;
  const hasActions = now.actions.length > 0;

  return html`<form class="controls settings" @change=${(event) => start(event.target.form, hasActions)}>
    <label>Assignor <select name="assignor">
      ${assignors.map((name) => option(name, assignorName(name), assignor))}
    </select></label>
    <label>Session timeout <select name="session">
      ${sessionTimeouts.map((ms) => option(ms, `${ms / 1000} s`, sessionTimeoutMs))}
    </select></label>
    <label><input type="checkbox" name="program" .checked=${useProgram}> Use your program</label>
    <button type="button" class="again" ?disabled=${!hasActions}
      @click=${(event) => start(event.target.form, true)}>Replay</button>
    <button type="button" @click=${(event) => start(event.target.form, false)}>New run</button>
  </form>`;
}

// whoLed says whether the student's program has made the assignments of a run. It returns "" until that is known.
function whoLed({ timeline, settings }) {
  const asked = decisions(timeline).map(isByProgram);
  if (asked.includes(true)) return asked.includes(false) ? "partly your program" : "your program";
  return asked.length || settings.assignor === "consumer" ? "without your program" : "";
}

// versions names the builds of the student's program that have led in a run. It returns "" if none has.
function versions({ timeline }) {
  const times = new Set(decisions(timeline).map(({ answer }) => answer.built).filter(Boolean));
  return times.size ? `program of ${[...times].join(" and ")}` : "";
}

// inWords returns the facts that can tell one run from another.
function inWords(run) {
  const { assignor, sessionTimeoutMs } = run.settings;
  return [assignorName(assignor), `session of ${sessionTimeoutMs / 1000} s`, whoLed(run), versions(run)];
}

// differences returns those facts about a run that are known to differ in another run.
function differences(run, other) {
  const others = inWords(other);
  return inWords(run).filter((fact, i) => fact && others[i] && fact !== others[i]);
}

// runName returns the assignor of a run, and whatever else tells it from the other run, which may be null.
export function runName(run, other) {
  return [...new Set([assignorName(run.settings.assignor), ...differences(run, other ?? run)])].join(", ");
}

// costCells returns three table cells with the totals of the given outcomes: partitions stopped,
// partitions moved and seconds unread. kind is the flaw of those outcomes, or "".
function costCells(outcomes, kind) {
  if (!outcomes.length) return html`<td class="first" colspan="3"></td>`;

  const sum = (field) => outcomes.reduce((total, outcome) => total + outcome[field], 0);
  const sign = FOOTNOTES[kind]?.sign ?? "";
  const style = kind && `flaw-${kind}`;
  return html`<td class="first ${style}">${sum("stopped")}${sign}</td>
    <td class=${style}>${sum("moved")}${sign}</td>
    <td class=${style}>${sum("unread").toFixed(1)}${sign}</td>`;
}

// sharesCell returns a table cell with the members' shares after an action. A wrong assignment can
// look more even than the correct one, so it gets its sign here too.
function sharesCell({ timeline }, i) {
  const outcome = timeline.outcomes[i];
  if (!outcome?.settled) return html`<td class="first" colspan="3"></td>`;

  const text = shares(timeline, outcome.until);
  return text && lastBefore(decisions(timeline), outcome.until)?.answer.problems.length
    ? html`<td class="first flaw-wrong" colspan="3">${text} ${FOOTNOTES.wrong.sign}</td>`
    : html`<td class="first" colspan="3">${text}</td>`;
}

// costTable compares the cost of each action in the two runs. The sums have only the actions that have
// a flaw in neither. They also leave out the actions up to the first member's join. Most of that join's cost
// is the initial delay of a new group, which exists only in the classic protocol.
export function costTable({ before, now }) {
  const runs = [before, now];
  const { outcomes } = before.timeline;
  const skipped = outcomes.findIndex(({ action }) => action.kind === "add") + 1;
  const summed = [...outcomes.keys()].filter((i) => i >= skipped && runs.every((run) => !flaw(run, i)));
  const flaws = runs.flatMap((run) => run.timeline.outcomes.slice(0, outcomes.length).map((_, i) => flaw(run, i)));
  const footnotes = Object.entries(FOOTNOTES)
    .filter(([kind]) => flaws.includes(kind))
    .map(([, { sign, text }]) => html`<p>${sign} ${text}, so this row is in neither sum.</p>`);

  const row = (title, indices, flawOf) => html`<tr>
    <th scope="row">${title}</th>
    ${runs.map((run) => costCells(run.timeline.outcomes.filter((_, i) => indices.includes(i)), flawOf(run)))}
  </tr>`;
  const heading = (when, run, other) => html`<th class="first" colspan="3">${when}:
    <strong>${differences(run, other).join(", ") || assignorName(run.settings.assignor)}</strong></th>`;
  const columns = html`<th class="first">stop</th><th>move</th><th>unread</th>`;

  return html`<section class="card costs" aria-label="Comparison" tabindex="0"><table id="compare">
    <caption>Partitions that stop and move, and the sum of their seconds unread. Here a revoke
      takes 1 s. ${footnotes}</caption>
    <thead>
      <tr><td></td>${heading("Before", before, now)}${heading("Now", now, before)}</tr>
      <tr><td></td>${columns}${columns}</tr>
    </thead>
    <tbody>${outcomes.map((outcome, i) => row(`${i + 1} ${outcome.title}`, [i], (run) => flaw(run, i)))}</tbody>
    <tfoot>
      ${row(`sum from no. ${skipped + 1}`, summed, () => "")}
      <tr class="shares"><th scope="row">shares</th>${runs.map((run) => sharesCell(run, outcomes.length - 1))}</tr>
    </tfoot>
  </table></section>`;
}

export function pictureBefore({ before, now }, axis) {
  const { timeline } = before;
  const view = { axis, timeline, time: timeline.end };

  return html`<div class="picture before">
    <h2>Before: ${runName(before, now)} <span class="soft">shown on the same scale</span></h2>
    ${actionLane(view)}
    ${timeline.partitions.map((partition) => partitionLane(view, partition))}
    ${tickLane(view)}
  </div>`;
}
