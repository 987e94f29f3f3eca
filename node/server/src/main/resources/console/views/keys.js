/** @file Hot and trending keys. */
import * as api from "../data/api.js";
import { FAST_MILLIS } from "../data/poller.js";
import { h } from "../ui/dom.js";
import { number, percent } from "../ui/format.js";
import { card, hint, meter, segmentLink } from "../ui/parts.js";
import { createTable } from "../ui/table.js";

/** @type {import("../ui/table.js").Column<Api.HotKey>[]} */
const COLUMNS = [
  { title: "Key", kind: "text", cell: (row) => h("bdi", { class: "mono" }, row.key) },
  { title: "Segment", cell: (row) => segmentLink(row.segment) },
  { title: "Share of segment", cell: (row) => meter(row.share, percent(row.share)) },
  { title: "Reads/s", kind: "number", cell: (row) => number(row.readsPerSecond) },
  { title: "Writes/s", kind: "number", cell: (row) => number(row.writesPerSecond) },
  {
    title: "Usual/s",
    kind: "number",
    help: "Reads and writes over the last five minutes",
    cell: (row) => number(row.usualPerSecond),
  },
];

/** @type {import("../main.js").View} */
export const keysView = {
  path: "keys",
  title: "Hot keys",
  summary: "The keys that clients use most, estimated from a sample of the commands.",
  render(poller) {
    const hot = createTable(COLUMNS, (row) => row.key, "No key is used often enough to stand out.");
    const trending = createTable(COLUMNS, (row) => row.key, "No key is used much more than usual.");
    [hot, trending].forEach((table) => table.element.classList.add("short"));
    poller.poll(api.hotKeys, FAST_MILLIS, (data) => {
      hot.show(data.hot);
      trending.show(data.trending);
    });
    return [
      card("Hottest", hint("The most commands right now"), hot.element),
      card("Trending", hint("Well above their rate of the last five minutes"), trending.element),
    ];
  },
};
