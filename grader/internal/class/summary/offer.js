// Fills the amount and the reason into the rows that the page offers for adjustments.csv, and copies the rows.
"use strict";

// asCell writes a text as a cell of a CSV file. It follows text.EscapeFormula and gradebook.Layout.
function asCell(text) {
  const cell = text.trim().replace(/(^|;)([ "]*[=+@\t-])/g, "$1'$2");
  return /[,;:\t"]/.test(cell) ? '"' + cell.replaceAll('"', '""') + '"' : cell;
}

// whyRefused says why Muster would refuse the amount in an input, or returns "". action is "add" or
// "deduct", and maximum limits the points.
function whyRefused(amount, action, maximum) {
  if (!amount.checkValidity()) {
    return "First type an amount without a sign, such as 2.5 or 20%.";
  }

  const number = parseFloat(amount.value.replace(",", "."));
  const isPercent = amount.value.includes("%");
  if (isPercent && action === "deduct" && number > 100) {
    return "That is more than the whole score. Deduct at most 100%.";
  }
  if (!isPercent && number > maximum) {
    return `That is more than the maximum of ${maximum} points. Type the amount on that scale.`;
  }
  return "";
}

function setUpOffer(offer) {
  const rows = offer.querySelector("pre");
  const status = offer.querySelector("[role=status]");
  const amount = offer.querySelector("[name=amount]");

  for (const input of offer.querySelectorAll("input")) {
    const blanks = rows.querySelectorAll("[data-blank=" + input.name + "]");
    const unfilled = blanks[0].textContent;
    const fill = () => {
      blanks.forEach((blank) => (blank.textContent = asCell(input.value) || unfilled));
      status.textContent = "";
    };
    input.addEventListener("input", fill);
    addEventListener("pageshow", fill); // After Back, the browser has restored what was typed.
  }

  offer.querySelector("button").addEventListener("click", async () => {
    status.textContent = whyRefused(amount, offer.dataset.action, Number(offer.dataset.maximum));
    if (status.textContent) {
      amount.focus();
      return;
    }

    try {
      await navigator.clipboard.writeText(rows.textContent);
      status.textContent = "Copied.";
    } catch {
      getSelection().selectAllChildren(rows);
      status.textContent = "The browser does not allow that. Copy the selected rows yourself.";
    }
  });
  offer.querySelector(".blanks").hidden = false;
}

document.querySelectorAll(".offer").forEach(setUpOffer);
