/** @file The decision log, with a filter. */
import * as api from "../data/api.js";
import { FAST_MILLIS } from "../data/poller.js";
import { h } from "../ui/dom.js";
import { shortId } from "../ui/format.js";
import { card } from "../ui/parts.js";
import { createDecisionTable } from "../widgets/decision-table.js";

/** @param {Api.Decision} decision */
function searchText({ kind, node, segment, what, reason }) {
  return `${kind} ${shortId(node)} segment ${segment} ${what} ${reason}`.toLowerCase();
}

/** @type {import("../main.js").View} */
export const decisionsView = {
  path: "decisions",
  title: "Decisions",
  summary: "What each node decided about the segments it leads, and why. Newest first.",
  render(poller) {
    const table = createDecisionTable();
    const filter = h("input", {
      type: "search",
      name: "filter",
      placeholder: "Filter",
      "aria-label": "Filter decisions",
    });
    const details = h("input", { type: "checkbox", name: "details" });
    const controls = h(
      "div",
      { class: "row" },
      h("label", { class: "check" }, details, "Show notes and scores"),
      filter,
    );
    /** @type {Api.Decision[]} */
    let decisions = [];

    function show() {
      const wanted = filter.value.trim().toLowerCase();
      table.show(
        decisions.filter((each) => searchText(each).includes(wanted)),
        details.checked,
      );
    }

    controls.addEventListener("input", show);
    poller.poll(api.decisions, FAST_MILLIS, (data) => {
      decisions = data.decisions;
      show();
    });
    return [card("Recent decisions", controls, table.element)];
  },
};
