/** @file The admin API. URLs are relative, so that a proxy may serve the console under a prefix. */
import { askForSecret, forgetSecret, storedSecret } from "./secret.js";

const READ_TIMEOUT_MILLIS = 8_000;

/** Longer than the server's own limit for an action. */
const ACTION_TIMEOUT_MILLIS = 35_000;

/** @typedef {Record<string, string | number | boolean>} Fields */

/**
 * @template T
 * @typedef {(signal: AbortSignal) => Promise<Api.Envelope<T>>} Source
 */

/** The user dismissed the prompt for the secret. */
export class SecretRequired extends Error {
  constructor() {
    super("This needs the cluster's shared secret.");
  }
}

/**
 * Sends a GET, or a POST if there is a body.
 * @param {string} path
 * @param {Fields | undefined} body
 * @param {AbortSignal} [signal] cancels a read; actions have none
 */
async function send(path, body, signal) {
  const headers = new Headers(body && { "Content-Type": "application/json" });
  const secret = storedSecret();
  if (body && secret) headers.set("Authorization", `Bearer ${secret}`);
  try {
    const response = await fetch(`api/${path}`, {
      method: body ? "POST" : "GET",
      headers,
      body: JSON.stringify(body),
      signal: signal
        ? AbortSignal.any([signal, AbortSignal.timeout(READ_TIMEOUT_MILLIS)])
        : AbortSignal.timeout(ACTION_TIMEOUT_MILLIS),
    });
    return { status: response.status, text: (await response.text()).trim() };
  } catch (cause) {
    const outcome = signal ? "" : " The action may have taken effect; check before repeating it.";
    throw new Error(`The node does not answer.${outcome}`, { cause });
  }
}

/**
 * Repeats a request only after a 401, which the server sends before it does anything.
 * @param {string} path
 * @param {Fields} [body]
 * @param {AbortSignal} [signal]
 */
async function request(path, body, signal) {
  let response = await send(path, body, signal);
  while (body && response.status === 401) {
    const rejected = storedSecret() !== null;
    forgetSecret();
    if (!(await askForSecret(rejected))) throw new SecretRequired();
    response = await send(path, body, signal);
  }
  if (response.status === 200) return response.text;
  const isProxyPage = response.text === "" || response.text.startsWith("<");
  throw new Error(isProxyPage ? `HTTP status ${response.status}` : response.text);
}

/**
 * @template T
 * @param {string} path
 * @param {Fields} [body]
 * @returns {Source<T>}
 */
function source(path, body) {
  return async (signal) => JSON.parse(await request(`cluster/${path}`, body, signal));
}

/** @type {Source<Api.Overview>} */
export const overview = source("overview");

/** @type {Source<Api.Segments>} */
export const segments = source("segments");

/** @type {Source<Api.Layout>} */
export const layout = source("layout", {});

/** @type {Source<{commands: Api.Chain<string>[], segments: Api.SegmentChain[]}>} */
export const chains = source("chains", {});

/** @type {Source<{decisions: Api.Decision[]}>} */
export const decisions = source("decisions");

/** @type {Source<Api.HotKeys>} */
export const hotKeys = source("hotkeys", {});

/** @type {(query: Record<string, string>) => Source<Api.History>} */
export const loadHistory = (query) => source(`history?${new URLSearchParams(query)}`);

/** @type {Source<Api.Dimensions>} */
export const dimensions = source("dimensions", {});

/** @type {typeof loadHistory} */
export const dimensionHistory = (query) => source("dimension-history", query);

/** @type {Source<Api.PlannedEvent[]>} */
export const events = async (signal) => {
  const data = JSON.parse(await request("events", {}, signal)).events;
  return { ageMillis: 0, missing: [], data };
};

/** @type {(path: string, fields: Fields) => Promise<string>} */
export const perform = (path, fields) => request(path, fields);
