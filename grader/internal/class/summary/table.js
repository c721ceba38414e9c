// Sorts and searches the table of students. The page is complete without it.
"use strict";

// These letters have no accent to take off, but people type them so.
const plainLetters = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ð: "d", þ: "th", ı: "i", ς: "σ" };

const table = document.getElementById("entries");
const headings = Array.from(table.tHead.rows[0].cells);
const students = Array.from(table.tBodies[0].rows, readRow);
const search = document.getElementById("search");
const field = search.querySelector("input");
const collator = new Intl.Collator("en", { numeric: true });

// The view outlives a visit to another page. Equal rows keep their order, so it has the last sorting by each
// column, from oldest to newest.
const viewKey = location.pathname + "#entries";
const view = { query: "", sortings: [] };

// fold returns a text without its accents, apostrophes and capitals, however its letters are composed.
function fold(text) {
  const unaccented = text.normalize("NFKD").toLowerCase().replace(/[\p{M}'’]/gu, "");
  return Array.from(unaccented, (letter) => plainLetters[letter] ?? letter).join("");
}

// readRow reads a row once, so that a large class is sorted and searched quickly.
function readRow(row) {
  return { row, names: fold(row.dataset.names), keys: Array.from(row.cells, sortKey) };
}

function sortKey(cell) {
  return "key" in cell.dataset ? Number(cell.dataset.key) : cell.textContent;
}

function compareKeys(a, b) {
  return typeof a === "number" ? a - b : collator.compare(a, b);
}

// sortBy sorts by the column with a heading. An earlier run may have had a column that is gone.
function sortBy(sorting) {
  const { descending } = sorting;
  const column = headings.findIndex((heading) => heading.textContent === sorting.heading);
  if (column < 0) return;

  view.sortings = [...view.sortings.filter((earlier) => earlier.heading !== sorting.heading), sorting];
  for (const heading of headings) {
    heading.setAttribute("aria-sort", "none");
  }
  headings[column].setAttribute("aria-sort", descending ? "descending" : "ascending");

  const direction = descending ? -1 : 1;
  students.sort((a, b) => direction * compareKeys(a.keys[column], b.keys[column]));
  table.tBodies[0].replaceChildren(...students.map((student) => student.row));
}

// addSortButton lets a heading sort the table: upwards at first, and downwards the next time.
function addSortButton(heading) {
  const button = document.createElement("button");
  button.type = "button";
  button.textContent = heading.textContent;
  button.addEventListener("click", () => {
    sortBy({ heading: heading.textContent, descending: heading.getAttribute("aria-sort") === "ascending" });
  });
  heading.replaceChildren(button);
}

// showMatches shows the rows whose names and ids have every word of the query.
function showMatches(query) {
  view.query = query;
  const words = fold(query).split(/\s+/);
  for (const student of students) {
    student.row.hidden = !words.every((word) => student.names.includes(word));
  }

  const shown = students.filter((student) => !student.row.hidden);
  const count = shown.length + " of " + students.length;
  search.querySelector("[role=status]").textContent = query === "" ? "" : count;
}

headings.forEach(addSortButton);
field.addEventListener("input", () => showMatches(field.value));
search.hidden = false;

const earlierView = JSON.parse(sessionStorage.getItem(viewKey)) ?? view;
earlierView.sortings.forEach(sortBy);
field.value = earlierView.query;
showMatches(field.value);
addEventListener("pagehide", () => sessionStorage.setItem(viewKey, JSON.stringify(view)));
