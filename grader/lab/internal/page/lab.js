// The page of the lab. The server sends what has happened, and draw shows it.
import { act, questionForm, verdict } from "./guess.js";
import { html, nothing, render } from "./lit-html.js";
import { connect, page, play, run } from "./page.js";
import { answerLane, frame, groupLane, legend, memberLane, partitionLane, storyLane } from "./picture.js";
import { requests } from "./requests.js";
import { compare, table } from "./tables.js";
import { convert, seconds } from "./time.js";
import { isPaused, nextIdea, program, summary } from "./words.js";

function controls({ members, partitions }, disabled) {
  const addMember = (event) => {
    event.preventDefault();
    const member = String.fromCharCode("A".charCodeAt(0) + members.length);
    act({ kind: "add", member, static: event.target.elements.static.checked });
  };
  const topics = Object.entries(Object.groupBy(partitions, (p) => p.topic));
  return html`<form class="controls" @submit=${addMember}>
    <button class="main" ?disabled=${disabled}>Add a member</button>
    <label><input type="checkbox" name="static"> static: keeps its partitions during a restart</label>
    ${topics.map(([topic, all]) => html`<button type="button" ?disabled=${disabled}
      @click=${() => act({ kind: "partitions", topic, partitions: all.length + 1 })}>Add a partition to ${topic}</button>`)}
    <label class="last"><input type="checkbox" name="guesses" .checked=${page.guesses}
      @change=${(e) => { page.guesses = e.target.checked; }}> Let me guess first</label>
  </form>`;
}

function memberButtons({ name, running }, steps, disabled) {
  const button = (kind, text, possible = running) => html`<button class="quiet" ?disabled=${disabled || !possible}
    aria-label="${text} ${name}" @click=${() => act({ kind, member: name })}>${text}</button>`;
  return [
    button("stop", "Stop"),
    button("kill", "Kill"),
    isPaused(steps, name) ? button("resume", "Resume") : button("pause", "Pause"),
    button("restart", running ? "Restart" : "Start again", true),
  ];
}

// goTo shows the group at a place on the axis. At its end, the page follows the group.
function goTo(place) {
  page.place = place < frame(page.now).length ? place : null;
  page.draw();
}

function slider(shown, place, time, now) {
  const says = `${page.place === null ? "Live" : seconds(time)}. ${summary(now, time)}`;
  return html`<div class="lane">
    <label class="label" for="time">time</label>
    <input id="time" type="range" min="0" max=${shown.width} step="0.1" .value=${String(place)}
      aria-valuetext=${says} @input=${(e) => goTo(Number(e.target.value))}>
    <div class="aside">
      <button class="quiet" aria-pressed=${page.place === null} @click=${() => goTo(Infinity)}>Live</button>
      ${seconds(time)}
    </div>
  </div>`;
}

function picture(now, shown, place, time, disabled) {
  const { timeline, steps, settings } = now;
  const cursor = page.place === null ? -1 : place / shown.width;
  return html`<section class="picture" aria-label="The group over time" style="--at:${cursor}">
    ${storyLane(shown, steps)}
    ${groupLane(shown, timeline, time)}
    ${timeline.partitions.map((p) => partitionLane(shown, timeline, p, time))}
    ${timeline.members.map((m) => memberLane(shown, timeline, m, time, memberButtons(m, steps, disabled)))}
    ${settings.assignor === program ? answerLane(shown, timeline, time) : nothing}
    ${slider(shown, place, time, now)}
    ${legend(shown)}
  </section>`;
}

// start starts a new group. If it gets the same story, both can be compared.
async function start(form, again) {
  const last = page.now;
  const settings = { assignor: form.assignor.value, sessionTimeoutMs: Number(form.session.value) };
  page.guess = null;
  if (!await run("start", settings)) return;
  page.before = again ? last : null;
  if (again) play(last.steps, last.timeline.end);
}

function strategies({ now, before }, disabled) {
  const { assignor, sessionTimeoutMs } = now.settings;
  const timeouts = [...new Set([4000, 8000, 15000, 45000, sessionTimeoutMs])].sort((a, b) => a - b);
  const option = (value, text, chosen) => html`<option value=${value} ?selected=${value === chosen}>${text}</option>`;
  return html`<section class="strategies">
    <h2>Another strategy</h2>
    <form class="controls">
      <label>Strategy <select name="assignor">
        ${now.strategies.map((s) => option(s, s === "consumer" ? "KIP-848" : s, assignor))}</select></label>
      <label>Session timeout <select name="session">
        ${timeouts.map((ms) => option(ms, `${ms / 1000} s`, sessionTimeoutMs))}</select></label>
      <button type="button" class="again" ?disabled=${disabled || !now.steps.length}
        @click=${(e) => start(e.target.form, true)}>Play the same story</button>
      <button type="button" ?disabled=${disabled} @click=${(e) => start(e.target.form, false)}>Start a new story</button>
    </form>
    ${before ? compare(now, before) : nothing}
  </section>`;
}

// mistakes says what is wrong with the last answer of the student's program.
function mistakes({ settings, timeline }) {
  const answer = timeline.answers.at(-1);
  if (settings.assignor !== program || answer?.right !== false) return nothing;
  return html`<p class="wrong">Your program's last answer is wrong. make grade helps you to find out why:</p>
    <ul>${answer.text.split("; ").map((line) => html`<li>${line}</li>`)}</ul>`;
}

function advice({ now, before, toPlay, question }) {
  if (question) return questionForm(question);
  if (!toPlay) return html`<p>Try this: ${nextIdea({ now, before })}</p>`;
  return html`<p>The story is played with the strategy ${now.settings.assignor}. Still to come: ${toPlay}.</p>`;
}

function view({ now, before, toPlay, problem, guess }) {
  const shown = frame(now);
  const place = page.place ?? shown.length;
  const time = page.place === null ? now.timeline.end : convert(shown, place, "place", "time");
  return html`
    <h1>Who reads which partition?</h1>
    <p class="soft">A topic is split into partitions, and the members of a consumer group share them: each partition has one
      reader. Change the group, and watch who takes over.</p>
    <div class="card now">
      <p role="status">${guess ? verdict(guess, now) : summary(now, now.timeline.end)}</p>
      ${problem ? html`<p role="alert" class="wrong">${problem}</p>` : nothing}
      ${mistakes(now)}
      ${advice(page)}
      ${controls(now.timeline, toPlay > 0)}
    </div>
    ${picture(now, shown, place, time, toPlay > 0)}
    ${strategies({ now, before }, toPlay > 0)}
    ${requests(time)}
    ${table(now.timeline, time)}`;
}

page.draw = () => {
  if (page.now) render(view(page), document.getElementById("lab"));
};
document.addEventListener("visibilitychange", connect);
connect();
