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

/** @param {Api.Scale} scale */
function fullIn({ full }) {
  if (!full) return stat("Cluster full", "Not forecast", "Memory and disk of all nodes");
  const when = full.seconds ? `In ${duration(full.seconds)}` : "Now";
  return stat("Cluster full", when, `${resource(full.resource)} of all nodes`);
}

/** @type {import("../main.js").View} */
export const scalingView = {
  path: "scaling",
  title: "Scaling",
  summary:
    "How many nodes the measured and the forecast load need. Run starling autoscale to act on it.",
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
            stat("Nodes recommended", number(scale.wanted), `Reason: ${scale.explanation}`),
            stat(
              "Lead time",
              duration(scale.leadSeconds),
              `Scale-in delay: ${duration(scale.scaleInDelaySeconds)}`,
            ),
            fullIn(scale),
          ]
        : [];
      update(stats, ...tiles);
      table.show(scale?.needs ?? []);
    });
    return [stats, card("Nodes needed", false, table.element)];
  },
};
