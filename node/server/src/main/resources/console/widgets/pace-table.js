/** @file The copy rate of each node, and the warning about moves that will end too late. */
import { h, update } from "../ui/dom.js";
import { bytes, capitalized, duration, shortId, UNKNOWN } from "../ui/format.js";
import { badge, nodeLink } from "../ui/parts.js";
import { createTable } from "../ui/table.js";

/** @typedef {Api.MovePace & { id: string }} Row */

/** The time left that a node reports for moves without progress. */
const STALLED_SECONDS = 365 * 86_400;

/** @type {Record<string, string>} */
const LIMITS = {
  transfer: "The other end or the transfer",
  ceiling: "move-bandwidth",
  floor: "move-bandwidth-min",
  cpu: "Client load",
  delay: "Delay caused by copying",
  deadline: "A deadline",
  lease: "Risk to leases",
};

/** @type {Record<string, string>} */
const DEADLINES = {
  peak: "Load peak",
  full: "Full memory or disk",
  maintenance: "Maintenance",
  repair: "Repair goal",
};

/** @param {Api.Overview["nodes"]} nodes */
export const paceRows = (nodes) =>
  nodes.flatMap(({ status }) => {
    const { pace } = status.load.moveTotals;
    return pace && status.health !== "GONE" ? [{ ...pace, id: status.id }] : [];
  });

/** @param {Row} row */
function deadlineText({ deadline, deadlineSeconds }) {
  if (!deadline) return UNKNOWN;
  const name = DEADLINES[deadline] ?? capitalized(deadline);
  return deadlineSeconds ? `${name} in ${duration(deadlineSeconds)}` : `${name}, overdue`;
}

/** @param {Row} row */
function endCell({ secondsLeft, late }) {
  if (secondsLeft == null) return UNKNOWN;
  const text = secondsLeft >= STALLED_SECONDS ? "Stalled" : `In ${duration(secondsLeft)}`;
  return late ? badge(`${text}: too late`, "warn") : text;
}

/** @type {import("../ui/table.js").Column<Row>[]} */
const COLUMNS = [
  { title: "Node", cell: (row) => nodeLink(row.id) },
  { title: "Copy rate", kind: "number", cell: (row) => `${bytes(row.bytesPerSecond)}/s` },
  { title: "Set by", cell: (row) => LIMITS[row.limit] ?? capitalized(row.limit) },
  { title: "To send", kind: "number", cell: (row) => bytes(row.remainingBytes) },
  { title: "Expected end", cell: endCell },
  { title: "Deadline", cell: deadlineText },
];

export const createPaceTable = () =>
  createTable(COLUMNS, (row) => row.id, "No data is being copied.");

export function createLateNotice() {
  const element = h("p", { class: "notice warn", hidden: true });
  /** @param {Row[]} rows */
  function show(rows) {
    const late = rows.filter((row) => row.late);
    const reasons = late.map((row) => `${shortId(row.id)} (${deadlineText(row).toLowerCase()})`);
    element.hidden = late.length === 0;
    update(element, `Moves will end too late on ${reasons.join(", ")}.`);
  }
  return { element, show };
}
