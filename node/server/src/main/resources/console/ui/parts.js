/** @file The small elements that all views share. */
import { h } from "./dom.js";
import { shortId } from "./format.js";
/** @import { Child } from "./dom.js" */

/** @typedef {"good" | "warn" | "bad" | "info" | "neutral"} Tone */

/** @type {(title: Child, aside: Child, ...content: Child[]) => HTMLElement} */
export const card = (title, aside, ...content) =>
  h("section", { class: "card" }, h("header", {}, h("h2", {}, title), aside), ...content);

/** @type {(label: string, value: Child, note: Child) => HTMLElement} */
export const stat = (label, value, note) =>
  h(
    "div",
    { class: "card stat" },
    h("span", { class: "muted" }, label),
    h("strong", {}, value),
    hint(note),
  );

/** @type {(text: string, tone: Tone) => HTMLElement} */
export const badge = (text, tone) => h("span", { class: `badge ${tone}` }, text);

/** @param {Child} text */
export const hint = (text) => h("small", { class: "muted" }, text);

/** @type {(main: Child, note: Child) => HTMLElement} */
export const withHint = (main, note) => h("div", {}, main, hint(note));

/** @param {string} text */
export const empty = (text) => h("p", { class: "empty" }, text);

/** A placeholder until the first response. The style sheet supplies its text. */
export const pending = () => h("p", { class: "empty pending" });

/** @type {(path: string, text: string) => HTMLElement} */
export const link = (path, text) => h("a", { href: `#/${path}` }, text);

/** @param {string} id */
export const nodeLink = (id) =>
  h(
    "a",
    { class: "mono", href: `#/history?node=${id}`, title: "Show this node's load history" },
    shortId(id),
  );

/** @param {number} segment */
export const segmentLink = (segment) => link(`segments?segment=${segment}`, String(segment));

/**
 * @param {number} fraction
 * @param {string} text the same value in words
 * @param {Tone} [tone]
 */
export function meter(fraction, text, tone = "info") {
  const fill = h("span", { class: tone });
  fill.style.width = `${Math.round(Math.min(1, fraction) * 100)}%`;
  return h("div", { class: "meter" }, text, h("div", {}, fill));
}

/**
 * @param {string} text
 * @param {() => void} onClick
 * @param {Record<string, string | boolean>} [attributes]
 */
export function button(text, onClick, attributes = {}) {
  const element = h("button", { type: "button", ...attributes }, text);
  element.addEventListener("click", onClick);
  return element;
}

/** @type {(label: string, control: HTMLElement, note?: string) => HTMLElement} */
export const field = (label, control, note) =>
  h("label", { class: "field" }, h("span", {}, label), control, note && hint(note));

/** @param {Record<string, string>} labels by value */
export const options = (labels) =>
  Object.entries(labels).map(([value, label]) => h("option", { value }, label));
