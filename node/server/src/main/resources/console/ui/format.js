/** @file Formats numbers, times and names. Times are in the browser's time zone. */

export const UNKNOWN = "–";

const WHOLE = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const SMALL = new Intl.NumberFormat("en", { maximumFractionDigits: 1 });

export const compact = new Intl.NumberFormat("en", {
  notation: "compact",
  maximumSignificantDigits: 3,
}).format;
export const time = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" }).format;
export const date = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" }).format;
export const dateTime = new Intl.DateTimeFormat("en-GB", {
  dateStyle: "medium",
  timeStyle: "short",
}).format;

/** @param {number | null | undefined} value negative if unknown */
export function number(value) {
  return value == null || value < 0 ? UNKNOWN : (value < 10 ? SMALL : WHOLE).format(value);
}

/** @param {number} fraction */
export function percent(fraction) {
  return fraction > 0 && fraction < 0.001 ? "<0.1%" : `${number(fraction * 100)}%`;
}

/** @param {number} size negative if unknown */
export function bytes(size) {
  if (size < 0) return UNKNOWN;
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, size)) / 10));
  return `${number(size / 1024 ** power)} ${units[power]}`;
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 120) return `${Math.round(seconds)} s`;
  if (seconds < 3_600) return `${Math.round(seconds / 60)} min`;
  return seconds < 172_800 ? `${number(seconds / 3_600)} h` : `${number(seconds / 86_400)} days`;
}

/** @type {(amount: number, noun: string) => string} */
export const count = (amount, noun) => `${number(amount)} ${noun}${amount === 1 ? "" : "s"}`;

/** @param {string} text */
export const capitalized = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** @param {string} text */
export const sentence = (text) => capitalized(text) + (/(^|[.?!])$/.test(text) ? "" : ".");

/** @param {unknown} error */
export const errorText = (error) =>
  sentence(error instanceof Error ? error.message : String(error));

/** @param {string} name */
export const resource = (name) =>
  ({ cpu: "CPU", "disk-io": "Disk I/O" })[name] ?? capitalized(name);

/** @param {string} id */
export const shortId = (id) => id.slice(0, 8);

/** @param {Api.NodeStatus} node */
export const address = ({ host, port }) => `${host.includes(":") ? `[${host}]` : host}:${port}`;

/** @param {Api.NodeStatus} node */
export const nodeName = (node) => `${shortId(node.id)} (${address(node)})`;
