/** @file The segment map's pointer and keyboard handling. Hovering does not repaint the canvas. */
import { onAppearanceChange } from "../ui/canvas.js";
import { h } from "../ui/dom.js";
import { bytes, count, number } from "../ui/format.js";
import { pending } from "../ui/parts.js";
import { MapLayout } from "./map-layout.js";
import { fullScale, paintMap } from "./map-paint.js";

const JUST_MOVED_MILLIS = 15_000;

export class SegmentMap {
  #canvas = h("canvas", { tabindex: 0, role: "application" });
  #tooltip = h("div", { class: "tooltip", role: "status" });
  #cursorBox = h("div", { class: "map-cursor", hidden: true });
  #selectionBox = h("div", { class: "map-selection", hidden: true });
  #scale = h("span");
  #targetHeight;
  /** @type {Api.Segments | undefined} */
  #data;
  /** @type {MapLayout | undefined} */
  #layout;
  /** @type {number | undefined} */
  #cursor;
  /** @type {number | undefined} */
  #selected;
  /** @type {Set<number>} */
  #moving = new Set();
  /** @type {Map<number, number>} when a segment was first seen under its new primary */
  #movedMillis = new Map();

  element = h("div", { class: "map" }, pending());

  /**
   * @param {AbortSignal} signal
   * @param {number} targetHeight
   * @param {(segment: number) => void} onSelect
   */
  constructor(signal, targetHeight, onSelect) {
    this.#targetHeight = targetHeight;
    const canvas = this.#canvas;
    /** @param {MouseEvent} event */
    const follow = (event) => this.#point(this.#layout?.segmentAt(event.offsetX, event.offsetY));
    const choose = () => this.#cursor !== undefined && onSelect(this.#cursor);
    canvas.addEventListener("pointermove", follow);
    canvas.addEventListener("pointerleave", () => this.#point(undefined));
    canvas.addEventListener("blur", () => this.#point(undefined));
    canvas.addEventListener("click", (event) => {
      follow(event);
      choose();
    });
    canvas.addEventListener("keydown", (event) => {
      if (event.altKey || event.metaKey) return;
      if (event.key === "Enter" || event.key === " ") choose();
      else if (event.key === "Escape") this.#point(undefined);
      else if (event.key.startsWith("Arrow")) this.#step(event.key);
      else return;
      event.preventDefault();
    });
    onAppearanceChange(this.element, signal, () => this.#paint());
  }

  /** @param {Api.Segments} data */
  show(data) {
    if (!this.#data) {
      this.element.replaceChildren(
        this.#canvas,
        this.#selectionBox,
        this.#cursorBox,
        this.#tooltip,
        this.#legend(),
      );
    }
    this.#trackPrimaries(this.#data ?? data, data);
    this.#data = data;
    this.#canvas.setAttribute(
      "aria-label",
      `Map of ${count(data.count, "segment")}. Arrow keys move, and Enter selects.`,
    );
    this.#scale.textContent = `${number(fullScale(data.load))} commands/s`;
    this.#paint();
  }

  /** @param {Api.Move[]} moves */
  showMoves(moves) {
    if (moves.length === 0 && this.#moving.size === 0) return;
    this.#moving = new Set(moves.map((move) => move.segment));
    this.#paint();
  }

  /** @param {number | undefined} segment */
  select(segment) {
    this.#selected = segment;
    this.#place(this.#selectionBox, segment);
  }

  /**
   * A primary role often moves between two polls, and is then never reported as a move.
   * @type {(before: Api.Segments, after: Api.Segments) => void}
   */
  #trackPrimaries(before, after) {
    const now = Date.now();
    for (const [segment, millis] of this.#movedMillis) {
      if (now - millis > JUST_MOVED_MILLIS) this.#movedMillis.delete(segment);
    }
    after.primary.forEach((primary, segment) => {
      if (after.nodes[primary] !== before.nodes[before.primary[segment]])
        this.#movedMillis.set(segment, now);
    });
  }

  #legend() {
    return h(
      "div",
      { class: "legend" },
      h("span", {}, "0", h("i", { class: "heat" }), this.#scale),
      h("span", {}, h("i", { class: "moving" }), "Moving or just moved"),
      h("span", {}, h("i", { class: "unavailable" }), "Unavailable"),
      h("span", {}, h("i", { class: "unknown" }), "No data"),
    );
  }

  #paint() {
    if (!this.#data) return;
    this.#layout = new MapLayout(this.#data, this.element.clientWidth, this.#targetHeight);
    paintMap(
      this.#canvas,
      this.#layout,
      this.#data,
      new Set([...this.#moving, ...this.#movedMillis.keys()]),
    );
    this.select(this.#selected);
    this.#point(this.#cursor);
  }

  /** @param {string} key */
  #step(key) {
    const from = this.#cursor ?? this.#selected;
    this.#point(
      from === undefined ? this.#layout?.first : (this.#layout?.neighbour(from, key) ?? from),
    );
    this.#cursorBox.scrollIntoView({ block: "nearest" });
  }

  /** @param {number | undefined} segment */
  #point(segment) {
    this.#cursor = segment;
    this.#place(this.#cursorBox, segment);
    const tooltip = this.#tooltip;
    if (segment === undefined || !this.#data || !this.#layout) {
      tooltip.textContent = "";
      return;
    }
    const { x, y } = this.#layout.cornerOf(segment);
    tooltip.textContent = `Segment ${segment} · ${number(this.#data.load[segment])} commands/s · ${bytes(this.#data.bytes[segment])}`;
    tooltip.style.left = `${Math.max(0, Math.min(x, this.#layout.width - tooltip.offsetWidth))}px`;
    tooltip.style.top = `${y - tooltip.offsetHeight - 8}px`;
  }

  /** @type {(box: HTMLElement, segment: number | undefined) => void} */
  #place(box, segment) {
    box.hidden = segment === undefined;
    if (segment === undefined || !this.#layout) return;
    const { x, y } = this.#layout.cornerOf(segment);
    const side = `${this.#layout.side}px`;
    Object.assign(box.style, { left: `${x}px`, top: `${y}px`, width: side, height: side });
  }
}
