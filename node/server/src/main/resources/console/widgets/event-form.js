/** @file The inputs that describe a new event. */
import { SLOTS } from "../data/slots.js";
import { h } from "../ui/dom.js";
import { field, options } from "../ui/parts.js";

/** @type {Record<string, string>} */
export const REPEATS = { none: "Never", daily: "Daily", weekly: "Weekly", yearly: "Yearly" };

/** @type {(name: string, minutesAhead: number) => HTMLInputElement} */
function timeInput(name, minutesAhead) {
  const at = new Date(Date.now() + minutesAhead * 60_000);
  const value = new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
  return h("input", {
    type: "datetime-local",
    name,
    value,
    max: "9999-12-31T23:59",
    required: true,
  });
}

/** @type {(name: string, value: number) => HTMLInputElement} */
function slotInput(name, value) {
  return h("input", { type: "number", name, value, min: 0, max: SLOTS - 1, required: true });
}

/** @type {(name: string) => HTMLInputElement} */
function rateInput(name) {
  return h("input", { type: "number", name, min: 0, max: 1e9, step: "any" });
}

/** @param {string} value of a key dimension, such as tenant=42; may be empty */
export function createEventForm(value) {
  const name = h("input", { name: "name", required: true, autocomplete: "off" });
  const from = timeInput("from", 30);
  const to = timeInput("to", 90);
  const factor = h("input", { type: "number", name: "factor", min: 0, step: "any", value: 2 });
  const reads = rateInput("reads");
  const writes = rateInput("writes");
  const repeat = h("select", { name: "repeat" }, ...options(REPEATS));
  const firstSlot = slotInput("first-slot", 0);
  const lastSlot = slotInput("last-slot", SLOTS - 1);
  const dimension = h("input", { name: "dimension", value, autocomplete: "off" });
  const toggleSlots = () => {
    for (const input of [firstSlot, lastSlot, reads, writes])
      input.disabled = dimension.value !== "";
  };
  dimension.addEventListener("input", toggleSlots);
  toggleSlots();
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;

  function fields() {
    if (to.value <= from.value) throw new Error("The event must end after it starts.");
    if (!dimension.value && lastSlot.valueAsNumber < firstSlot.valueAsNumber)
      throw new Error("The last slot must not be below the first.");
    return {
      name: name.value,
      from: Date.parse(from.value),
      to: Date.parse(to.value),
      ...(factor.value ? { factor: factor.valueAsNumber } : {}),
      repeat: repeat.value,
      ...(dimension.value
        ? { dimension: dimension.value.trim() }
        : {
            "first-slot": firstSlot.valueAsNumber,
            "last-slot": lastSlot.valueAsNumber,
            ...(reads.valueAsNumber > 0 ? { reads: reads.valueAsNumber } : {}),
            ...(writes.valueAsNumber > 0 ? { writes: writes.valueAsNumber } : {}),
          }),
    };
  }

  const content = [
    h("p", {}, "Forecasts will include the event, so segments may move before it starts."),
    field("Name", name),
    h(
      "div",
      { class: "field-grid" },
      field(`Starts (${zone})`, from),
      field(`Ends (${zone})`, to),
      field(
        "Load factor",
        factor,
        "2 doubles the load. If empty, it is learned from events of the same name.",
      ),
      field("Repeats", repeat),
      field("Added reads per second", reads, "For new load. The factor applies only to the rest."),
      field("Added writes per second", writes),
      field("First hash slot", firstSlot),
      field("Last hash slot", lastSlot),
    ),
    field("Key dimension", dimension, "Optional, instead of slots. For example: tenant=42"),
  ];
  return { content, fields, path: () => (dimension.value ? "dimension-event-add" : "event-add") };
}

/** @param {Record<string, string>} nodes labels by node id */
export function createMaintenanceForm(nodes) {
  const name = h("input", { name: "name", required: true, autocomplete: "off" });
  const node = h("select", { name: "node", required: true }, ...options(nodes));
  const from = timeInput("from", 30);
  const to = timeInput("to", 90);
  const repeat = h("select", { name: "repeat" }, ...options(REPEATS));
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;

  function fields() {
    if (to.value <= from.value) throw new Error("The window must end after it starts.");
    return {
      name: name.value,
      node: node.value,
      from: Date.parse(from.value),
      to: Date.parse(to.value),
      repeat: repeat.value,
    };
  }

  const content = [
    h("p", {}, "The node is emptied before the window and used again after it."),
    field("Name", name),
    field("Node", node),
    h("div", { class: "field-grid" }, field(`Starts (${zone})`, from), field(`Ends (${zone})`, to)),
    field("Repeats", repeat),
  ];
  return { content, fields };
}
