// The requests before a moment, and the bytes in them, field by field.
import { html, nothing } from "./lit-html.js";
import { page } from "./page.js";
import { seconds } from "./time.js";

let isOpen = false;
let found = [];
let asked = -1; // the time up to which they were asked for
let shown = ""; // the one whose content is shown

// load asks for the requests before a moment, at most once a second.
async function load(time) {
  if (!isOpen || Math.abs(time - asked) < 1) return;
  asked = time;
  const response = await fetch(`requests?at=${time}`).catch(() => null);
  if (response?.ok && asked === time) found = await response.json();
  page.draw();
}

// bytes shows a subscription or an assignment.
function bytes({ name, member, hex, fields }) {
  const part = ({ Offset, Length }) => hex.slice(Offset * 3, (Offset + Length) * 3 - 1);
  return html`<p>${name}${member && ` of ${member}`}, field by field:</p>
    <ol class="bytes">${fields.map((f) =>
      html`<li><code>${part(f)}</code><span>${f.Path}</span><b>${f.Value}</b></li>`)}</ol>`;
}

const json = (title, value) => html`<p>${title}</p><pre class="scroll" tabindex="0">${JSON.stringify(value, null, 2)}</pre>`;

function entry(r) {
  const key = `${r.at} ${r.client} ${r.name}`;
  const open = shown === key;
  const toggle = () => { shown = open ? "" : key; page.draw(); };
  return html`<li>
    <button class="quiet" aria-expanded=${open} @click=${toggle}>
      ${seconds(r.at)} <strong>${r.client} ${r.name}</strong></button> ${r.why}
    ${open ? [json("Request", r.request), json("Response", r.response), r.messages.map(bytes)] : nothing}
  </li>`;
}

export function requests(time) {
  load(time);
  return html`<details class="card" @toggle=${(e) => { isOpen = e.target.open; load(time); }}>
    <summary><h2>Requests before this moment</h2></summary>
    <p class="soft">The newest is first. Heartbeats without news, and offsets, are left out.</p>
    <ol class="calls">${found.map(entry)}</ol>
  </details>`;
}
