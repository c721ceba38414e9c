// Reloads the page when there is a newer one, and keeps the reader's place. follow.go says how.
"use strict";

const own = document.currentScript;
const pollEvery = 400; // milliseconds

// The place is how far the page is scrolled, and which parts are open. It outlives a short page in
// between, such as that of a program which does not compile.
const place = history.state ?? { top: 0, open: {} };
const parts = [...document.querySelectorAll("details")];
const nameOf = (part) => part.firstElementChild.textContent.replace(/\d+ (of|passed)/g, "");

history.scrollRestoration = "manual";
parts.forEach((part) => (part.open = place.open[nameOf(part)] ?? part.open));
const wasOpen = parts.map((part) => part.open);
scrollTo(0, place.top);
const restoredTop = scrollY;

function newestStampIs(stamp) {
  if (stamp <= Number(own.dataset.stamp)) return;

  if (scrollY !== restoredTop) place.top = scrollY;
  parts.forEach((part, i) => part.open !== wasOpen[i] && (place.open[nameOf(part)] = part.open));
  history.replaceState(place, "", location.href.split("#")[0]); // Drop the link to a step of the old trace.
  location.reload();
}

setInterval(() => {
  const poll = document.createElement("script");
  poll.nonce = own.nonce;
  poll.src = `${encodeURIComponent(own.dataset.file)}?${Date.now()}`;
  poll.onload = poll.onerror = () => poll.remove();
  document.head.append(poll);
}, pollEvery);
