/** @file Paints the segment map on a canvas. */
import { themeValue } from "../ui/canvas.js";
import { count, number, shortId } from "../ui/format.js";
/** @import { MapLayout } from "./map-layout.js" */

const SHADES = 7;
const LABELLED_SIDE_MIN = 26;

/**
 * The load that gets the strongest colour. At least three times the mean, so that an evenly
 * loaded cluster does not look hot everywhere.
 * @param {number[]} loads
 */
export function fullScale(loads) {
  return loads.reduce(
    (max, load) => Math.max(max, load),
    Math.max(1, (3 * total(loads)) / loads.length),
  );
}

/** @param {number[]} loads */
const total = (loads) => loads.reduce((sum, load) => sum + Math.max(0, load), 0);

/** @type {(context: CanvasRenderingContext2D, layout: MapLayout, data: Api.Segments) => void} */
function paintHeadings(context, layout, data) {
  for (const { node, top, segments } of layout.blocks) {
    const name = node ? shortId(node) : "No primary";
    context.font = `600 13px ${themeValue("font-mono")}`;
    context.fillStyle = themeValue("text");
    context.fillText(name, 0, top + 15);
    const left = context.measureText(name).width + 12;
    const loads = segments.map((segment) => data.load[segment]);
    const load = loads.some((each) => each >= 0) ? ` · ${number(total(loads))} commands/s` : "";
    context.font = `12px ${themeValue("font")}`;
    context.fillStyle = themeValue("muted");
    context.fillText(count(segments.length, "segment") + load, left, top + 15, layout.width - left);
  }
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {MapLayout} layout
 * @param {Api.Segments} data
 * @param {Set<number>} moving
 */
export function paintMap(canvas, layout, data, moving) {
  canvas.width = Math.round(layout.width * devicePixelRatio);
  canvas.height = Math.round(layout.height * devicePixelRatio);
  canvas.style.height = `${layout.height}px`;
  const context = canvas.getContext("2d");
  if (!context) return;
  context.scale(devicePixelRatio, devicePixelRatio);
  paintHeadings(context, layout, data);

  const shades = Array.from({ length: SHADES }, (_, i) => themeValue(`heat-${i}`));
  const [unknown, unavailable] = [themeValue("unknown"), themeValue("bad")];
  const scale = fullScale(data.load);
  const closed = new Set(data.closed);
  const { side } = layout;
  context.strokeStyle = themeValue("moving");
  context.lineWidth = 2;
  context.font = `10px ${themeValue("font")}`;
  context.textAlign = "center";
  const [ink, inverseInk] = [themeValue("text"), themeValue("surface")];
  data.load.forEach((load, segment) => {
    const { x, y } = layout.cornerOf(segment);
    const level = Math.round(Math.sqrt(Math.max(0, load) / scale) * (SHADES - 1));
    const shade = load < 0 ? unknown : shades[level];
    context.fillStyle = closed.has(segment) ? unavailable : shade;
    context.fillRect(x, y, side, side);
    if (moving.has(segment)) context.strokeRect(x + 1, y + 1, side - 2, side - 2);
    if (side >= LABELLED_SIDE_MIN) {
      context.fillStyle = level > SHADES / 2 || closed.has(segment) ? inverseInk : ink;
      context.fillText(String(segment), x + side / 2, y + side / 2 + 4);
    }
  });
}
