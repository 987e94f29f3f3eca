/** @file Advice on the number of nodes. */
import * as api from "../data/api.js";
import { SLOW_MILLIS } from "../data/poller.js";
import { h, update } from "../ui/dom.js";
import { count, duration, number, resource } from "../ui/format.js";
import { card, stat } from "../ui/parts.js";
import { createTable } from "../ui/table.js";

/** @type {import("../ui/table.js").Column<Api.Need>[]} */
const COLUMNS = [
  { title: "When", cell: ({ seconds }) => (seconds ? `In ${duration(seconds)}` : "Now") },
  { title: "For the expected load", cell: (need) => count(need.expected, "node") },
  { title: "For the forecast's upper bound", cell: (need) => count(need.enough, "node") },
  { title: "Scarcest resource", cell: (need) => resource(need.scarcest) },
];

/** @param {Api.Scale} scale */
function advice({ nodes, wanted }) {
  if (wanted > nodes)
    return stat(
      "Advice",
      `Add ${count(wanted - nodes, "node")}`,
      "Start each with a running node as its seed",
    );
  if (wanted < nodes)
    return stat(
      "Advice",
      `${count(nodes - wanted, "node")} to spare`,
      "Drain a node before you stop it",
    );
  return stat("Advice", "No change", "The cluster has the right size");
}

/** @type {import("../main.js").View} */
export const scalingView = {
  path: "scaling",
  title: "Scaling",
  summary:
    "How many nodes the measured and the forecast load need. Starling does not add or remove nodes itself.",
  render(poller) {
    const stats = h("div", { class: "stats" });
    const table = createTable(
      COLUMNS,
      (need) => String(need.seconds),
      "No advice yet: waiting for the nodes' load reports.",
    );
    poller.poll(api.overview, SLOW_MILLIS, ({ scale }) => {
      const tiles = scale
        ? [
            advice(scale),
            stat("Nodes now", number(scale.nodes), "Available for segments"),
            stat("Nodes recommended", number(scale.wanted), "For now and the nearest forecast"),
          ]
        : [];
      update(stats, ...tiles);
      table.show(scale?.needs ?? []);
    });
    return [stats, card("Nodes needed", false, table.element)];
  },
};
