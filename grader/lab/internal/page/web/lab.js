// This is the main module of the lab's page. The server sends the lab's state, and page.draw
// renders it.
import { axes } from "./axis.js";
import { costTable, pictureBefore, runName, settingsForm } from "./compare.js";
import { act, questionForm, verdicts } from "./guess.js";
import { html, nothing, render } from "./lit-html.js";
import { allActions, connect, page, setAsksFirst, update } from "./page.js";
import * as lanes from "./picture.js";
import { requests } from "./requests.js";
import { activeMembers, decisions, isByProgram, lastBefore, lastKind, seconds } from "./timeline.js";
import { GLOSSARY, nextIdea, RULES, summary } from "./words.js";

const SECOND_TOPIC = { topic: "clicks", partitions: 6 };
const NAMES = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const SHOWN_EVENTS = 30;
const HOW_TO_TRY = "press Replay, or add a member";

// isBusy reports whether the page takes no action now, because of a replay or an open question.
const isBusy = ({ toPlay }) => toPlay > 0 || page.question !== null;

// sizesOf returns how many partitions each topic has once all actions have been applied.
function sizesOf({ timeline, actions }) {
  const sizes = {};
  for (const { label, number } of timeline.partitions) sizes[label] = number + 1;
  for (const { topic, partitions } of actions) {
    if (topic) sizes[topic] = partitions;
  }
  return sizes;
}

function controls(run, disabled) {
  const member = NAMES[allActions().filter(({ kind }) => kind === "add").length];
  const addMember = (event) => {
    event.preventDefault();
    act({ kind: "add", member, static: event.target.elements.static.checked });
  };
  const growButton = (text, size) => html`<button type="button" ?disabled=${disabled}
    @click=${() => act({ kind: "partitions", ...size })}>${text}</button>`;
  const sizes = sizesOf(run);

  return html`<form class="controls" @submit=${addMember}>
    <button class="main" ?disabled=${disabled || !member}>Add a member</button>
    <label><input type="checkbox" name="static"> static member (group.instance.id)</label>
    ${Object.entries(sizes).map(([topic, size]) =>
      growButton(`Add a partition to ${topic}`, { topic, partitions: size + 1 }))}
    ${sizes[SECOND_TOPIC.topic] ? nothing : growButton("Add a topic", SECOND_TOPIC)}
    <label><input type="checkbox" name="guesses" .checked=${page.asksFirst}
      @change=${(event) => setAsksFirst(event.target.checked)}> Let me guess first</label>
  </form>`;
}

function memberButtons({ actions }, { name }, disabled) {
  const lastAction = lastKind(actions, name);
  const isRunning = lastAction !== "stop" && lastAction !== "kill";
  const button = (kind, text, isPossible = isRunning) => html`<button class="quiet"
    ?disabled=${disabled || !isPossible} aria-label="${text} ${name}"
    @click=${() => act({ kind, member: name })}>${text}</button>`;

  return [
    button("stop", "Stop"),
    button("kill", "Kill"),
    lastAction === "pause" ? button("resume", "Resume") : button("pause", "Pause"),
    button("restart", isRunning ? "Restart" : "Start", true),
  ];
}

// timeAt returns the time at a place on the axis. Beyond the end of the axis it returns null, which
// makes the page follow the present.
const timeAt = (axis, place) => (place < axis.length ? axis.time(place) : null);

function slider({ axis, time }) {
  const move = (event) => update({ time: timeAt(axis, Number(event.target.value)) });
  return html`<div class="lane slider">
    <label class="label" for="time">time</label>
    <input id="time" type="range" min="0" max=${axis.width} step="any" .value=${String(axis.place(time))}
      aria-valuetext=${seconds(time)} @input=${move}>
    <div class="aside">
      <button class="quiet" aria-pressed=${page.time === null} @click=${() => update({ time: null })}>Live</button>
      ${seconds(time)}
    </div>
  </div>`;
}

// showLog changes what the log shows, and scrolls to its newest entry.
function showLog(changes) {
  update(changes);
  document.querySelector(".log").scrollTop = 0;
}

function picture(state, axis, time) {
  const { now, before } = state;
  const { timeline, settings } = now;
  const onPick = (place, member) => showLog({ time: timeAt(axis, place), member, tab: "Requests" });
  const view = { axis, timeline, time, onPick };
  const cursor = page.time === null ? "" : `--at:${axis.x(time)}`;

  return html`<section class="picture present" aria-label="The group over time" style=${cursor}>
    <h2>${before ? "Now: " : ""}${runName(now, before)}
      <span class="soft">${rule(now, time)}</span></h2>
    ${lanes.actionLane(view)}
    ${lanes.groupLane(view, settings.assignor === "consumer" ? "epoch" : "generation")}
    ${timeline.partitions.map((partition) => lanes.partitionLane(view, partition))}
    ${timeline.members.map((member) => lanes.memberLane(view, member, memberButtons(now, member, isBusy(state))))}
    ${lanes.programLane(view)}
    ${lanes.tickLane(view)}
    ${slider(view)}
  </section>`;
}

// rule describes how the assignor works. For an assignor that sorts the members, it also lists them
// in sorted order.
function rule({ timeline, settings: { assignor } }, time) {
  const sorted = activeMembers(timeline, time).sort((a, b) => (a.sortsAs < b.sortsAs ? -1 : 1));
  const sorts = (assignor === "range" || assignor === "roundrobin") && sorted.length > 1;
  return html`${RULES[assignor]} ${sorts ? `Sort order: ${sorted.map(({ name }) => name).join(", ")}.` : ""}`;
}

// standIn says that the assignment is not from the student's program, although that could lead by now.
function standIn({ now: { timeline }, program }, time) {
  const last = lastBefore(decisions(timeline), time);
  if (!program.leads || !last || isByProgram(last)) return nothing;

  return html`<p id="stand-in"><strong>The assignment at ${seconds(last.at)} is from a built-in assignor.</strong>
    To try your program, ${HOW_TO_TRY}.</p>`;
}

// mistakes says what was wrong with an answer of the student's program. The message stays until the
// next action, or until another version of the program answers. A correct answer of the same version
// does not remove it: with cooperative-sticky, the second round of a rebalance may well be correct.
// Nor does an answer of the built-in assignor, which says nothing about the program.
function mistakes({ now: { timeline }, program, gradeCommand }, time) {
  const past = decisions(timeline).filter((event) => event.at <= time && isByProgram(event));
  const last = past.at(-1);
  const outcome = lastBefore(timeline.outcomes, time);
  const recent = past.filter((event) => event.at >= outcome?.at || event === last);
  const event = recent.findLast(({ answer }) => answer.problems.length && answer.built === last.answer.built);
  if (!event) return nothing;

  let outlook = "When you have saved a change, the next rebalance uses it.";
  if (outcome?.settled && last.answer.verdict === "correct") {
    outlook = html`<strong>Its latest answer, at ${seconds(last.at)}, is correct.</strong>`;
  } else if (program.built !== event.answer.built) {
    const isInForce = last === lastBefore(decisions(timeline), time); // Otherwise standIn says what to do.
    const asksByItself = last.answer.noAssignment; // After a crash, the leader waits for a new version.
    const next = program.leads && isInForce && !asksByItself ? `To try the new one, ${HOW_TO_TRY}.` : "";
    outlook = html`<strong>That answer is from an earlier version of your program.</strong> ${next}`;
  }

  const headline = event.answer.noAssignment
    ? `Your program gave no assignment at ${seconds(event.at)}.`
    : `Your program's answer at ${seconds(event.at)} is wrong.`;
  return html`<div id="mistakes">
    <p class="wrong">${headline}
      <code>${gradeCommand}</code> helps you to find out why.</p>
    <ul>${event.answer.problems.map((problem) => html`<li>${problem}</li>`)}</ul>
    <p>${outlook}</p>
  </div>`;
}

// failures lists the members' errors and refused commits between the last action and the given time.
function failures({ outcomes, events }, time) {
  const began = lastBefore(outcomes, time)?.at;
  const found = events
    .filter(({ at, kind }) => began <= at && at <= time && (kind === "failed" || kind === "refused"));
  const latest = new Map(found.map((event) => [event.member + event.text, event]));

  return [...latest.values()].map(({ at, member, text }) =>
    html`<p class="failure">${member} at ${seconds(at)}: ${text}.</p>`);
}

// lastLine returns the line below the summary and the verdicts: a question, a problem, the actions that
// wait, or else what to try next.
function lastLine(state) {
  if (page.question) return questionForm(page.question);

  const refusal = page.refusal || state.now.problem;
  if (refusal) return html`<p role="alert" class="wrong">Not possible: ${refusal}</p>`;
  if (state.toPlay) return html`<p>Your actions are being replayed: ${state.toPlay} to go.</p>`;
  if (state.now.waiting.length) {
    return html`<p role="status" id="waiting">The group gets time to settle. Next: ${state.now.waiting.join(", ")}.</p>`;
  }
  return html`<p class="soft">Try this: ${nextIdea(state)}</p>`;
}

function programStatus({ text, building, output }) {
  const kind = building ? "building" : output ? "failure" : "soft";
  return html`<p role="status" id="program" class=${kind}>${text}</p>
    ${output ? html`<pre id="compiler" class="scroll" tabindex="0">${output}</pre>` : nothing}`;
}

function eventTable({ events }, time) {
  const past = events.filter((event) => event.at <= time);
  const older = past.length - SHOWN_EVENTS;
  const row = ({ at, member, text }) => html`<tr><td>${seconds(at)}</td><td>${member}</td><td>${text}</td></tr>`;

  return html`<table id="events">
    <thead><tr><th>Time</th><th>Who</th><th>Event, the newest first</th></tr></thead>
    <tbody>${past.slice(-SHOWN_EVENTS).reverse().map(row)}</tbody>
  </table>
  ${older > 0 ? html`<p class="soft">The log is cut here. Move the time back for the other ${older}.</p>` : nothing}`;
}

function glossary() {
  return html`<div id="words">
    ${GLOSSARY.map(([term, rest]) => html`<p><strong>${term}</strong> ${rest}</p>`)}
    <p class="soft">The guide has experiments: <code>lab.md</code> in a handout, or
      <code>grader/docs/lab.md</code>.</p>
  </div>`;
}

// logs shows the members' events or their requests, up to the given time. Until the first event, it
// explains the page's words.
function logs(timeline, time) {
  const tabs = {
    "Event log": () => eventTable(timeline, time),
    Requests: () => requests(time),
    Words: glossary,
  };
  const shown = page.tab ?? (timeline.events.length ? "Event log" : "Words");
  const button = (tab) => html`<button class="quiet" aria-pressed=${tab === shown}
    @click=${() => showLog({ tab })}>${tab}</button>`;

  return html`<section class="card logs" aria-label="Logs">
    <div class="controls">${Object.keys(tabs).map(button)}</div>
    <div class="log" tabindex="0">${tabs[shown]()}</div>
  </section>`;
}

function content(state) {
  const { now, before } = state;
  const time = page.time ?? now.timeline.end;
  const when = page.time === null ? "" : `At ${seconds(time)}: `;
  const [axis, axisBefore] = axes(before ? [now.timeline, before.timeline] : [now.timeline]);

  return html`
    <header>
      <div class="controls"><h1>Rebalance lab</h1>${settingsForm(state)}</div>
      ${controls(now, isBusy(state))}
    </header>
    <div class="card now">
      <p role="status" id="summary">${when}${summary(now, time)}</p>
      ${verdicts(state)}
      ${lastLine(state)}
    </div>
    <div class="pictures">
      ${picture(state, axis, time)}
      ${before ? pictureBefore(state, axisBefore) : nothing}
      ${lanes.legend(now.settings.assignor !== "consumer")}
    </div>
    <aside>
      <div class="notes" tabindex="0">
        ${programStatus(state.program)}${standIn(state, time)}${mistakes(state, time)}${failures(now.timeline, time)}
      </div>
      ${before ? costTable(state) : nothing}
      ${logs(now.timeline, time)}
    </aside>`;
}

// outageNotice takes the place of the whole page, whose controls need the lab.
const outageNotice = () => html`
  <header><h1>Rebalance lab</h1></header>
  <div class="card now"><p role="alert" id="outage">${page.outage}</p></div>`;

// ignoreDoubleClick drops the second click of a double click on a button. After the first click,
// the button may have another meaning, or another button may have taken its place. Only "Add a member" is
// meant to be clicked in a row, unless it has raised a question.
function ignoreDoubleClick(event) {
  const button = event.target.closest("button");
  if (event.detail < 2 || !button || (button.matches(".main") && !page.question)) return;
  event.preventDefault();
  event.stopPropagation();
}

page.draw = () => {
  const main = document.getElementById("lab");
  if (page.outage) {
    render(outageNotice(), main);
  } else if (page.state) {
    render(content(page.state), main);
  }
};
// Intercept mousedown too, or the second click would still take the focus away from the guess form.
for (const type of ["mousedown", "click"]) document.addEventListener(type, ignoreDoubleClick, true);
document.addEventListener("visibilitychange", connect);
connect();
