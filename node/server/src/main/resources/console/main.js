/** @file Shows the view that the address names, and stops the previous view's polling. */
import { Poller } from "./data/poller.js";
import { initSecret } from "./data/secret.js";
import { byId, h } from "./ui/dom.js";
import { chainsView } from "./views/chains.js";
import { decisionsView } from "./views/decisions.js";
import { dimensionsView } from "./views/dimensions.js";
import { eventsView } from "./views/events.js";
import { historyView } from "./views/history.js";
import { keysView } from "./views/keys.js";
import { layoutView } from "./views/layout.js";
import { movesView } from "./views/moves.js";
import { nodesView } from "./views/nodes.js";
import { overviewView } from "./views/overview.js";
import { scalingView } from "./views/scaling.js";
import { segmentsView } from "./views/segments.js";
import { showFreshness } from "./widgets/freshness.js";

/**
 * @typedef {object} View
 * @property {string} path
 * @property {string} title
 * @property {string} summary
 * @property {(poller: Poller, query: URLSearchParams) => HTMLElement[]} render
 */

const VIEWS = [
  overviewView,
  nodesView,
  segmentsView,
  movesView,
  layoutView,
  historyView,
  keysView,
  dimensionsView,
  chainsView,
  decisionsView,
  eventsView,
  scalingView,
];
const links = VIEWS.map((view) => h("a", { href: `#/${view.path}` }, view.title));

/** @type {Poller | undefined} */
let poller;

function route() {
  const [path, query] = location.hash.slice(2).split("?");
  const view = VIEWS.find((each) => each.path === path) ?? overviewView;
  poller?.stop();
  document.querySelectorAll("dialog").forEach((dialog) => dialog.close());
  poller = new Poller(showFreshness);
  document.title = `${view.title} · Starling`;
  byId("title").textContent = view.title;
  byId("summary").textContent = view.summary;
  links.forEach((link, i) =>
    link.setAttribute("aria-current", VIEWS[i] === view ? "page" : "false"),
  );
  byId("view").replaceChildren(...view.render(poller, new URLSearchParams(query)));
}

byId("navigation").append(...links);
byId("skip").addEventListener("click", () => byId("title").focus());
addEventListener("hashchange", () => {
  route();
  byId("title").focus();
  scrollTo(0, 0);
});
initSecret();
route();
