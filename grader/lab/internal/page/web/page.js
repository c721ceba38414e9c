// This module holds the state of the browser tab, and communicates with the server.

const NO_ANSWER = "The lab does not answer. Is it still running?";

export const page = {
  state: null, // state is the server's latest message (see the type state in server.go).
  time: null, // time is the selected moment. If it is null, the page follows the present.
  asksFirst: true, // asksFirst is true if the page asks for a guess before an action.
  question: null,
  guess: null,
  tab: null, // tab is the chosen tab of the log. If it is null, lab.js chooses one.
  problem: "",
  draw() {}, // lab.js replaces draw with the function that renders the page.
};

// update applies changes to the tab's state, and redraws the page.
export function update(changes) {
  Object.assign(page, changes);
  page.draw();
}

// post sends a command to the server. If the command fails, the page shows the reason.
export async function post(path, body) {
  update({ time: null, question: null, problem: "" });
  try {
    const response = await fetch(path, { method: "POST", body: JSON.stringify(body) });
    if (!response.ok) {
      update({ guess: null, problem: `Not possible: ${await response.text()}` });
    }
  } catch {
    update({ guess: null, problem: NO_ANSWER });
  }
}

function receive(message) {
  const state = JSON.parse(message.data);
  const isNewRun = state.now.id !== page.state?.now.id;
  update(isNewRun ? { state, time: null, question: null, guess: null } : { state });
}

let events = null;

// connect subscribes to the server's updates, but only while the tab is visible. A browser allows
// just six connections to one server, and hidden tabs would use them up.
export function connect() {
  events?.close();
  if (document.hidden) return;

  events = new EventSource("events");
  events.onmessage = receive;
  events.onerror = () => update({ problem: NO_ANSWER });
  events.onopen = () => update({ problem: "" });
}
