/** @file Announced events. */
import * as api from "../data/api.js";
import { FAST_MILLIS, SLOW_MILLIS } from "../data/poller.js";
import { slotRange, SLOTS } from "../data/slots.js";
import { h } from "../ui/dom.js";
import { dateTime, duration, number, shortId } from "../ui/format.js";
import { badge, button, card, withHint } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
import { addEvent, removeEvent, scheduleMaintenance } from "../widgets/actions.js";
import { REPEATS } from "../widgets/event-form.js";
import { createMaintenanceTable } from "../widgets/maintenance.js";

/** @param {Api.PlannedEvent} event */
function statusCell({ fromMillis, toMillis, repeat }) {
  const now = Date.now();
  if (now < fromMillis) return badge(`In ${duration((fromMillis - now) / 1_000)}`, "info");
  if (now < toMillis) return badge("Active", "warn");
  return badge(repeat === "none" ? "Ended" : "Recurring", "neutral");
}

/** @type {import("../ui/table.js").Column<Api.PlannedEvent>[]} */
const COLUMNS = [
  { title: "Name", kind: "text", cell: (event) => h("bdi", {}, event.name) },
  { title: "Status", cell: statusCell },
  {
    title: "Starts",
    cell: ({ fromMillis, toMillis }) =>
      withHint(dateTime(fromMillis), `for ${duration((toMillis - fromMillis) / 1_000)}`),
  },
  { title: "Repeats", cell: ({ repeat }) => REPEATS[repeat] ?? repeat },
  {
    title: "Load factor",
    cell: ({ node, factor, seen }) =>
      node
        ? ""
        : withHint(factor ? `${factor}×` : "Learned", seen > 0 && `${number(seen)}× last time`),
  },
  {
    title: "Added load",
    cell: ({ reads, writes }) =>
      [reads && `${number(reads)} reads/s`, writes && `${number(writes)} writes/s`]
        .filter(Boolean)
        .join(", "),
  },
  {
    title: "Applies to",
    kind: "text",
    cell: ({ node, dimension, firstSlot, lastSlot }) =>
      (node ? `Node ${shortId(node)}` : dimension) ??
      (lastSlot - firstSlot === SLOTS - 1 ? "All keys" : `Slots ${slotRange(firstSlot, lastSlot)}`),
  },
];

/** @type {import("../main.js").View} */
export const eventsView = {
  path: "events",
  title: "Events",
  summary:
    "History cannot predict a sale or a launch. Announce it, and segments can move before the load arrives.",
  render(poller) {
    /** @param {Api.PlannedEvent} event */
    const removeButton = ({ name }) =>
      button("Remove…", () => removeEvent(poller, name), { "aria-label": `Remove ${name}` });
    const table = createTable(
      [...COLUMNS, { title: "Action", kind: "number", cell: removeButton }],
      (event) => `${event.fromMillis} ${event.name} ${event.node ?? event.dimension}`,
      "No events are announced.",
    );
    poller.poll(api.events, SLOW_MILLIS, table.show);
    const maintenance = createMaintenanceTable();
    /** @type {Api.NodeStatus[]} */
    let nodes = [];
    poller.poll(api.overview, FAST_MILLIS, (cluster) => {
      nodes = cluster.nodes.map((member) => member.status);
      maintenance.show(cluster.maintenance);
    });
    return [
      card(
        "Announced events",
        button("Add event…", () => addEvent(poller), { class: "primary" }),
        table.element,
      ),
      card(
        "Maintenance",
        button("Schedule maintenance…", () => scheduleMaintenance(poller, nodes)),
        maintenance.element,
      ),
    ];
  },
};
