// This module holds the state of the browser tab, and communicates with the server.
import { finalOutcome, isSameAction } from "./timeline.js";

// These items of the tab's storage outlive a reload.
const NO_GUESSES = "noGuesses";
const GUESSES = "guesses";

const FORBIDDEN = 403;
const SILENCE_MS = 4000; // The lab sends four updates a second, so this is no ordinary delay.
const RECONNECT_MS = 10_000; // A silent connection gets this much more time, since it may only be slow.
const SILENT = "The lab does not answer. If you have suspended it with Ctrl+Z, type fg in its terminal. " +
  "This page comes back when the lab answers.";

export const page = {
  state: null, // state is the server's latest message (see the type state in server.go).
  time: null, // time is the selected moment. If it is null, the page follows the present.
  asksFirst: !sessionStorage.getItem(NO_GUESSES), // asksFirst is true if the page asks for a guess before an action.
  question: null,
  joining: [], // joining has the actions that add a member, from their click until the server's state has them.
  guesses: JSON.parse(sessionStorage.getItem(GUESSES)) ?? [], // guesses are made by submit in guess.js.
  tab: null, // tab is the chosen tab of the log. If it is null, lab.js chooses one.
  member: "", // member is the one whose requests the log shows. If it is "", the log shows everybody's.
  refusal: "", // refusal is why the server has refused the last command. It goes when the group moves on.
  outage: "", // outage says why the tab has no connection to the lab, and what to do. It is "" while it has one.
  draw() {}, // lab.js replaces draw with the function that renders the page.
};

// update applies changes to the tab's state, and redraws the page.
export function update(changes) {
  Object.assign(page, changes);
  page.draw();
}

// allActions returns the actions of the current run, with those that add a member and are still on their way.
export const allActions = () => [...page.state.now.actions, ...page.joining];

export function setAsksFirst(asksFirst) {
  sessionStorage.setItem(NO_GUESSES, asksFirst ? "" : "yes");
  update({ asksFirst });
}

export function setGuesses(guesses) {
  sessionStorage.setItem(GUESSES, JSON.stringify(guesses));
  update({ guesses });
}

// explainOutage finds out why the lab does not answer. A lab that was started again on the same port
// refuses this tab's token, with advice of its own.
async function explainOutage() {
  const response = await fetch(".").catch(() => null);
  if (response?.ok) return; // The lab is back.

  const outage = response?.status === FORBIDDEN
    ? `The lab has been started again, and has a new address. ${await response.text()}`
    : "The lab has ended, or this tab cannot reach it. Start it again in your terminal, " +
      "and open the address that it prints.";
  update({ outage });
}

// awaitsVerdict reports whether a guess is about an action that has yet to have its effect.
function awaitsVerdict(guess) {
  const run = [page.state.now, page.state.before].find((run) => run?.id === guess.runID);
  return Boolean(run) && !finalOutcome(run, guess);
}

// post sends a command to the server. If the server refuses it, the page shows the reason. A command
// clears the guesses, unless one of them still awaits its verdict.
export async function post(path, body) {
  if (!page.guesses.some(awaitsVerdict)) setGuesses([]);
  const joining = body.kind === "add" ? [...page.joining, body] : page.joining;
  update({ time: null, question: null, refusal: "", joining });
  try {
    const response = await fetch(path, { method: "POST", body: JSON.stringify(body) });
    if (!response.ok) update({ refusal: await response.text(), joining: [] });
  } catch {
    update({ joining: [] });
    explainOutage();
  }
}

// progress returns a text that changes whenever an action begins or has had its effect.
const progress = ({ now, toPlay }) => {
  const { outcomes } = now.timeline;
  return [now.id, outcomes.length, outcomes.at(-1)?.settled, toPlay].join();
};

let watchdog = null;

// expectUpdate restarts the watchdog timer. A suspended lab keeps its connections open, so the browser
// reports no error, and only the silence shows that the page is out of date. If the silence lasts, the
// connection itself may be dead, and the tab opens a new one.
function expectUpdate() {
  clearTimeout(watchdog);
  watchdog = setTimeout(() => {
    update({ outage: page.outage || SILENT });
    watchdog = setTimeout(connect, RECONNECT_MS);
  }, SILENCE_MS);
}

function receive(message) {
  expectUpdate();
  const state = JSON.parse(message.data);
  const hasArrived = (action) => state.now.actions.some((other) => isSameAction(other, action));
  const changes = { state, outage: "", joining: page.joining.filter((action) => !hasArrived(action)) };
  if (state.now.id !== page.state?.now.id) {
    Object.assign(changes, { time: null, question: null, member: "", joining: [] });
  }
  if (page.state && progress(state) !== progress(page.state)) changes.refusal = "";
  update(changes);
}

let events = null;

// connect subscribes to the server's updates, but only while the tab is visible. A browser allows
// just six connections to one server, and hidden tabs would use them up.
export function connect() {
  events?.close();
  clearTimeout(watchdog);
  if (document.hidden) return;

  expectUpdate();
  events = new EventSource("events");
  events.onmessage = receive;
  events.onerror = explainOutage;
}
