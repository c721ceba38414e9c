// Before a member joins or leaves, the page asks the user to guess how many partitions stop and how
// many move. Unlike a partition's new owner, both numbers can be worked out for every assignor.
import { html } from "./lit-html.js";
import { page, post, update } from "./page.js";
import { activeAfter, decisions } from "./timeline.js";
import { whyStopped } from "./words.js";

const VERBS = { add: "joins", stop: "is stopped", kill: "is killed" };

// canPredict reports whether the user can predict the result of an action. The action must add,
// stop or kill a member, and at least one other member must be active by then.
function canPredict({ actions }, { kind, member }) {
  return kind in VERBS && activeAfter(actions).some((name) => name !== member);
}

// act performs the user's action. If its result can be predicted, act first asks for a guess.
export function act(action) {
  page.guess = null;
  if (!page.asksFirst || !canPredict(page.state.now, action)) {
    post("do", action);
    return;
  }

  update({ question: { action, button: document.activeElement } });
  document.querySelector(".question input").focus();
}

function closeQuestion() {
  const { button } = page.question;
  update({ question: null });
  button.focus();
}

// submit stores the guess and performs the action. An empty field counts as no guess.
function submit(event) {
  event.preventDefault();
  const { action } = page.question;
  const guessed = Object.fromEntries(new FormData(event.target));
  page.guess = { ...guessed, index: page.state.now.actions.length };
  closeQuestion();
  post("do", action);
}

export function questionForm({ action }) {
  const field = (name) => html`<input type="number" name=${name} min="0">`;
  const onKey = (event) => event.key === "Escape" && closeQuestion();

  return html`<form class="question controls" aria-label="Your guess" @submit=${submit} @keydown=${onKey}>
    <strong>${action.member} ${VERBS[action.kind]}.</strong>
    <label>How many partitions stop being read? ${field("stopped")}</label>
    <label>How many move to another member? ${field("moved")}</label>
    <button>Show me</button>
    <button type="button" class="quiet" @click=${closeQuestion}>Cancel</button>
  </form>`;
}

// verdict compares a guess with the outcome. It does not judge the guess if a wrong assignment from
// the student's program may have changed the outcome.
export function verdict({ timeline, settings }, guess) {
  const outcome = timeline.outcomes[guess.index];
  if (!outcome?.settled) return "Watch the lanes until the group has settled.";

  // What moves also depends on the last assignment before the action, so check that one too.
  const all = decisions(timeline);
  const first = Math.max(0, all.findLastIndex(({ at }) => at < outcome.at));
  if (all.slice(first).some(({ answer }) => answer.problems.length)) {
    return `${outcome.stopped} stopped and ${outcome.moved} moved, but your program's assignment ` +
      "is not Kafka's, so your guess is not judged.";
  }

  const judge = (field) => {
    const fact = `${outcome[field]} ${field}`;
    if (guess[field] === "") return fact;
    return Number(guess[field]) === outcome[field] ? `${fact} (correct)` : `${fact} (you said ${guess[field]})`;
  };
  return `${judge("stopped")} and ${judge("moved")}. ${whyStopped(settings.assignor)}`;
}
