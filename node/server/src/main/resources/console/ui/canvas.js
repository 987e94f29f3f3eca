/** @file Keeps canvases in step with the style sheet and the window. */

/** @param {string} name of a custom property in theme.css */
export function themeValue(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

/**
 * Calls back when the element's width or the colour scheme changes.
 * @param {HTMLElement} element
 * @param {AbortSignal} signal
 * @param {() => void} redraw
 */
export function onAppearanceChange(element, signal, redraw) {
  let width = 0;
  const observer = new ResizeObserver(() => {
    // Redrawing changes the height, which an observer's callback must not do.
    if (element.clientWidth !== width) requestAnimationFrame(() => signal.aborted || redraw());
    width = element.clientWidth;
  });
  observer.observe(element);
  signal.addEventListener("abort", () => observer.disconnect());
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw, { signal });
}
