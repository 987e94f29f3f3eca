/** @file A chart of measured load, its forecast with the interval, and announced events. */
import { loadHistory } from "../data/api.js";
import { SLOW_MILLIS } from "../data/poller.js";
import { onAppearanceChange, themeValue } from "../ui/canvas.js";
import { h, update } from "../ui/dom.js";
import { compact, date, number, percent, sentence, time } from "../ui/format.js";
import { empty, hint, pending } from "../ui/parts.js";
/** @import Plot from "uplot" */
/** @import { Poller } from "../data/poller.js" */

const DAY_MILLIS = 86_400_000;

/** @type {(timeline: Api.Timeline, values: unknown[]) => number[]} */
const timesOf = ({ startMillis, stepSeconds }, values) =>
  values.map((_, i) => startMillis + i * stepSeconds * 1_000);

/**
 * @param {Api.History} history
 * @returns {Plot.AlignedData} time, measured, expected, low and high
 */
function columnsOf(history) {
  const { values, forecast } = history;
  const times = timesOf(history, values);
  const none = values.map(() => null);
  return forecast
    ? uPlot.join([
        [times, values],
        [timesOf(forecast, forecast.expected), forecast.expected, forecast.low, forecast.high],
      ])
    : [times, values, none, none, none];
}

/** @type {(millis: number, stepMillis: number) => string} */
function tickLabel(millis, stepMillis) {
  if (stepMillis >= DAY_MILLIS || time(millis) === "00:00:00") return date(millis);
  return stepMillis < 60_000 ? time(millis) : time(millis).slice(0, 5);
}

/** @returns {Omit<Plot.Options, "width" | "height">} */
function appearance() {
  /** @param {string} name */
  const colour = (name) => () => themeValue(name);
  const axis = {
    stroke: colour("muted"),
    font: `12px ${themeValue("font")}`,
    ticks: { show: false },
  };
  const bound = { width: 0, points: { show: false } };
  return {
    ms: 1,
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, points: { show: false } },
    scales: { y: { range: (_plot, _min, max) => [0, Math.max(1, max * 1.1)] } },
    axes: [
      {
        ...axis,
        size: 28,
        space: 64,
        grid: { show: false },
        values: (_plot, ticks, _axis, _space, step) => ticks.map((tick) => tickLabel(tick, step)),
      },
      {
        ...axis,
        size: 48,
        space: 44,
        grid: { stroke: colour("border"), width: 1 },
        values: (_plot, ticks) => ticks.map((tick) => compact(tick)),
      },
    ],
    series: [
      {},
      {
        stroke: colour("accent"),
        fill: colour("measured-area"),
        width: 1.5,
        points: { size: 4, space: 40 },
      },
      { stroke: colour("forecast"), width: 2, dash: [6, 4], points: { show: false } },
      bound,
      { ...bound },
    ],
    bands: [{ series: [4, 3], fill: colour("forecast-area") }],
  };
}

/** @type {(plot: Plot, events: Api.History["events"]) => void} */
function shadeEvents(plot, events) {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.beginPath();
  ctx.fillStyle = themeValue("event-area");
  for (const event of events) {
    const left = Math.max(bbox.left, plot.valToPos(event.fromMillis, "x", true));
    const right = Math.min(bbox.left + bbox.width, plot.valToPos(event.toMillis, "x", true));
    if (right > left) ctx.rect(left, bbox.top, right - left, bbox.height);
  }
  ctx.fill();
  ctx.restore();
}

/** @type {(plot: Plot, index: number) => string} */
function describePoint(plot, index) {
  const [at, measured, expected, low, high] = plot.data.map((column) => column[index]);
  if (at == null) return "";
  const value =
    measured == null && expected != null
      ? `forecast ${number(expected)} (${number(low)} to ${number(high)})`
      : number(measured);
  return `${date(at)} ${time(at)} · ${value} commands/s`;
}

/** @param {Api.History} history */
function legendOf({ forecast, events }) {
  /** @type {(kind: string, text: string) => HTMLElement} */
  const key = (kind, text) => h("span", {}, h("i", { class: kind }), text);
  return [
    key("measured", "Measured"),
    ...(forecast
      ? [key("expected", "Forecast"), key("interval", `${percent(forecast.level)} interval`)]
      : []),
    events.length > 0 && key("event", "Event"),
  ];
}

/** @param {Api.History} history */
function summaryOf({ values, forecast, unit }) {
  const latest = `Load chart. Latest: ${number(values.findLast((value) => value !== null))} ${unit}.`;
  return forecast ? `${latest} Forecast peak: ${number(Math.max(...forecast.expected))}.` : latest;
}

/**
 * @param {Poller} poller
 * @param {number} height in CSS pixels
 * @param {typeof loadHistory} source
 */
export function createLoadChart(poller, height, source = loadHistory) {
  const frame = h("div", { role: "img", hidden: true });
  const readout = h("div", { class: "tooltip" });
  const footer = h("div", {}, pending());
  const element = h("div", { class: "chart" }, frame, readout, footer);
  element.style.minHeight = `${height}px`;
  /** @type {Api.History["events"]} */
  let events = [];
  /** @type {Plot | undefined} */
  let plot;
  let stop = () => {};

  /** @type {Plot.Hooks.Arrays} */
  const hooks = {
    drawClear: [(self) => shadeEvents(self, events)],
    setCursor: [(self) => (readout.textContent = describePoint(self, self.cursor.idx ?? -1))],
  };

  /** @param {Api.History} history */
  function render(history) {
    events = history.events;
    frame.hidden = !history.forecast && history.values.every((value) => value === null);
    if (frame.hidden) {
      update(footer, empty("No load has been recorded at this resolution yet."));
      return;
    }
    frame.setAttribute("aria-label", summaryOf(history));
    update(
      footer,
      h("div", { class: "legend" }, ...legendOf(history)),
      hint(sentence(history.note)),
    );
    if (plot) plot.setData(columnsOf(history));
    else
      plot = new uPlot(
        { ...appearance(), width: element.clientWidth, height, hooks },
        columnsOf(history),
        frame,
      );
  }

  /** @param {Record<string, string>} query the step, and optionally a node or a segment */
  function follow(query) {
    stop();
    frame.hidden = true;
    update(footer, pending());
    stop = poller.poll(source(query), SLOW_MILLIS, render);
  }

  onAppearanceChange(element, poller.signal, () =>
    plot?.setSize({ width: element.clientWidth, height }),
  );
  poller.signal.addEventListener("abort", () => plot?.destroy());
  return { element, follow };
}
