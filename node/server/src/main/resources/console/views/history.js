/** @file Load history and forecast of the cluster, a node or a segment. */
import * as api from "../data/api.js";
import { SLOW_MILLIS } from "../data/poller.js";
import { h, update } from "../ui/dom.js";
import { nodeName, shortId } from "../ui/format.js";
import { card, field, options } from "../ui/parts.js";
import { createLoadChart } from "../widgets/load-chart.js";

const STEPS = { second: "Seconds", minute: "Minutes", hour: "Hours" };

/**
 * Lists the nodes. The chosen one stays listed even if it has left the cluster.
 * @type {(select: HTMLSelectElement, chosen: string, nodes: Api.Member[]) => void}
 */
function listScopes(select, chosen, nodes) {
  /** @type {Record<string, string>} */
  const labels = { cluster: "Whole cluster", segment: "One segment" };
  nodes.forEach(({ status }) => (labels[status.id] = `Node ${nodeName(status)}`));
  labels[chosen] ??= `Node ${shortId(chosen)}`;
  update(select, ...options(labels));
  if (select.value !== chosen) select.value = chosen;
}

/** @type {import("../main.js").View} */
export const historyView = {
  path: "history",
  title: "History and forecast",
  summary:
    "Measured load and what is expected next. A node's load is that of the segments it leads now.",
  render(poller, query) {
    const scope = h("select", { name: "scope" });
    const segment = h("input", {
      type: "number",
      name: "segment",
      min: 0,
      required: true,
      value: query.get("segment") ?? 0,
    });
    const segmentField = field("Segment", segment);
    const step = h("select", { name: "step" }, ...options(STEPS));
    const controls = h(
      "div",
      { class: "row" },
      field("Show", scope),
      segmentField,
      field("Resolution", step),
    );
    const title = h("span");
    const chart = createLoadChart(poller, 420);

    function follow() {
      segmentField.hidden = scope.value !== "segment";
      /** @type {Record<string, string>} */
      const chosen = { step: step.value };
      let subject = "the cluster";
      if (scope.value === "segment") {
        chosen.segment = segment.value;
        subject = `segment ${segment.value}`;
      } else if (scope.value !== "cluster") {
        chosen.node = scope.value;
        subject = `node ${shortId(scope.value)}`;
      }
      update(title, `Commands per second of ${subject}`);
      history.replaceState(null, "", `#/history?${new URLSearchParams(chosen)}`);
      chart.follow(chosen);
    }

    listScopes(scope, query.get("node") || (query.has("segment") ? "segment" : "cluster"), []);
    step.value = Object.keys(STEPS).find((each) => each === query.get("step")) ?? "second";
    controls.addEventListener("change", () => {
      segmentField.hidden = scope.value !== "segment";
      if (segmentField.hidden || segment.reportValidity()) follow();
    });
    poller.poll(api.overview, SLOW_MILLIS, (cluster) => {
      listScopes(scope, scope.value, cluster.nodes);
      segment.max = String(cluster.totals.segments - 1);
    });
    follow();
    return [controls, card(title, false, chart.element)];
  },
};
