/** @file Builds elements. Strings always become text nodes, never markup. */

/** @typedef {Node | string | false | undefined} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | number | boolean>} [attributes] false omits an attribute
 * @param {Child[]} children false and undefined are skipped
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== false) element.setAttribute(name, value === true ? "" : String(value));
  }
  element.append(...children.filter((child) => child !== false && child !== undefined));
  return element;
}

/**
 * Replaces only the children that differ, so that polling keeps focus and selected text.
 * An unchanged child keeps its old listeners.
 * @param {Element} parent
 * @param {Child[]} children
 */
export function update(parent, ...children) {
  const wanted = [...h("div", {}, ...children).childNodes];
  const shown = [...parent.childNodes];
  wanted.forEach((child, i) => {
    if (!shown[i]) parent.append(child);
    else if (!shown[i].isEqualNode(child)) shown[i].replaceWith(child);
  });
  shown.slice(wanted.length).forEach((child) => child.remove());
}

/** @param {string} id */
export function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`index.html has no element #${id}`);
  return element;
}
