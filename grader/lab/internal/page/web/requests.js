// This module shows the requests up to a given time, and their bytes field by field.
import { html, nothing } from "./lit-html.js";
import { page, update } from "./page.js";
import { seconds } from "./timeline.js";

const PORTION = 20; // The list grows by this many requests, which is enough for a rebalance of three members.
const FETCH_TIMEOUT_MS = 30_000; // After this time a fetch counts as lost, and no longer holds up the next one.

// loaded is the latest response (see the type requestList in requests.go), with what it was asked for.
let loaded = null;
let isLoading = false;
let count = PORTION;
let expanded = null; // expanded identifies the request whose content is shown, by its time.

// load fetches the requests up to the given time. While the page follows the present, it fetches
// once a second. Only one fetch runs at a time, and every response is shown. Drawing it calls load again,
// so on a slow connection the list skips ahead to what is wanted by then.
async function load(time) {
  const { member } = page;
  const runID = page.state.now.id;
  const query = `requests?at=${page.time ?? Math.ceil(time)}&count=${count}&member=${member}&run=${runID}`;
  if (isLoading || query === loaded?.query) return;

  isLoading = true;
  const list = await fetch(query, { signal: AbortSignal.timeout(FETCH_TIMEOUT_MS) })
    .then((response) => response.json())
    .catch(() => null);
  isLoading = false;
  if (!list) return; // The server's next update leads to another try.

  loaded = { ...list, query, runID, member, time };
  page.draw();
}

function bytes({ name, member, fields }) {
  const field = ({ hex, path, value }) => html`<li><code>${hex}</code><span>${path}</span><b>${value}</b></li>`;
  return html`<p>${name}${member && ` of ${member}`}, field by field:</p>
    <ol class="bytes">${fields.map(field)}</ol>`;
}

function json(title, value) {
  return html`<p>${title}</p><pre class="scroll" tabindex="0">${JSON.stringify(value, null, 2)}</pre>`;
}

function entry({ at, client, api, why, request, response, messages }) {
  const isExpanded = expanded === at;
  const toggle = () => {
    expanded = isExpanded ? null : at;
    page.draw();
  };

  return html`<li>
    <button class="quiet" aria-expanded=${isExpanded} data-api=${api} @click=${toggle}>
      ${seconds(at)} <strong>${client} ${api}</strong>
    </button>
    <div>${why}</div>
    ${isExpanded ? [messages.map(bytes), json("Request", request), json("Response", response)] : nothing}
  </li>`;
}

function showOlder() {
  count += PORTION;
  page.draw();
}

// heading describes the list that is loaded, which may be older than what the user has chosen.
function heading({ member, time }) {
  const where = page.state.now.settings.assignor === "consumer"
    ? "CONSUMER_GROUP_HEARTBEAT carries the subscription and the assignment."
    : "JOIN_GROUP has the bytes that a leader decodes.";
  const showAll = html`<button class="quiet" id="everybody" @click=${() => update({ member: "" })}>
    Show all members</button>`;

  return html`<p class="soft" id="whose">Sent by ${member || "all members"} until ${seconds(time)}, the newest
    first, with the time of the response. Repeated routine ones are left out. ${where}</p>
    ${member ? showAll : nothing}`;
}

export function requests(time) {
  load(time);
  if (loaded?.runID !== page.state.now.id) return html`<p class="soft">The requests are being loaded.</p>`;

  const { requests: shown, older, leadersJoin } = loaded;
  const leader = (request) => html`<p class="soft">The leader's last JOIN_GROUP:</p>
    <ol class="calls" id="leader">${entry(request)}</ol><p class="soft">The list:</p>`;
  const cut = html`<p id="cut">The list is cut here, and has ${older} more.
    <button class="quiet" @click=${showOlder}>Show older requests</button></p>`;

  return html`${heading(loaded)}
    ${leadersJoin ? leader(leadersJoin) : nothing}
    <ol class="calls" id="requests">${shown.map(entry)}</ol>
    ${older ? cut : nothing}`;
}
