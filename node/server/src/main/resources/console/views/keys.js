/** @file Hot and trending keys, and what is expensive. */
import * as api from "../data/api.js";
import { FAST_MILLIS } from "../data/poller.js";
import { h } from "../ui/dom.js";
import { number, percent } from "../ui/format.js";
import { card, hint, meter, segmentLink } from "../ui/parts.js";
import { createTable } from "../ui/table.js";

const EXPENSE_HINT = "The time of long calls, over about a minute";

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

/**
 * @param {string} title
 * @param {string} kind
 */
function expenseTable(title, kind) {
  /** @type {import("../ui/table.js").Column<Api.Expense>[]} */
  const columns = [
    { title, kind: "text", cell: (row) => h("bdi", { class: "mono" }, row.name) },
    { title: "CPU ms/s", kind: "number", cell: (row) => row.millisPerSecond.toFixed(2) },
  ];
  return createTable(columns, (row) => row.name, `No ${kind} has taken much time.`);
}

/** @type {import("../main.js").View} */
export const keysView = {
  path: "keys",
  title: "Hot keys",
  summary: "The keys that clients use most, and what takes the most CPU time.",
  render(poller) {
    const hot = createTable(COLUMNS, (row) => row.key, "No key is used often enough to stand out.");
    const trending = createTable(COLUMNS, (row) => row.key, "No key is used much more than usual.");
    const commands = expenseTable("Command", "command");
    const keys = expenseTable("Key", "key");
    const clients = expenseTable("Host and name", "client");
    for (const table of [hot, trending, commands, keys, clients]) {
      table.element.classList.add("short");
    }
    poller.poll(api.hotKeys, FAST_MILLIS, (data) => {
      hot.show(data.hot);
      trending.show(data.trending);
      commands.show(data.expensive.commands);
      keys.show(data.expensive.keys);
      clients.show(data.expensive.clients);
    });
    return [
      card("Hottest", hint("The most commands right now"), hot.element),
      card("Trending", hint("Well above their rate of the last five minutes"), trending.element),
      card("Expensive commands", hint(EXPENSE_HINT), commands.element),
      card("Expensive keys", hint(EXPENSE_HINT), keys.element),
      card("Expensive clients", hint(EXPENSE_HINT), clients.element),
    ];
  },
};
