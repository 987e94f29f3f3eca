/** @file The table of maintenance windows. */
import { capitalized, dateTime, duration } from "../ui/format.js";
import { badge, nodeLink, withHint } from "../ui/parts.js";
import { createTable } from "../ui/table.js";

/** @type {Record<string, import("../ui/parts.js").Tone>} */
const TONES = { preparing: "info", ready: "good", blocked: "bad", down: "warn", overdue: "bad" };

/** @type {import("../ui/table.js").Column<Api.Maintenance>[]} */
const COLUMNS = [
  { title: "Node", cell: ({ node }) => nodeLink(node) },
  { title: "State", cell: ({ state }) => badge(capitalized(state), TONES[state] ?? "neutral") },
  {
    title: "Window",
    cell: ({ fromMillis, toMillis }) =>
      withHint(dateTime(fromMillis), `for ${duration((toMillis - fromMillis) / 1_000)}`),
  },
  { title: "Detail", kind: "text", cell: ({ detail }) => capitalized(detail) },
];

export function createMaintenanceTable() {
  return createTable(COLUMNS, ({ node }) => node, "No maintenance is due within a week.");
}
