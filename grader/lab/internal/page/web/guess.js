// Before a member joins or leaves, the page asks the user to guess how many partitions stop and how
// many move. Unlike a partition's new owner, both numbers can be worked out for every assignor.
import { html } from "./lit-html.js";
import { allActions, page, post, setGuesses, update } from "./page.js";
import { activeAfter, finalOutcome, flaw, hasWrongAnswer, isSameAction } from "./timeline.js";
import { whyStopped } from "./words.js";

const VERBS = { add: "joins", stop: "is stopped", kill: "is killed" };

const title = ({ member, kind }) => `${member} ${VERBS[kind]}`;

// canPredict reports whether the user can predict the result of an action. The action must add,
// stop or kill a member, and at least one other member must be active by then.
function canPredict({ kind, member }) {
  return kind in VERBS && activeAfter(allActions()).some((name) => name !== member);
}

// act performs the user's action. If its result can be predicted, act first asks for a guess.
export function act(action) {
  if (!page.asksFirst || !canPredict(action)) {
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

const countRepeats = ({ actions }, action) => actions.filter((other) => isSameAction(other, action)).length;

const isSameQuestion = (a, b) => a.runID === b.runID && a.repeats === b.repeats && isSameAction(a.action, b.action);

// submit performs the action and stores the guess. An empty field counts as no guess. A member can be
// stopped more than once, so the guess also notes how many such actions its run has had before.
//
// A reload can cut off the server's response, so submit does not wait for it. If the action never
// arrives, its guess is not shown, and the next try replaces that guess.
function submit(event) {
  event.preventDefault();
  const { action } = page.question;
  const { now } = page.state;
  const guess = {
    ...Object.fromEntries(new FormData(event.target)),
    action,
    runID: now.id,
    repeats: countRepeats(now, action),
  };

  closeQuestion();
  post("do", action);
  setGuesses([...page.guesses.filter((other) => !isSameQuestion(other, guess)), guess]);
}

export function questionForm({ action }) {
  const field = (name) => html`<input type="number" name=${name} min="0">`;
  const onKey = (event) => event.key === "Escape" && closeQuestion();

  return html`<form class="question controls" aria-label="Your guess" @submit=${submit} @keydown=${onKey}>
    <strong>${title(action)}.</strong>
    <label>How many partitions stop being read? ${field("stopped")}</label>
    <label>How many move to another member? ${field("moved")}</label>
    <button>Show me</button>
    <button type="button" class="quiet" @click=${closeQuestion}>Cancel</button>
  </form>`;
}

// whyNotJudged says why a guess cannot be compared with the outcome of action i, or returns "".
function whyNotJudged(run, i) {
  switch (flaw(run, i)) {
    case "unsettled":
      return "the group had not settled between this action and another";
    case "wrong":
      return hasWrongAnswer(run.timeline, i)
        ? "your program gave no assignment or a wrong one"
        : "the assignment before this action was wrong or missing";
    default:
      return "";
  }
}

// verdict compares a guess with the outcome. It does not judge the guess if another action, or a wrong
// assignment from the student's program, may have changed the outcome. The set explained has what earlier
// verdicts have said about their assignors, which verdict does not repeat. If nothing has stopped, there may have
// been no rebalance to explain.
function verdict(run, guess, explained) {
  const { timeline, settings } = run;
  const outcome = finalOutcome(run, guess);
  if (!outcome) return "Watch the lanes until the group has settled.";
  if (!outcome.settled && outcome === timeline.outcomes.at(-1)) {
    return "The group has not settled, so your guess is not judged.";
  }

  const reason = whyNotJudged(run, timeline.outcomes.indexOf(outcome));
  if (reason) {
    return `${outcome.stopped} stopped and ${outcome.moved} moved, but ${reason}, so your guess is not judged.`;
  }

  const judge = (field) => {
    const fact = `${outcome[field]} ${field}`;
    if (guess[field] === "") return fact;
    return Number(guess[field]) === outcome[field] ? `${fact} (correct)` : `${fact} (you said ${guess[field]})`;
  };
  const figures = `${judge("stopped")} and ${judge("moved")}.`;
  const why = whyStopped(settings.assignor);
  if (outcome.stopped === 0 || explained.has(why)) return figures;

  explained.add(why);
  return `${figures} ${why}`;
}

// verdicts returns a line for each guess whose action has arrived. The run before a replay plays on to
// its end, so its guesses are judged too.
export function verdicts({ now, before }) {
  const explained = new Set();
  const lines = (run, when) => page.guesses
    .filter(({ runID, action, repeats }) => runID === run?.id && repeats < countRepeats(run, action))
    .map((guess) => html`<p>${when}${title(guess.action)}: <strong>${verdict(run, guess, explained)}</strong></p>`);

  return html`<div role="status" id="verdicts">${lines(before, "Before, ")}${lines(now, "")}</div>`;
}
