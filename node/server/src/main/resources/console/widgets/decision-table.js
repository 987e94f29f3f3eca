/** @file The table of the controllers' decisions and their reasons. */
import { h } from "../ui/dom.js";
import { capitalized, date, time, UNKNOWN } from "../ui/format.js";
import { badge, hint, nodeLink, segmentLink, withHint } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
/** @import { Tone } from "../ui/parts.js" */
/** @import { Column } from "../ui/table.js" */

/** @typedef {Api.Decision & {segments: number[]}} Row */

/** @type {Record<string, Tone>} */
const TONES = {
  forecast: "info",
  load: "warn",
  repair: "warn",
  evacuation: "bad",
  rollback: "bad",
};

/** @type {Column<Row>[]} */
const COLUMNS = [
  { title: "Time", cell: ({ atMillis }) => withHint(time(atMillis), date(atMillis)) },
  { title: "Cause", cell: ({ kind }) => badge(capitalized(kind), TONES[kind] ?? "neutral") },
  { title: "Node", cell: ({ node }) => nodeLink(node) },
  {
    title: "Segments",
    cell: ({ segments }) =>
      segments.length
        ? h(
            "div",
            { class: "row segment-list" },
            ...segments.toSorted((a, b) => a - b).map(segmentLink),
          )
        : UNKNOWN,
  },
  {
    title: "Reason and decision",
    kind: "text",
    cell: ({ what, reason, terms }) =>
      h(
        "div",
        {},
        reason || capitalized(what),
        reason && hint(capitalized(what)),
        terms && h("small", { class: "mono muted" }, terms),
      ),
  },
];

/** @param {Api.Decision} decision */
const keyOf = ({ atMillis, node, what, reason, terms }) =>
  [atMillis, node, what, reason, terms].join("\n");

/**
 * Merges decisions that differ only in their segment.
 * @param {Api.Decision[]} decisions
 * @returns {Row[]}
 */
function merged(decisions) {
  return [...Map.groupBy(decisions, keyOf).values()].map((group) => ({
    ...group[0],
    segments: group.map((each) => each.segment).filter((segment) => segment >= 0),
  }));
}

/** @param {number} [rowsMax] */
export function createDecisionTable(rowsMax) {
  const table = createTable(COLUMNS, keyOf, "No decisions to show.");

  /**
   * @param {Api.Decision[]} decisions
   * @param {boolean} [detailed] whether to include notes and scores
   */
  function show(decisions, detailed) {
    const shown = detailed
      ? decisions
      : decisions.filter((each) => each.reason).map((each) => ({ ...each, terms: "" }));
    table.show(merged(shown).slice(0, rowsMax));
  }

  return { element: table.element, show };
}
