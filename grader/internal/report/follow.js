// Reloads the page when there is a newer one. follow.go says how.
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
