/** @file The table of the controllers' decisions and their reasons. */
import { h } from "../ui/dom.js";
import { capitalized, date, time, UNKNOWN } from "../ui/format.js";
import { badge, hint, nodeLink, segmentLink, withHint } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
/** @import { Tone } from "../ui/parts.js" */
/** @import { Column } from "../ui/table.js" */

/** @type {Record<string, Tone>} */
const TONES = {
  forecast: "info",
  load: "warn",
  repair: "warn",
  evacuation: "bad",
  rollback: "bad",
};

/** @type {Column<Api.Decision>[]} */
const COLUMNS = [
  { title: "Time", cell: ({ atMillis }) => withHint(time(atMillis), date(atMillis)) },
  { title: "Cause", cell: ({ kind }) => badge(capitalized(kind), TONES[kind] ?? "neutral") },
  { title: "Node", cell: ({ node }) => nodeLink(node) },
  { title: "Segment", cell: ({ segment }) => (segment < 0 ? UNKNOWN : segmentLink(segment)) },
  {
    title: "Reason and decision",
    kind: "text",
    cell: ({ what, reason, terms }) =>
      h(
        "div",
        {},
        reason || capitalized(what),
        reason && hint(capitalized(what)),
        terms && h("small", { class: "terms mono muted" }, terms),
      ),
  },
];

/** @param {string} emptyText */
export function createDecisionTable(emptyText) {
  return createTable(
    COLUMNS,
    (row) => `${row.atMillis} ${row.node} ${row.segment} ${row.what}`,
    emptyText,
  );
}
