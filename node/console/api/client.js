// Requests to /api/v1.

import { sentence, withLocalTimes } from "../ui/format.js";
import { sleep } from "./timing.js";

const TIMEOUT_MS = 15_000;
const WRITE_RETRY_DELAYS_MS = [300, 1000];
const UNCONFIRMED_WRITES_MAX = 100;

/** The keys under which responses have Muster's own sentences, or lists of them. */
const SENTENCE_KEYS = "error message remarks reply warnings what".split(" ");

/** Fires "unauthorized" when a request finds that the session has ended. */
export const apiEvents = new EventTarget();

/** @typedef {{label: string, text: string}} CommandButton A command that a response offers. */

export class ApiError extends Error {
  /**
   * @param {number} status The HTTP status, or 0 if there was no response.
   * @param {string} message
   * @param {CommandButton[]} [buttons]
   */
  constructor(status, message, buttons = []) {
    super(sentence(message.replace(/^\$\./, ""))); // "$.title: ..." names a field by its JSON path.
    this.status = status;
    this.buttons = buttons;
    /** Whether the same request may succeed later. */
    this.transient = status === 0 || status === 429 || status >= 500;
  }
}

/**
 * Returns a caught ApiError. Anything else is a bug and is thrown again.
 * @param {unknown} error
 */
export function asApiError(error) {
  if (error instanceof ApiError) return error;
  throw error;
}

/** @typedef {Record<string, string | number | null | undefined>} Query */

/**
 * Returns "?a=1&b=2" without the empty parameters, or "".
 * @param {Query} query
 */
export function queryString(query) {
  const pairs = Object.entries(query).filter(([, value]) => value);
  const text = pairs.map(([name, value]) => `${name}=${encodeURIComponent(`${value}`)}`).join("&");
  return text && `?${text}`;
}

/**
 * @param {string} path
 * @param {Query} [query]
 */
export const apiUrl = (path, query = {}) => `../api/v1${path}${queryString(query)}`;

/** @param {string} id */
export const incidentPath = (id) => `/incidents/${id.split("/").map(encodeURIComponent).join("/")}`;

/**
 * Puts the times in the server's sentences into the browser's zone. Text that a form can send back
 * stays as it is.
 * @this {Record<string, unknown>}
 * @param {string} key
 * @param {unknown} value
 */
function localize(key, value) {
  /** @param {unknown} one */
  const local = (one) => (typeof one === "string" ? withLocalTimes(one) : one);
  if (key === "annotations" && value) {
    return Object.fromEntries(Object.entries(value).map(([name, text]) => [name, local(text)]));
  }
  const isEvent = key === "text" && ("time" in this || ("type" in this && "at" in this));
  if (!isEvent && !SENTENCE_KEYS.includes(key)) return value;
  return Array.isArray(value) ? value.map(local) : local(value);
}

/** @param {string} text */
const parseResponse = (text) => JSON.parse(text, text.includes(" UTC") ? localize : undefined);

/** @param {Response} response */
const jsonOf = (response) =>
  response
    .text()
    .then(parseResponse)
    .catch(() => null);

/**
 * Returns a successful response, or throws an ApiError.
 * @param {string} method
 * @param {string} path
 * @param {{query?: Query, body?: object, key?: string, signal: AbortSignal}} options
 */
async function respond(method, path, { query, body, key, signal }) {
  const headers = new Headers({ "X-Muster-CSRF": "1" });
  if (body) headers.set("Content-Type", "application/json");
  if (key) headers.set("Idempotency-Key", key);
  const response = await fetch(apiUrl(path, query), {
    method,
    headers,
    body: body && JSON.stringify(body),
    cache: "no-store",
    signal,
  }).catch(() => null);
  if (!response) throw new ApiError(0, "Muster did not answer");
  if (response.ok) return response;
  const json = await jsonOf(response);
  if (response.status === 401 && !["/session", "/sign-in"].includes(path)) {
    apiEvents.dispatchEvent(new Event("unauthorized"));
  }
  const message = `${json?.error ?? `the server answered ${response.status}`}`;
  throw new ApiError(response.status, message, json?.buttons);
}

/**
 * Returns the response's JSON, or throws an ApiError.
 * @param {string} method
 * @param {string} path
 * @param {{query?: Query, body?: object, key?: string, signal?: AbortSignal, timeoutMs?: number}}
 *   [options]
 * @returns {Promise<any>}
 */
export async function request(method, path, { signal, timeoutMs, ...options } = {}) {
  const timeout = AbortSignal.timeout(timeoutMs ?? TIMEOUT_MS);
  const either = signal ? AbortSignal.any([signal, timeout]) : timeout;
  const json = await jsonOf(await respond(method, path, { ...options, signal: either }));
  if (json) return json;
  throw new ApiError(0, "Muster's answer was incomplete");
}

/**
 * Posts a request whose response is a stream of server-sent events, and yields each with its JSON.
 * It ends with the stream, also if that breaks.
 * @param {string} path
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<{name: string, data: any}>}
 */
export async function* postForEvents(path, signal) {
  const { body } = await respond("POST", path, { body: {}, signal });
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ; ) {
    const part = await reader?.read().catch(() => null);
    if (!part || part.done) return;
    const events = (rest + part.value).split("\n\n");
    rest = events.pop() ?? "";
    for (const event of events) {
      const [, name, data] = /^event: (\w+)\ndata: (.*)$/s.exec(event) ?? [];
      if (name) yield { name, data: JSON.parse(data) };
    }
  }
}

/**
 * The latest write to each route that may or may not have been applied.
 * @type {Map<string, {text: string, key: string}>}
 */
const unconfirmed = new Map();

// crypto.randomUUID() does not exist on plain-HTTP origins.
function randomKey() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/**
 * Sends a change with an Idempotency-Key and retries transient failures. If it still fails, the
 * next call with the same arguments uses the same key, so that the change is applied at most once.
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 * @returns {Promise<any>}
 */
export async function write(method, path, body) {
  const route = `${method} ${path}`;
  const text = JSON.stringify(body ?? null);
  const previous = unconfirmed.get(route);
  const key = previous?.text === text ? previous.key : randomKey();
  unconfirmed.delete(route);
  for (let attempt = 0; ; ++attempt) {
    try {
      return await request(method, path, { body, key });
    } catch (caught) {
      const { transient, status } = asApiError(caught);
      if (transient && attempt < WRITE_RETRY_DELAYS_MS.length) {
        await sleep(WRITE_RETRY_DELAYS_MS[attempt]);
        continue;
      }
      // A 401 says nothing about the earlier attempts.
      if (transient || status === 401) unconfirmed.set(route, { text, key });
      if (unconfirmed.size > UNCONFIRMED_WRITES_MAX) unconfirmed.delete([...unconfirmed.keys()][0]);
      throw caught;
    }
  }
}
