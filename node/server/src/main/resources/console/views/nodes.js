/** @file Each node's health, load and capacity. */
import * as api from "../data/api.js";
import { FAST_MILLIS } from "../data/poller.js";
import { update } from "../ui/dom.js";
import { percent } from "../ui/format.js";
import { card, hint } from "../ui/parts.js";
import { createCapacityTable, createHealthTable, nodeRows } from "../widgets/node-table.js";

/** @type {import("../main.js").View} */
export const nodesView = {
  path: "nodes",
  title: "Nodes",
  summary: "Every node serves clients and stores segments. Drain a node before you remove it.",
  render(poller) {
    const health = createHealthTable(poller);
    const capacity = createCapacityTable();
    const threshold = hint("");
    poller.poll(api.overview, FAST_MILLIS, (cluster) => {
      const rows = nodeRows(cluster);
      health.show(rows);
      capacity.show(rows);
      update(threshold, `A node sheds load above ${percent(cluster.threshold)} of its capacity.`);
    });
    return [
      card(
        "Health and load",
        hint("Failure risk is the estimated probability of failing within a day."),
        health.element,
      ),
      card("Capacity", threshold, capacity.element),
    ];
  },
};
