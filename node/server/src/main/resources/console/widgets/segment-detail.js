/** @file The card that describes the selected segment and offers to move it. */
import { rangesOf, slotRange } from "../data/slots.js";
import { h, update } from "../ui/dom.js";
import { bytes, number, shortId } from "../ui/format.js";
import { badge, button, card, empty, hint, link, nodeLink } from "../ui/parts.js";
import { moveSegment } from "./actions.js";
/** @import { Poller } from "../data/poller.js" */

/** @type {(segment: number, data: Api.Segments, moves: Api.Move[]) => HTMLElement[]} */
function factsOf(segment, data, moves) {
  const slots = rangesOf(data).filter((range) => range.segment === segment);
  const primary = data.primary[segment];
  const backups = data.members[segment]
    .filter((member) => member !== primary)
    .map((member) => nodeLink(data.nodes[member]));
  const move = moves.find((each) => each.segment === segment && each.phase !== "probation");
  const serving = move
    ? badge(`Moving to ${shortId(move.to)}`, "info")
    : badge("Available", "good");
  return Object.entries({
    State: data.closed.includes(segment) ? badge("Unavailable", "bad") : serving,
    Load: `${number(data.load[segment])} commands/s`,
    Size: bytes(data.bytes[segment]),
    "Hash slots": slots.map(({ first, end }) => slotRange(first, end - 1)).join(", ") || "None",
    Primary: primary < 0 ? "Unknown" : nodeLink(data.nodes[primary]),
    Backups: backups.length ? h("span", { class: "row" }, ...backups) : "None",
  }).flatMap(([name, value]) => [h("dt", {}, name), h("dd", {}, value)]);
}

/** @param {Poller} poller */
export function createSegmentDetail(poller) {
  const title = h("span", {}, "Segment");
  const facts = h("dl");
  const actions = h(
    "div",
    { class: "row" },
    empty("Select a segment on the map, or find one by its number or by a key."),
  );
  let move = () => {};

  /** @type {(segment: number, data: Api.Segments, cluster: Api.Overview | undefined) => void} */
  function show(segment, data, cluster) {
    const members = data.members[segment].map((member) => data.nodes[member]);
    const targets = (cluster?.nodes ?? [])
      .map(({ status }) => ({ node: status, hasCopy: members.includes(status.id) }))
      .filter(
        ({ node }) => node.health === "ALIVE" && node.id !== data.nodes[data.primary[segment]],
      );
    move = () => moveSegment(poller, segment, targets);
    update(title, `Segment ${segment}`);
    update(facts, ...factsOf(segment, data, cluster?.moves ?? []));
    update(
      actions,
      button("Move…", () => move(), { class: "primary", disabled: targets.length === 0 }),
      link(`history?segment=${segment}`, "History and forecast"),
      cluster && targets.length === 0 && hint("There is no other healthy node to move it to."),
    );
  }

  const element = card(title, false, facts, actions);
  element.id = "segment-detail";
  return { element, show };
}
