// What the page knows, and how it talks to the server.
import { settled } from "./time.js";

export const page = {
  now: null, // the group: its settings, the steps of its story, and its timeline
  before: null, // the same of the group before it, if that had the same story
  toPlay: 0, // how many steps the page is still going to do by itself
  place: null, // the chosen moment, as a place on the axis; null follows the group
  guesses: true, // whether to ask before an action
  question: null,
  guess: null,
  problem: "",
  draw() {}, // lab.js sets it
};

// run posts an action. If it is not possible, the page says why, and run returns
// false.
export async function run(path, action) {
  page.place = page.question = null;
  page.problem = "";
  try {
    const response = await fetch(path, { method: "POST", body: JSON.stringify(action) });
    if (!response.ok) page.problem = await response.text();
  } catch {
    page.problem = "The lab does not answer. Is it still running?";
  }
  page.draw();
  return !page.problem;
}

const pause = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });

// play does the steps of a story that went on for some seconds after the last one.
// It waits until the group has settled, but not longer than the person did.
export async function play(steps, end) {
  page.toPlay = steps.length;
  for (const [i, step] of steps.entries()) {
    if (!await run("do", step.action)) break;
    const latest = Date.now() + ((steps[i + 1]?.at ?? end) - step.at) * 1000;
    do await pause(250); while (Date.now() < latest && !(page.now.steps.length > i && settled(page.now)));
    page.toPlay--;
  }
  page.toPlay = 0;
}

// The server sends nothing to a page that nobody sees: a browser has only six
// connections to a server.
let events;
export function connect() {
  events?.close();
  if (document.hidden) return;
  events = new EventSource("events");
  events.onmessage = (message) => {
    const isFirst = !page.now;
    page.now = JSON.parse(message.data.replaceAll(/muster-[a-z2-7]{6}-/g, "")); // topics on a shared cluster have this
    const { steps, story } = page.now;
    if (isFirst && !steps.length) play(story.map((action, i) => ({ at: i * 60, action })), story.length * 60);
    page.draw();
  };
  events.onerror = () => {
    page.problem = "The lab does not answer. Is it still running?";
    page.draw();
  };
  events.onopen = () => { page.problem = ""; };
}
