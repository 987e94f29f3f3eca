/** @file The segment map, with search and the selected segment's details. */
import * as api from "../data/api.js";
import { FAST_MILLIS } from "../data/poller.js";
import { segmentOf } from "../data/slots.js";
import { h, update } from "../ui/dom.js";
import { number } from "../ui/format.js";
import { button, card, options } from "../ui/parts.js";
import { createTable } from "../ui/table.js";
import { createSegmentDetail } from "../widgets/segment-detail.js";
import { SegmentMap } from "../widgets/segment-map.js";

const BUSIEST_SHOWN = 6;
const GROUPS_TIMEOUT_MILLIS = 60_000;

/** @param {(by: string, text: string) => void} find */
function searchForm(find) {
  const by = h(
    "select",
    { name: "by", "aria-label": "Find by" },
    ...options({ segment: "Number", key: "Key" }),
  );
  const text = h("input", {
    name: "find",
    "aria-label": "Segment number or key",
    placeholder: "Find a segment",
    autocomplete: "off",
    required: true,
  });
  const form = h("form", { class: "row", role: "search" }, by, text, h("button", {}, "Find"));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    find(by.value, text.value);
  });
  return form;
}

/** @param {(segment: number) => void} select */
function createBusiestTable(select) {
  /** @type {import("../ui/table.js").Column<[number, number]>[]} */
  const columns = [
    {
      title: "Segment",
      cell: ([segment]) => button(String(segment), () => select(segment), { class: "link" }),
    },
    { title: "Commands/s", kind: "number", cell: ([, load]) => number(load) },
  ];
  return createTable(columns, ([segment]) => String(segment), "All segments are idle.");
}

/** @type {import("../main.js").View} */
export const segmentsView = {
  path: "segments",
  title: "Segments",
  summary:
    "Each square is a segment, a share of the keys. It appears under the node that leads it, coloured by load.",
  render(poller, query) {
    const map = new SegmentMap(poller.signal, 560, select);
    const detail = createSegmentDetail(poller);
    const busiest = createBusiestTable(select);
    const problem = h("p", { class: "notice bad", role: "alert", hidden: true });
    /** @type {{data?: Api.Segments, cluster?: Api.Overview, selected?: number}} */
    const state = {};

    function showDetail() {
      if (state.data && state.selected !== undefined)
        detail.show(state.selected, state.data, state.cluster);
    }

    /** @param {number} segment */
    function select(segment) {
      state.selected = segment;
      problem.hidden = true;
      history.replaceState(null, "", `#/segments?segment=${segment}`);
      map.select(segment);
      showDetail();
      detail.element.scrollIntoView({ block: "nearest" });
    }

    /**
     * Prefixes need the secret, so they are fetched only for a search.
     * @type {(key: string, data: Api.Segments) => Promise<void>}
     */
    async function findKey(key, data) {
      try {
        const layout = data.groups
          ? await api.layout(AbortSignal.timeout(GROUPS_TIMEOUT_MILLIS))
          : null;
        select(segmentOf(key, data, layout?.data.groups ?? []));
      } catch {
        update(problem, "The key groups could not be read.");
        problem.hidden = false;
      }
    }

    /** @type {(by: string, text: string) => void} */
    function find(by, text) {
      if (!state.data) return;
      const { count } = state.data;
      if (by === "key") {
        void findKey(text, state.data);
      } else if (/^\d+$/.test(text.trim()) && Number(text) < count) {
        select(Number(text));
      } else {
        update(problem, `Enter a segment number from 0 to ${count - 1}, or find by key.`);
        problem.hidden = false;
      }
    }

    poller.poll(api.segments, FAST_MILLIS, (data) => {
      const linked = !state.data && query.get("segment");
      state.data = data;
      map.show(data);
      busiest.show(
        [...data.load.entries()]
          .filter(([, load]) => load > 0)
          .sort((a, b) => b[1] - a[1])
          .slice(0, BUSIEST_SHOWN),
      );
      if (linked) find("segment", linked);
      showDetail();
    });
    poller.poll(api.overview, FAST_MILLIS, (cluster) => {
      state.cluster = cluster;
      map.showMoves(cluster.moves);
      showDetail();
    });

    return [
      h(
        "div",
        { class: "with-aside" },
        card("Segment map", searchForm(find), problem, map.element),
        h(
          "div",
          { class: "stack" },
          detail.element,
          card("Busiest segments", false, busiest.element),
        ),
      ),
    ];
  },
};
