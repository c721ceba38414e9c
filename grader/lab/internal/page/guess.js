// Before an action, the page asks who will own one of the partitions that move.
import { html } from "./lit-html.js";
import { page, run } from "./page.js";
import { chip } from "./picture.js";
import { settled } from "./time.js";
import { rules, summary } from "./words.js";

const questions = {
  add: (a) => `when ${a.member} has joined`,
  stop: (a) => `when ${a.member} has left`,
  kill: (a) => `when the group knows that ${a.member} is gone`,
  partitions: (a) => `when there are ${a.partitions} partitions`,
};

const owner = ({ owners }) => owners.at(-1)?.owner;

// ask returns a question about the action, or null if there is nothing to guess.
function ask(action) {
  if (!page.guesses || !questions[action.kind]) return null;
  const { members, partitions } = page.now.timeline;
  const leaves = action.kind === "stop" || action.kind === "kill";
  const names = members.filter((m) => m.running && !(leaves && m.name === action.member)).map((m) => m.name);
  if (action.kind === "add") names.push(action.member);
  const candidates = action.kind === "partitions" ? [{ topic: action.topic, number: action.partitions - 1 }]
    : partitions.filter((p) => !leaves || owner(p) === action.member);
  if (names.length < 2 || !candidates.length) return null;
  const { topic, number } = candidates[Math.floor(Math.random() * candidates.length)];
  return { action, names, topic, number };
}

// act does what a person asks for, after a question if there is one.
export function act(action) {
  const button = document.activeElement;
  page.guess = null;
  page.question = ask(action);
  if (!page.question) return run("do", action);
  page.question.button = button;
  page.draw();
  document.querySelector(".question button").focus();
}

function answer(name) {
  const { action, topic, number, button } = page.question;
  page.guess = { name, topic, number, steps: page.now.steps.length + 1 };
  button.focus();
  run("do", action);
}

export function questionForm({ action, names, topic, number }) {
  const members = [...page.now.timeline.members, { name: action.member }];
  return html`<section class="question controls" aria-label="Your guess">
    <p>Who will own <strong>${topic} ${number}</strong> ${questions[action.kind](action)}?</p>
    ${names.map((name) => html`<button @click=${() => answer(name)}>${chip({ members }, name)}</button>`)}
    <button class="quiet" @click=${() => answer("")}>Show me</button>
  </section>`;
}

// verdict compares a guess with what has happened since.
export function verdict({ name, topic, number, steps }, now) {
  const said = name && `You said ${name}. `;
  if (!settled(now) || now.steps.length < steps) return `${said}Watch ${topic} ${number}. ${summary(now, now.timeline.end)}`;
  const actual = owner(now.timeline.partitions.find((p) => p.topic === topic && p.number === number)) ?? "Nobody";
  return `${name === actual ? "Right: " : said}${actual} has ${topic} ${number} now. ${rules[now.settings.assignor]}`;
}
