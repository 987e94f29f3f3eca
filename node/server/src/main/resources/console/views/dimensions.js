/** @file Load by the values of each key dimension. */
import * as api from "../data/api.js";
import { SLOW_MILLIS } from "../data/poller.js";
import { h, update } from "../ui/dom.js";
import { capitalized, dateTime, number, percent, UNKNOWN } from "../ui/format.js";
import { badge, button, card, empty, field, hint, meter, options, withHint } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
import { addEvent } from "../widgets/actions.js";
import { createLoadChart } from "../widgets/load-chart.js";

const STEPS = { second: "Seconds", minute: "Minutes", hour: "Hours" };

/** @type {import("../ui/table.js").Column<Api.DimensionValue>[]} */
const COLUMNS = [
  { title: "Value", kind: "text", cell: (row) => h("bdi", { class: "mono" }, row.value) },
  { title: "Share", cell: (row) => meter(row.share, percent(row.share)) },
  { title: "Reads/s", kind: "number", cell: (row) => number(row.readsPerSecond) },
  { title: "Writes/s", kind: "number", cell: (row) => number(row.writesPerSecond) },
  {
    title: "Trend",
    help: "Compared with the 15 minutes before",
    cell: ({ trend }) =>
      badge(capitalized(trend), trend === "rising" || trend === "falling" ? "warn" : "neutral"),
  },
  {
    title: "In 15 minutes",
    kind: "number",
    help: "Forecast commands per second, with the 90% interval",
    cell: ({ forecast }) =>
      forecast
        ? withHint(number(forecast.expected), `${number(forecast.low)} to ${number(forecast.high)}`)
        : UNKNOWN,
  },
  {
    title: "Last anomaly",
    cell: ({ anomalies: [last] }) =>
      last
        ? withHint(
            badge(`${number(last.usualPerSecond)} to ${number(last.perSecond)}/s`, "warn"),
            dateTime(last.atMillis),
          )
        : UNKNOWN,
  },
];

/** @param {import("../data/poller.js").Poller} poller */
function createValueChart(poller) {
  const chart = createLoadChart(poller, 240, api.dimensionHistory);
  const title = h("bdi");
  const step = h("select", { name: "step" }, ...options(STEPS));
  const element = card(title, field("Resolution", step), chart.element);
  element.hidden = true;
  let chosen = "";

  /** @param {string} dimension a name and a value, such as tenant=42 */
  function show(dimension) {
    chosen = dimension;
    element.hidden = false;
    update(title, `Commands per second of ${dimension}`);
    chart.follow({ dimension, step: step.value });
    element.scrollIntoView({ block: "nearest" });
  }

  step.addEventListener("change", () => show(chosen));
  return { element, show };
}

/** @type {import("../main.js").View} */
export const dimensionsView = {
  path: "dimensions",
  title: "Key dimensions",
  summary: "Load by tenant, product or any other part of the keys, estimated from a sample.",
  render(poller) {
    const chart = createValueChart(poller);
    const names = h("select", { name: "name" });
    const chooser = field("Dimension", names);
    const note = h("div");
    /** @param {Api.DimensionValue} row */
    function actions(row) {
      const value = `${names.value}=${row.value}`;
      return h(
        "div",
        {},
        button("Chart", () => chart.show(value), { "aria-label": `Chart of ${value}` }),
        " ",
        button("Add event…", () => addEvent(poller, value), {
          "aria-label": `Add an event for ${value}`,
        }),
      );
    }
    const table = createTable(
      [...COLUMNS, { title: "Actions", kind: "number", cell: actions }],
      (row) => `${names.value}=${row.value}`,
      "No value is used often enough to stand out.",
    );

    /** @param {Api.Dimensions} data */
    function show(data) {
      const { dimensions, patterns, complete } = data;
      const chosen = dimensions.find(({ name }) => name === names.value) ?? dimensions[0];
      chooser.hidden = table.element.hidden = !chosen;
      if (!chosen) {
        update(note, empty("Start the nodes with --key-patterns, such as tenant:<tenant>:*"));
        return;
      }
      update(names, ...dimensions.map(({ name }) => h("option", { value: name }, name)));
      if (names.value !== chosen.name) names.value = chosen.name;
      names.onchange = () => show(data);
      table.show(chosen.values);
      update(
        note,
        hint(`${number(chosen.perSecond)} commands/s in total. Patterns: ${patterns.join(", ")}`),
        !complete && hint("The latest counts are incomplete, so rates may be too low."),
      );
      const [top] = chosen.values;
      if (top && chart.element.hidden) chart.show(`${chosen.name}=${top.value}`);
    }

    poller.poll(api.dimensions, SLOW_MILLIS, show);
    return [chart.element, card("Top values", chooser, table.element, note)];
  },
};
