/** @file Query chains and related segments. */
import * as api from "../data/api.js";
import { FAST_MILLIS } from "../data/poller.js";
import { h } from "../ui/dom.js";
import { number, percent, UNKNOWN } from "../ui/format.js";
import { card, hint, meter, nodeLink, segmentLink } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
/** @import { Column } from "../ui/table.js" */

/** @type {Column<Api.Chain<unknown>>[]} */
const RATES = [
  {
    title: "Share",
    help: "How often the first is followed by the second",
    cell: (row) => meter(row.share, percent(row.share)),
  },
  {
    title: "By chance",
    kind: "number",
    help: "The share that a random order would give",
    cell: (row) => percent(row.chance),
  },
  { title: "Pairs/s", kind: "number", cell: (row) => number(row.perSecond) },
];

/** @type {Column<Api.Chain<string>>[]} */
const COMMANDS = [
  { title: "First", kind: "text", cell: (row) => h("bdi", { class: "mono" }, row.first) },
  { title: "Then", kind: "text", cell: (row) => h("bdi", { class: "mono" }, row.second) },
  ...RATES,
];

/** @param {string | undefined} id */
const primary = (id) => (id ? nodeLink(id) : UNKNOWN);

/** @type {Column<Api.SegmentChain>[]} */
const SEGMENTS = [
  { title: "First", cell: (row) => segmentLink(row.first) },
  { title: "Primary", cell: (row) => primary(row.firstPrimary) },
  { title: "Then", cell: (row) => segmentLink(row.second) },
  { title: "Primary", cell: (row) => primary(row.secondPrimary) },
  ...RATES,
];

/** @param {Api.Chain<unknown>} row */
const keyOf = (row) => JSON.stringify([row.first, row.second]);

/** @type {import("../main.js").View} */
export const chainsView = {
  path: "chains",
  title: "Query chains",
  summary: "What follows what on one connection, clearly more often than by chance.",
  render(poller) {
    const commands = createTable(COMMANDS, keyOf, "No sequence of commands stands out.");
    const segments = createTable(SEGMENTS, keyOf, "No pair of segments stands out.");
    [commands, segments].forEach((table) => table.element.classList.add("short"));
    poller.poll(api.chains, FAST_MILLIS, (data) => {
      commands.show(data.commands);
      segments.show(data.segments);
    });
    return [
      card("Commands", hint("By key pattern, over about a minute"), commands.element),
      card(
        "Related segments",
        hint("The balancer avoids separating those that share a primary"),
        segments.element,
      ),
    ];
  },
};
