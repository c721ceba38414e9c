// Reloads the page when there is a newer one, and keeps the reader's place. follow.go says how.
"use strict";

const own = document.currentScript;
const pollEvery = 400; // milliseconds

function newestStampIs(stamp) {
  if (stamp <= Number(own.dataset.stamp)) return;

  history.replaceState(null, "", location.href.split("#")[0]); // Drop the link to a step of the old trace.
  location.reload();
}

setInterval(() => {
  const poll = document.createElement("script");
  poll.nonce = own.nonce;
  poll.src = `${encodeURIComponent(own.dataset.file)}?${Date.now()}`;
  poll.onload = poll.onerror = () => poll.remove();
  document.head.append(poll);
}, pollEvery);

// A step through the code takes the place of the step before it, so that Back leaves the code at once.
addEventListener("click", (event) => {
  const step = event.target.closest("a[href^='#visit-']");
  if (!step || !location.hash.startsWith("#visit-")) return;

  event.preventDefault();
  location.replace(step.href);
});

// The place is how far the page is scrolled, and which parts are open. It outlives a reload, and also a short
// page in between, such as that of a program which does not compile. Within a page, the browser keeps it.
const place = JSON.parse(sessionStorage.getItem(location.pathname)) ?? { top: null, open: {} };
const parts = [...document.querySelectorAll("details")];
const nameOf = (part) => part.firstElementChild.textContent.replace(/\d+ (of|passed)/g, "");

parts.forEach((part) => (part.open = place.open[nameOf(part)] ?? part.open));
const wasOpen = parts.map((part) => part.open);
let restoredTop = 0;

// The browser would restore a place of its own over this one. So it is switched off from the end of one page
// until shortly after the next has loaded.
const settleTime = 400; // milliseconds

addEventListener("pageshow", () => {
  const followsLink = location.hash && performance.getEntriesByType("navigation")[0].type === "navigate";
  if (place.top !== null && !followsLink) scrollTo(0, place.top);
  document.querySelector(".onward:target")?.focus({ preventScroll: true });
  restoredTop = scrollY;
  setTimeout(() => (history.scrollRestoration = "auto"), settleTime);
});

addEventListener("pagehide", () => {
  if (scrollY !== restoredTop) place.top = scrollY;
  parts.forEach((part, i) => part.open !== wasOpen[i] && (place.open[nameOf(part)] = part.open));
  sessionStorage.setItem(location.pathname, JSON.stringify(place));
  history.scrollRestoration = "manual";
});
