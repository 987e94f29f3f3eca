/** @file A table that updates its rows in place. */
import { h, update } from "./dom.js";
import { empty, hint, pending } from "./parts.js";
/** @import { Child } from "./dom.js" */

const ROWS_MAX = 500;

/**
 * @template Row
 * @typedef {object} Column
 * @property {string} title
 * @property {(row: Row) => Child} cell
 * @property {"number" | "text"} [kind] numbers align right, and only text wraps
 * @property {string} [help]
 */

/**
 * @template Row
 * @param {Column<Row>[]} columns
 * @param {(row: Row) => string} keyOf identifies a row across updates
 * @param {string} emptyText
 */
export function createTable(columns, keyOf, emptyText) {
  const body = h("tbody");
  const headings = columns.map(({ title, kind, help }) =>
    h("th", { scope: "col", class: kind ?? false, title: help ?? false }, title),
  );
  const table = h("table", { hidden: true }, h("thead", {}, h("tr", {}, ...headings)), body);
  const footer = h("div", {}, pending());
  /** @type {Map<string, HTMLElement>} */
  let shown = new Map();

  /** @param {Row[]} rows */
  function show(rows) {
    /** @type {typeof shown} */
    const next = new Map();
    for (const row of rows.slice(0, ROWS_MAX)) {
      const key = keyOf(row) + (next.has(keyOf(row)) ? `\n${next.size}` : "");
      const line = shown.get(key) ?? h("tr");
      update(
        line,
        ...columns.map(({ kind, cell }) => h("td", { class: kind ?? false }, cell(row))),
      );
      next.set(key, line);
    }
    const focused = document.activeElement;
    shown.forEach((line, key) => next.has(key) || line.remove());
    [...next.values()].forEach((line, i) => {
      if (body.children[i] !== line) body.insertBefore(line, body.children[i] ?? null);
    });
    if (focused instanceof HTMLElement && body.contains(focused))
      focused.focus({ preventScroll: true });
    shown = next;
    table.hidden = rows.length === 0;
    update(
      footer,
      table.hidden && empty(emptyText),
      rows.length > ROWS_MAX && hint(`Showing ${ROWS_MAX} of ${rows.length} rows.`),
    );
  }

  return { element: h("div", { class: "table" }, table, footer), show };
}
