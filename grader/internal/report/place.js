// Keeps the reader's place: how far the page is scrolled, and which parts are open. The place outlives a reload
// and a visit to another page, and also a short page in between, such as that of a program which does not
// compile. Within a page, the browser keeps it.
"use strict";

const place = JSON.parse(sessionStorage.getItem(location.pathname)) ?? { top: null, open: {} };
const parts = [...document.querySelectorAll("details")];

// A part is known by its heading, without the counts that change, and by how many before it have the same one.
const partTitles = parts.map((part) => part.firstElementChild.textContent.replace(/\d+ (of|passed)/g, ""));
const partNames = partTitles.map((title, i) => title + partTitles.slice(0, i).filter((t) => t === title).length);

parts.forEach((part, i) => (part.open = place.open[partNames[i]] ?? part.open));
let wasOpen = parts.map((part) => part.open);
let restoredTop = 0;

// The browser would restore a place of its own over this one. So it is switched off from the end of one page
// until shortly after the next has loaded.
const settleTime = 400; // milliseconds

addEventListener("pageshow", (event) => {
  const isNewVisit = !event.persisted && performance.getEntriesByType("navigation")[0].type === "navigate";
  if (place.top === null || (isNewVisit && location.hash)) {
    place.top = scrollY;
  } else {
    scrollTo(0, place.top);
  }

  wasOpen = parts.map((part) => part.open);
  restoredTop = scrollY;
  setTimeout(() => (history.scrollRestoration = "auto"), settleTime);
});

addEventListener("pagehide", () => {
  if (scrollY !== restoredTop) place.top = scrollY;
  parts.forEach((part, i) => part.open !== wasOpen[i] && (place.open[partNames[i]] = part.open));
  sessionStorage.setItem(location.pathname, JSON.stringify(place));
  history.scrollRestoration = "manual";
});
