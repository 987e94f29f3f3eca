/** @file The operator's actions. Each is sent only after confirmation. */
import { perform } from "../data/api.js";
import { showDialog } from "../ui/dialog.js";
import { byId, h } from "../ui/dom.js";
import { nodeName, sentence, shortId } from "../ui/format.js";
import { field } from "../ui/parts.js";
import { createEventForm, createMaintenanceForm } from "./event-form.js";
/** @import { Fields } from "../data/api.js" */
/** @import { Poller } from "../data/poller.js" */
/** @import { Prompt } from "../ui/dialog.js" */

const TOAST_MILLIS = 8_000;

/**
 * @param {Poller} poller refreshed after the action
 * @param {Prompt & {path: string | (() => string), fields?: () => Fields}} action
 */
function confirmAction(poller, { path, fields = () => ({}), ...prompt }) {
  showDialog({
    ...prompt,
    async submit() {
      const route = typeof path === "string" ? path : path();
      const lines = (await perform(route, fields())).trim().split("\n").map(sentence);
      const toast = h("p", {}, lines.join(" "));
      byId("toast").replaceChildren(toast);
      setTimeout(() => toast.remove(), TOAST_MILLIS * lines.length);
      poller.refresh();
    },
  });
}

/**
 * @param {Poller} poller
 * @param {number} segment
 * @param {{node: Api.NodeStatus, hasCopy: boolean}[]} targets
 */
export function moveSegment(poller, segment, targets) {
  const choices = targets.map(({ node, hasCopy }) =>
    h(
      "option",
      { value: node.id },
      `${nodeName(node)}, ${hasCopy ? "has a copy" : "needs a copy"}`,
    ),
  );
  const target = h("select", { name: "to", required: true }, ...choices);
  confirmAction(poller, {
    title: `Move segment ${segment}?`,
    content: [
      h(
        "p",
        {},
        "The target becomes the segment's primary. If it has no copy yet, the data is copied first while clients are served.",
      ),
      field("Target node", target),
    ],
    confirm: "Move segment",
    path: "cluster/move",
    fields: () => ({ segment, to: target.value }),
  });
}

/** @type {(poller: Poller, node: Api.NodeStatus) => void} */
export function drainNode(poller, node) {
  const force = h("input", { type: "checkbox", name: "force" });
  confirmAction(poller, {
    title: `Drain node ${shortId(node.id)}?`,
    content: [
      h(
        "p",
        {},
        `All segments on ${nodeName(node)} move to other nodes. You can stop the node once it is drained.`,
      ),
      h(
        "label",
        { class: "check" },
        force,
        "Force, even if segments are left with fewer copies or other nodes run out of memory",
      ),
    ],
    confirm: "Drain node",
    danger: true,
    path: "cluster/drain",
    fields: () => ({ node: node.id, force: force.checked }),
  });
}

/** @type {(poller: Poller, node: Api.NodeStatus) => void} */
export function undrainNode(poller, node) {
  confirmAction(poller, {
    title: `Undrain node ${shortId(node.id)}?`,
    content: [h("p", {}, `${nodeName(node)} accepts segments again and gets its share back.`)],
    confirm: "Undrain node",
    path: "cluster/drain",
    fields: () => ({ node: node.id, undo: true }),
  });
}

/** @param {Poller} poller */
export function pauseMoves(poller) {
  confirmAction(poller, {
    title: "Pause automatic balancing?",
    content: [
      h(
        "p",
        {},
        "Busy and degraded nodes keep their segments until you resume, also after a restart. Missing copies are still replaced.",
      ),
    ],
    confirm: "Pause balancing",
    path: "cluster/pause-moves",
  });
}

/** @param {Poller} poller */
export function resumeMoves(poller) {
  confirmAction(poller, {
    title: "Resume automatic balancing?",
    content: [h("p", {}, "Segments may start to move at once.")],
    confirm: "Resume balancing",
    path: "cluster/resume-moves",
  });
}

/** @type {(poller: Poller, dimension?: string) => void} */
export function addEvent(poller, dimension = "") {
  confirmAction(poller, {
    title: "Announce an event",
    confirm: "Add event",
    ...createEventForm(dimension),
  });
}

/** @type {(poller: Poller, name: string) => void} */
export function removeEvent(poller, name) {
  confirmAction(poller, {
    title: "Remove this event?",
    content: [
      h("p", {}, "This cancels every load or maintenance event named “", h("bdi", {}, name), "”."),
    ],
    confirm: "Remove event",
    danger: true,
    path: "event-remove",
    fields: () => ({ name }),
  });
}

/** @type {(poller: Poller, nodes: Api.NodeStatus[]) => void} */
export function scheduleMaintenance(poller, nodes) {
  confirmAction(poller, {
    title: "Schedule maintenance",
    confirm: "Schedule",
    path: "maintenance-add",
    ...createMaintenanceForm(Object.fromEntries(nodes.map((node) => [node.id, nodeName(node)]))),
  });
}
