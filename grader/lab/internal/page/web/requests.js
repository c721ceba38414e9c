// This module shows the requests up to a given time, and their bytes field by field.
import { html, nothing } from "./lit-html.js";
import { page, update } from "./page.js";
import { seconds } from "./timeline.js";

const PORTION = 20; // The list grows by this many requests, which is enough for a rebalance of three members.
const NONE = { requests: [], older: 0, leadersJoin: null }; // See the type requestList in requests.go.

let loaded = NONE;
let count = PORTION;
let query = ""; // query is the URL of the latest fetch.
let expanded = null; // expanded identifies the request whose content is shown, by its time.

// load fetches the requests up to the given time. While the page follows the present, it fetches
// once a second.
async function load(time) {
  const at = page.time ?? Math.ceil(time);
  const wanted = `requests?at=${at}&count=${count}&member=${page.member}&run=${page.state.now.id}`;
  if (wanted === query) return;
  query = wanted;

  const found = await fetch(wanted).then((response) => response.json()).catch(() => NONE);
  if (wanted === query) {
    loaded = found;
    page.draw();
  }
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

function heading(time) {
  const where = page.state.now.settings.assignor === "consumer"
    ? "CONSUMER_GROUP_HEARTBEAT carries the subscription and the assignment."
    : "JOIN_GROUP has the bytes that a leader decodes.";
  const showAll = html`<button class="quiet" id="everybody" @click=${() => update({ member: "" })}>
    Show all members</button>`;

  return html`<p class="soft" id="whose">Sent by ${page.member || "all members"} until ${seconds(time)}, the newest
    first, with the time of the response. Repeated routine ones are left out. ${where}</p>
    ${page.member ? showAll : nothing}`;
}

export function requests(time) {
  load(time);
  const { requests: shown, older, leadersJoin } = loaded;
  const leader = (request) => html`<p class="soft">The leader's last JOIN_GROUP:</p>
    <ol class="calls" id="leader">${entry(request)}</ol><p class="soft">The list:</p>`;
  const cut = html`<p id="cut">The list is cut here, and has ${older} more.
    <button class="quiet" @click=${showOlder}>Show older requests</button></p>`;

  return html`${heading(time)}
    ${leadersJoin ? leader(leadersJoin) : nothing}
    <ol class="calls" id="requests">${shown.map(entry)}</ol>
    ${older ? cut : nothing}`;
}
