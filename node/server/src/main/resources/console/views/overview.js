/** @file The start page. */
import * as api from "../data/api.js";
import { FAST_MILLIS, SLOW_MILLIS } from "../data/poller.js";
import { h, update } from "../ui/dom.js";
import { number, shortId } from "../ui/format.js";
import { badge, card, hint, link, pending, stat } from "../ui/parts.js";
import { createDecisionTable } from "../widgets/decision-table.js";
import { createLoadChart } from "../widgets/load-chart.js";
import { createHealthTable, nodeRows } from "../widgets/node-table.js";
import { createLateNotice, paceRows } from "../widgets/pace-table.js";
import { SegmentMap } from "../widgets/segment-map.js";

const DECISIONS_SHOWN = 4;

/** @param {Api.Overview["totals"]} totals */
function replication({ withoutPrimary, underReplicated }) {
  if (withoutPrimary) return badge(`${number(withoutPrimary)} unavailable`, "bad");
  return underReplicated
    ? badge(`${number(underReplicated)} under-replicated`, "warn")
    : "Fully replicated";
}

/** @param {Api.Overview} cluster */
function statsOf(cluster) {
  const rows = nodeRows(cluster);
  const up = rows.flatMap(({ member }) => (member ? [member.status] : []));
  /** @param {(node: Api.NodeStatus) => number} figure */
  const sum = (figure) => up.reduce((total, node) => total + figure(node), 0);
  const healthy = up.filter((node) => node.health === "ALIVE").length;
  const down = rows.length - up.length;
  const paused = up.some((node) => node.load.moveTotals.paused);
  const p99 = Math.max(0, ...up.map((node) => node.load.p99Millis));
  return [
    stat(
      "Healthy nodes",
      `${healthy} of ${rows.length}`,
      down ? badge(`${down} down`, "bad") : "None down",
    ),
    stat(
      "Available segments",
      `${number(cluster.totals.open)} of ${number(cluster.totals.segments)}`,
      replication(cluster.totals),
    ),
    stat(
      "Commands per second",
      number(sum((node) => node.operationsPerSecond)),
      `Highest p99 latency: ${number(p99)} ms`,
    ),
    stat(
      "Moves in progress",
      number(sum((node) => node.load.moveTotals.underWay)),
      paused ? badge("Balancing is paused", "warn") : "Automatic balancing is on",
    ),
  ];
}

/**
 * One warning for each reason why overloaded nodes start no move.
 * @param {Api.Overview} cluster
 */
function stallsOf({ nodes }) {
  const reasons = new Set(nodes.flatMap(({ stall }) => (stall ? [stall] : [])));
  return [...reasons].map((reason) => {
    const ids = nodes.filter(({ stall }) => stall === reason).map((row) => shortId(row.status.id));
    const subject =
      ids.length === 1
        ? `Node ${ids.join()} is overloaded and starts`
        : `Nodes ${ids.join(", ")} are overloaded and start`;
    return h("div", {}, `${subject} no move: ${reason}.`);
  });
}

/** @param {Api.Overview} cluster */
function zonesOf({ zones }) {
  const survives = zones.every((zone) => zone.segmentsClosed === 0 && zone.cpuWithout <= 1);
  return [
    ...(survives ? ["The data and the present load would survive the loss of any one zone."] : []),
    ...zones.flatMap((zone) => zone.warnings),
  ].join(" ");
}

/** @type {import("../main.js").View} */
export const overviewView = {
  path: "overview",
  title: "Overview",
  summary:
    "Keys are grouped into segments, which move between nodes to follow the measured and the forecast load.",
  render(poller) {
    const readiness = h("p", { class: "notice warn", hidden: true });
    const stalls = h("div", { class: "notice warn", hidden: true });
    const zones = h("p", { hidden: true });
    const stats = h("div", { class: "stats" }, pending());
    const late = createLateNotice();
    const chart = createLoadChart(poller, 256);
    const map = new SegmentMap(
      poller.signal,
      110,
      (segment) => (location.hash = `/segments?segment=${segment}`),
    );
    const nodes = createHealthTable(poller);
    const decisions = createDecisionTable(DECISIONS_SHOWN);
    const identity = hint("");

    poller.poll(api.overview, FAST_MILLIS, (cluster) => {
      readiness.hidden = cluster.ready;
      update(readiness, `This node is not ready: ${cluster.obstacles.join("; ")}.`);
      const warnings = stallsOf(cluster);
      stalls.hidden = warnings.length === 0;
      update(stalls, ...warnings);
      zones.hidden = cluster.zones.length === 0;
      const warns = cluster.zones.some((zone) => zone.warnings.length > 0);
      zones.className = warns ? "notice warn" : "muted";
      update(zones, zonesOf(cluster));
      update(stats, ...statsOf(cluster));
      update(
        identity,
        `Cluster ${shortId(cluster.clusterId)}, as seen by node ${shortId(cluster.nodeId)} · Starling ${cluster.version}`,
      );
      late.show(paceRows(cluster.nodes));
      nodes.show(nodeRows(cluster));
      map.showMoves(cluster.moves);
    });
    poller.poll(api.segments, SLOW_MILLIS, (data) => map.show(data));
    poller.poll(api.decisions, SLOW_MILLIS, (data) => decisions.show(data.decisions));
    chart.follow({ step: "second" });

    return [
      readiness,
      stalls,
      zones,
      late.element,
      stats,
      h(
        "div",
        { class: "halves" },
        card("Commands per second", link("history", "History and forecast"), chart.element),
        card("Segments by primary node", link("segments", "Full map"), map.element),
      ),
      card("Nodes", link("nodes", "Node details"), nodes.element),
      card("Latest decisions", link("decisions", "All decisions"), decisions.element),
      identity,
    ];
  },
};
