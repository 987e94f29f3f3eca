/** @file Moves with their progress, and the switch for automatic balancing. */
import * as api from "../data/api.js";
import { FAST_MILLIS, SLOW_MILLIS } from "../data/poller.js";
import { h, update } from "../ui/dom.js";
import { bytes, capitalized, count, duration, number, UNKNOWN } from "../ui/format.js";
import {
  badge,
  button,
  card,
  hint,
  meter,
  nodeLink,
  segmentLink,
  stat,
  withHint,
} from "../ui/parts.js";
import { createTable } from "../ui/table.js";
import { pauseMoves, resumeMoves } from "../widgets/actions.js";
import { createDecisionTable } from "../widgets/decision-table.js";
import { createLateNotice, createPaceTable, paceRows } from "../widgets/pace-table.js";

const DECISIONS_SHOWN = 10;

/**
 * In the order in which a move passes through them.
 * @type {Record<string, string>}
 */
const STEPS = {
  offered: "Waiting for the target",
  loading: "Copying data",
  verifying: "Verifying the copy",
  ramping: "Shifting reads",
  sealed: "Finishing writes",
  switching: "Switching over",
};

/** @type {Record<string, string>} */
const CAUSES = { fill: "Missing copy", drain: "Drain", balance: "Balancing", manual: "Operator" };

/** @param {Api.Move} move */
function progressCell({ phase, bytesDone, bytesTotal }) {
  if (phase === "probation") return meter(1, "Done, on probation", "good");
  if (phase === "undoing") return badge("Rolling back", "warn");
  const steps = Object.keys(STEPS);
  const step = steps.indexOf(phase);
  if (step < 0) return capitalized(phase);
  const copied = phase === "loading" && bytesTotal ? Math.min(1, bytesDone / bytesTotal) : 0;
  return meter(
    (step + copied) / steps.length,
    `${STEPS[phase]} (step ${step + 1} of ${steps.length})`,
  );
}

/** @param {Api.Move} move */
function dataCell({ phase, bytesDone, bytesTotal, bytesPerSecond, secondsLeft }) {
  if (bytesTotal === 0) return UNKNOWN;
  const left = secondsLeft == null ? "" : `, ${duration(secondsLeft)} left`;
  return withHint(
    `${bytes(bytesDone)} of ${bytes(bytesTotal)}`,
    phase === "loading" && `${bytes(bytesPerSecond)}/s${left}`,
  );
}

/** @type {import("../ui/table.js").Column<Api.Move>[]} */
const COLUMNS = [
  { title: "Segment", cell: (move) => segmentLink(move.segment) },
  { title: "From", cell: (move) => nodeLink(move.from) },
  { title: "To", cell: (move) => nodeLink(move.to) },
  { title: "Cause", cell: (move) => CAUSES[move.cause] ?? capitalized(move.cause) },
  {
    title: "Progress",
    kind: "text",
    cell: (move) =>
      withHint(progressCell(move), move.lastError && `Attempt ${move.attempts}: ${move.lastError}`),
  },
  { title: "Data", kind: "number", cell: dataCell },
];

/** @param {Api.MoveTotals[]} totals */
function statsOf(totals) {
  /** @param {keyof Api.MoveTotals} name */
  const sum = (name) => totals.reduce((total, each) => total + Number(each[name]), 0);
  const paused = sum("paused");
  return [
    stat(
      "Automatic balancing",
      paused ? "Paused" : "On",
      `On ${paused || totals.length} of ${count(totals.length, "node")}`,
    ),
    stat("In progress", number(sum("underWay")), `${number(sum("onProbation"))} more on probation`),
    stat("Copies transferred", number(sum("done")), "Since the nodes started"),
    stat("Moves abandoned", number(sum("undone")), "Since the nodes started"),
  ];
}

/** @type {import("../main.js").View} */
export const movesView = {
  path: "moves",
  title: "Moves",
  summary:
    "Segments move while they serve clients. The old copy stays for a probation period, to roll back if latency gets worse.",
  render(poller) {
    const stats = h("div", { class: "stats" });
    const late = createLateNotice();
    const pace = createPaceTable();
    const controls = h("div", { class: "row" });
    const table = createTable(
      COLUMNS,
      (move) => `${move.segment} ${move.to}`,
      "Nothing is moving. To move a segment yourself, select it under Segments.",
    );
    poller.poll(api.overview, FAST_MILLIS, ({ nodes, moves }) => {
      const totals = nodes
        .filter(({ status }) => status.health !== "GONE")
        .map(({ status }) => status.load.moveTotals);
      update(stats, ...statsOf(totals));
      late.show(paceRows(nodes));
      pace.show(paceRows(nodes));
      update(
        controls,
        totals.some((each) => !each.paused) && button("Pause balancing…", () => pauseMoves(poller)),
        totals.some((each) => each.paused) &&
          button("Resume balancing…", () => resumeMoves(poller), { class: "primary" }),
      );
      table.show(
        moves.toSorted(
          (a, b) =>
            Number(a.phase === "probation") - Number(b.phase === "probation") ||
            a.segment - b.segment,
        ),
      );
    });
    const recent = createDecisionTable(DECISIONS_SHOWN);
    poller.poll(api.decisions, SLOW_MILLIS, ({ decisions }) => recent.show(decisions));
    return [
      late.element,
      stats,
      card("Pace", hint("Rates count bytes sent and received."), pace.element),
      card("Current moves", controls, table.element),
      card(
        "Latest decisions",
        hint("A move that copies no data often ends too quickly to appear above."),
        recent.element,
      ),
    ];
  },
};
