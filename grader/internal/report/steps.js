// Improves stepping through the code, which also works without it.
"use strict";

// A step takes the place of the step before it, so that Back leaves the code at once.
addEventListener("click", (event) => {
  const step = event.target.closest("a[href^='#visit-']");
  if (!step || !location.hash.startsWith("#visit-")) return;

  event.preventDefault();
  location.replace(step.href);
});

// Enter follows the link that has the focus. After Back or a reload, the browser may not have given it the focus.
for (const arrival of ["pageshow", "hashchange"]) {
  addEventListener(arrival, () => document.querySelector(".onward:target")?.focus({ preventScroll: true }));
}
