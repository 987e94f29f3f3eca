/** @file Key groups, splits and merges. */
import * as api from "../data/api.js";
import { FAST_MILLIS } from "../data/poller.js";
import { h } from "../ui/dom.js";
import { capitalized, dateTime, percent } from "../ui/format.js";
import { badge, card, hint, meter, segmentLink, withHint } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
/** @import { Column } from "../ui/table.js" */

/** @type {Column<{reason: string}>} */
const REASON = { title: "Reason", kind: "text", cell: (row) => row.reason };

/** @type {Column<{what: string}>} */
const CHANGE = { title: "Change", kind: "text", cell: (row) => capitalized(row.what) };

/** @type {Column<Api.KeyGroup>[]} */
const GROUPS = [
  { title: "Prefix", kind: "text", cell: (group) => h("bdi", { class: "mono" }, group.prefix) },
  { title: "Segment", cell: (group) => segmentLink(group.home) },
  {
    title: "State",
    cell: ({ state }) => badge(capitalized(state), state === "formed" ? "good" : "info"),
  },
  REASON,
];

/** @type {Column<Api.Layout["tasks"][number]>[]} */
const TASKS = [
  CHANGE,
  {
    title: "Progress",
    kind: "text",
    cell: ({ progress, obstacle }) =>
      withHint(meter(progress, percent(progress)), obstacle && `Waiting: ${obstacle}`),
  },
  REASON,
];

/** @type {Column<Api.Layout["overLimit"][number]>[]} */
const OVER_LIMIT = [{ title: "Segment", cell: (row) => segmentLink(row.segment) }, REASON];

/** @type {Column<Api.Layout["events"][number]>[]} */
const EVENTS = [{ title: "Time", cell: (event) => dateTime(event.atMillis) }, CHANGE, REASON];

/** @type {import("../main.js").View} */
export const layoutView = {
  path: "layout",
  title: "Groups and splits",
  summary:
    "Keys that are used together share a segment. A segment that is too hot or large is split.",
  render(poller) {
    const groups = createTable(GROUPS, (group) => group.prefix, "There are no key groups.");
    const tasks = createTable(TASKS, (task) => task.what, "No keys are changing their segment.");
    const over = createTable(OVER_LIMIT, (row) => `${row.segment}`, "No segment is over a limit.");
    const events = createTable(
      EVENTS,
      (event) => `${event.atMillis} ${event.what}`,
      "The layout has not changed yet.",
    );
    poller.poll(api.layout, FAST_MILLIS, (data) => {
      groups.show(data.groups);
      tasks.show(data.tasks);
      over.show(data.overLimit);
      events.show(data.events);
    });
    return [
      card("Key groups", hint("Add or remove one with starling layout."), groups.element),
      card("In progress", hint("Keys move a few slots at a time."), tasks.element),
      card("Over a limit", hint("The limits are split-load and split-size."), over.element),
      card("Latest changes", hint("Older ones are under Decisions."), events.element),
    ];
  },
};
