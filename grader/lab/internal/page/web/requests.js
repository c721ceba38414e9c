// This module shows the requests up to a given time, and their bytes field by field.
import { html, nothing } from "./lit-html.js";
import { page } from "./page.js";
import { seconds } from "./timeline.js";

let loaded = [];
let query = ""; // query is the URL of the latest fetch.
let expanded = null; // expanded identifies the request whose content is shown, by its time.

// load fetches the requests up to the given time. While the page follows the present, it fetches
// once a second.
async function load(time) {
  const at = page.time ?? Math.ceil(time);
  const wanted = `requests?at=${at}&run=${page.state.now.id}`;
  if (wanted === query) return;
  query = wanted;

  const found = await fetch(wanted).then((response) => response.json()).catch(() => []);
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

export function requests(time) {
  load(time);
  return html`<p class="soft">Sent until ${seconds(time)}, the newest first, with the time of the response.
      Routine heartbeats and commits are left out. JOIN_GROUP has the bytes that a leader decodes.</p>
    <ol class="calls">${loaded.map(entry)}</ol>`;
}
