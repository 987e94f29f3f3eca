/** @file The table of nodes, including those that are down. */
import { h } from "../ui/dom.js";
import {
  address,
  bytes,
  duration,
  number,
  percent,
  resource,
  shortId,
  UNKNOWN,
} from "../ui/format.js";
import { badge, button, meter, nodeLink, withHint } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
import { drainNode, undrainNode } from "./actions.js";
/** @import { Poller } from "../data/poller.js" */
/** @import { Child } from "../ui/dom.js" */
/** @import { Tone } from "../ui/parts.js" */
/** @import { Column } from "../ui/table.js" */

/** @typedef {{id: string, address: string, threshold: number, member?: Api.Member, away?: Api.Away}} Row */

const OLD_REPORT_MILLIS = 15_000;
const FULL_SOON_SECONDS = 6 * 3_600;
const RISK_ELEVATED = 0.1;
const RISK_OF_EVACUATION = 0.5;

/** @type {Record<string, [string, Tone]>} */
const HEALTH = {
  ALIVE: ["Healthy", "good"],
  SUSPECT: ["Suspect", "warn"],
  LEAVING: ["Stopping", "info"],
  AILING: ["Degraded", "warn"],
  DRAINING: ["Draining", "info"],
  DRAINED: ["Drained", "neutral"],
  GONE: ["Down", "bad"],
};

/** @param {Api.Overview} cluster */
export function nodeRows({ nodes, away, threshold }) {
  /** @type {Map<string, Row>} */
  const rows = new Map();
  for (const member of nodes) {
    const { id, health } = member.status;
    rows.set(id, {
      id,
      address: address(member.status),
      threshold,
      member: health === "GONE" ? undefined : member,
    });
  }
  away.forEach((node) =>
    rows.set(node.id, { id: node.id, address: node.address, threshold, away: node }),
  );
  return [...rows.values()].sort((a, b) => a.id.localeCompare(b.id));
}

/** @param {Row} row */
function healthCell({ member, away }) {
  const health = member?.status.health ?? "GONE";
  const label = badge(...(HEALTH[health] ?? [health, "neutral"]));
  const age = member?.ageMillis ?? 0;
  if (away) return withHint(label, `for ${duration(away.awaySeconds)}`);
  return withHint(label, age > OLD_REPORT_MILLIS && `reported ${duration(age / 1_000)} ago`);
}

/** @param {Row} row */
function riskCell({ member }) {
  const risk = member?.failureRisk;
  if (risk == null) return UNKNOWN;
  return risk < RISK_ELEVATED
    ? percent(risk)
    : badge(percent(risk), risk > RISK_OF_EVACUATION ? "bad" : "warn");
}

/** @param {Api.NodeStatus} node */
function fullInCell(node) {
  const [first] = node.load.resources
    .map((each) => ({ ...each, seconds: each.growth?.fullInSeconds ?? Infinity }))
    .filter(({ seconds }) => Number.isFinite(seconds))
    .sort((a, b) => a.seconds - b.seconds);
  if (!first) return UNKNOWN;
  if (first.seconds === 0) return withHint(badge("Full", "bad"), resource(first.resource));
  const interval = [first.growth?.earliestSeconds, first.growth?.latestSeconds]
    .map((seconds) => (seconds == null ? "unknown" : duration(seconds)))
    .join(" to ");
  const tone = first.seconds < FULL_SOON_SECONDS ? "warn" : "neutral";
  return withHint(
    badge(`about ${duration(first.seconds)}`, tone),
    `${resource(first.resource)}, ${interval}`,
  );
}

/** @type {(title: string, cell: (node: Api.NodeStatus) => Child, help?: string) => Column<Row>} */
function figure(title, cell, help) {
  return {
    title,
    help,
    kind: "number",
    cell: ({ member }) => (member ? cell(member.status) : UNKNOWN),
  };
}

/** @type {(name: string) => Column<Row>} */
function utilisation(name) {
  return {
    title: resource(name),
    cell({ member, threshold }) {
      const used = member?.status.load.resources.find(
        (each) => each.resource === name,
      )?.utilisation;
      return used === undefined
        ? UNKNOWN
        : meter(used, percent(used), used > threshold ? "warn" : "info");
    },
  };
}

/** @param {Row} row */
function cpuCell(row) {
  const { member, threshold } = row;
  const whole = utilisation("cpu").cell(row);
  const loops = member?.status.load.loops ?? [];
  if (loops.length < 2) return whole;
  const meters = loops.map(({ utilisation: used, movable }, loop) => {
    const element = meter(used, percent(used), used > threshold ? "warn" : "info");
    element.title = `Loop ${loop}: ${percent(used)}, with ${percent(movable)} for its segments`;
    return element;
  });
  return h("div", {}, whole, h("div", { class: "loops" }, ...meters));
}

/** @param {Api.NodeStatus} node */
function diskIoCell(node) {
  const io = node.load.resources.find((each) => each.resource === "disk-io");
  return io?.capacity
    ? withHint(`${bytes(io.used)}/s`, `${percent(io.utilisation)} of ${bytes(io.capacity)}/s`)
    : UNKNOWN;
}

/** @type {(poller: Poller, node: Api.NodeStatus) => HTMLElement} */
function drainButton(poller, node) {
  const draining = node.health === "DRAINING" || node.health === "DRAINED";
  const [verb, action] = draining ? ["Undrain", undrainNode] : ["Drain", drainNode];
  return button(`${verb}…`, () => action(poller, node), {
    "aria-label": `${verb} ${shortId(node.id)}`,
  });
}

/** @param {Column<Row>[]} columns */
function tableOf(columns) {
  return createTable(
    [{ title: "Node", cell: (row) => withHint(nodeLink(row.id), row.address) }, ...columns],
    (row) => row.id,
    "No node is known yet.",
  );
}

/** @param {Poller} poller */
export function createHealthTable(poller) {
  return tableOf([
    { title: "Health", cell: healthCell },
    { title: "CPU", cell: cpuCell, help: "With several event loops, each is shown below" },
    utilisation("network"),
    figure("Commands/s", (node) => number(node.operationsPerSecond)),
    figure("p99 latency", (node) => `${number(node.load.p99Millis)} ms`),
    figure("Primaries", (node) => number(node.primaries), "Segments that this node leads"),
    {
      title: "Failure risk",
      kind: "number",
      cell: riskCell,
      help: "The estimated probability that the node fails within a day",
    },
    figure("Action", (node) => drainButton(poller, node)),
  ]);
}

export function createCapacityTable() {
  return tableOf([
    { title: "Zone", cell: (row) => row.member?.status.zone ?? UNKNOWN },
    ...["memory", "disk"].map(utilisation),
    figure("Full in", fullInCell, "When writes are forecast to be refused, unless copies leave"),
    figure(resource("disk-io"), diskIoCell, "Bytes read and written, over the last minute"),
    figure(
      "Copies",
      (node) => number(node.copies),
      "Segments that this node stores, as primary or backup",
    ),
    figure("Keys", (node) => number(node.keys), "In all of its copies"),
    figure("Data", (node) => bytes(node.memoryBytes)),
  ]);
}
