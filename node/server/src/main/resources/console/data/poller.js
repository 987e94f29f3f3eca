/** @file Polls the data of one view while the tab is visible. */
import { SecretRequired } from "./api.js";
/** @import { Source } from "./api.js" */

export const FAST_MILLIS = 2_000;
export const SLOW_MILLIS = 5_000;

/**
 * The state of one polled source.
 * @typedef {object} Feed
 * @property {number | null} dataMillis when the shown data was produced, on the browser's clock
 * @property {Api.Missing[]} missing
 * @property {unknown} error of the last request; null if it succeeded
 * @property {() => void} refresh
 */

export class Poller {
  /** @type {Set<Feed>} */
  feeds = new Set();
  #stopped = new AbortController();
  #report;

  /** @param {(poller: Poller) => void} report called after each response, and every second */
  constructor(report) {
    this.#report = () => report(this);
    const ticker = setInterval(this.#report, 1_000);
    this.signal.addEventListener("abort", () => clearInterval(ticker));
    document.addEventListener(
      "visibilitychange",
      () => {
        for (const feed of this.feeds) {
          if (!(feed.error instanceof SecretRequired)) feed.refresh();
        }
      },
      { signal: this.signal },
    );
  }

  /** Aborted when the user leaves the view. */
  get signal() {
    return this.#stopped.signal;
  }

  /**
   * Polls a source, with at most one request in flight.
   * @template T
   * @param {Source<T>} source
   * @param {number} intervalMillis
   * @param {(data: T) => void} render
   * @returns {() => void} stops polling this source
   */
  poll(source, intervalMillis, render) {
    const cancelled = new AbortController();
    const signal = AbortSignal.any([this.signal, cancelled.signal]);
    let timer = 0;
    let inFlight = false;
    const refresh = async () => {
      clearTimeout(timer);
      if (signal.aborted || document.hidden || inFlight) return;
      inFlight = true;
      try {
        const response = await source(signal);
        signal.throwIfAborted();
        render(response.data);
        feed.dataMillis = Date.now() - response.ageMillis;
        feed.missing = response.missing;
        feed.error = null;
      } catch (error) {
        if (signal.aborted) return;
        feed.error = error;
      }
      inFlight = false;
      this.#report();
      if (!(feed.error instanceof SecretRequired))
        timer = setTimeout(refresh, feed.error ? FAST_MILLIS : intervalMillis);
    };
    /** @type {Feed} */
    const feed = { dataMillis: null, missing: [], error: null, refresh };
    this.feeds.add(feed);
    refresh();
    this.#report();
    return () => {
      cancelled.abort();
      this.feeds.delete(feed);
    };
  }

  refresh() {
    this.feeds.forEach((feed) => feed.refresh());
  }

  stop() {
    this.#stopped.abort();
  }
}
