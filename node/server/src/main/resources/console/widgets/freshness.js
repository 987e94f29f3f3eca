/** @file Tells the user whether the shown data is live, partial or stale. */
import { SecretRequired } from "../data/api.js";
import { byId, h, update } from "../ui/dom.js";
import { errorText, shortId, time } from "../ui/format.js";
import { badge, button } from "../ui/parts.js";
/** @import { Feed, Poller } from "../data/poller.js" */
/** @import { Tone } from "../ui/parts.js" */

const STALE_AFTER_MILLIS = 15_000;
const MISSING_NODES_SHOWN = 4;

/** @param {Feed} feed */
function isOld({ dataMillis }) {
  return dataMillis !== null && Date.now() - dataMillis > STALE_AFTER_MILLIS;
}

/** @param {Feed[]} feeds */
function missingNodes(feeds) {
  const reasons = new Map(
    feeds.flatMap((feed) => feed.missing).map(({ node, reason }) => [node, reason]),
  );
  const named = [...reasons]
    .slice(0, MISSING_NODES_SHOWN)
    .map(([node, reason]) => `node ${shortId(node)} ${reason}`);
  return (
    named.join("; ") + (reasons.size > named.length ? `; ${reasons.size - named.length} more` : "")
  );
}

/**
 * @param {Feed[]} feeds
 * @returns {{state: string, tone: Tone, message?: string, retry?: string}}
 */
function assess(feeds) {
  if (feeds.some((feed) => feed.error instanceof SecretRequired)) {
    return {
      state: "Locked",
      tone: "neutral",
      message: "This view needs the cluster's shared secret.",
      retry: "Enter secret",
    };
  }
  const failed = feeds.find((feed) => feed.error) ?? feeds.find(isOld);
  if (failed) {
    const cause = failed.error ? errorText(failed.error) : "Waiting for newer data.";
    const retry = "Retry now";
    return failed.dataMillis === null
      ? { state: "Unavailable", tone: "bad", message: `Could not load the data. ${cause}`, retry }
      : {
          state: "Stale",
          tone: "warn",
          message: `Stale data, last updated at ${time(failed.dataMillis)}. ${cause}`,
          retry,
        };
  }
  const missing = missingNodes(feeds);
  if (missing)
    return { state: "Partial", tone: "warn", message: `Some figures are missing: ${missing}.` };
  return feeds.some((feed) => feed.dataMillis === null)
    ? { state: "Loading", tone: "neutral" }
    : { state: "Live", tone: "good" };
}

/** @param {Poller} poller */
export function showFreshness(poller) {
  const { state, tone, message, retry } = assess([...poller.feeds]);
  byId("view").dataset.state = state.toLowerCase();
  byId("banner").hidden = !message;
  update(byId("freshness"), badge(state, tone));
  update(byId("banner"), h("span", {}, message), retry && button(retry, () => poller.refresh()));
}
