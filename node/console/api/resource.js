// Data that a page loads from the API and keeps current.

import { redraw } from "../ui/dom.js";
import { asApiError, request } from "./client.js";
import { sleep, visible } from "./timing.js";

/** @import { ApiError, Query } from "./client.js" */

const LONG_POLL_TIMEOUT_MS = 35_000; // The peer answers after 25 s.
const ROUND_MS_MIN = 50; // At most 20 loads a second, however fast the data changes.
const ROUND_MS_MAX = 3000;

/** @template T */
export class Resource {
  /** @type {T | null} Stays after a transient error. */
  data = null;
  /** @type {ApiError | null} */
  error = null;
  #fetch;
  #signal;
  #started = 0;
  #applied = 0;

  /**
   * @param {AbortSignal} signal Ends all loading.
   * @param {() => Promise<T>} fetch
   */
  constructor(signal, fetch) {
    this.#signal = signal;
    this.#fetch = fetch;
  }

  /** Returns the data, or null after an error. Of overlapping loads, the last one started wins. */
  async load() {
    const number = ++this.#started;
    let data = null;
    let error = null;
    try {
      data = await this.#fetch();
    } catch (caught) {
      error = asApiError(caught);
    }
    if (number > this.#applied && !this.#signal.aborted) {
      this.#applied = number;
      this.error = error;
      if (!error?.transient) this.data = data;
      redraw();
    }
    return data;
  }

  /**
   * Loads now and then at intervals, while the tab is visible.
   * @param {number | (() => number)} interval In milliseconds.
   */
  poll(interval) {
    void this.#repeat(async () => {
      await this.load();
      const intervalMs = typeof interval === "number" ? interval : interval();
      await sleep(this.error ? Math.min(intervalMs, ROUND_MS_MAX) : intervalMs, this.#signal);
    });
    return this;
  }

  /**
   * Loads now and after each change, while the tab is visible. Rounds that bring nothing new slow
   * down, as when a load balancer alternates between peers with different data.
   * @param {(data: T) => Promise<Query | null>} loaded Returns the parameters for /changes, or null
   *   to load again without waiting for a change.
   */
  follow(loaded) {
    let roundMs = ROUND_MS_MIN;
    /** @type {Query[string]} */
    let version;
    void this.#repeat(async () => {
      const started = performance.now();
      const data = await this.load();
      const query = data && (await loaded(data));
      const news = query && query.version !== version;
      roundMs = news ? ROUND_MS_MIN : Math.min(2 * roundMs, ROUND_MS_MAX);
      version = query?.version;
      if (query) await waitForChange(query, this.#signal);
      await sleep(started + roundMs - performance.now(), this.#signal);
    });
    return this;
  }

  /** @param {() => Promise<void>} round */
  async #repeat(round) {
    while (!this.#signal.aborted) {
      await round();
      await visible();
    }
  }
}

/**
 * Returns when the version differs, the poll times out or fails, or the tab is hidden. A browser
 * has only six connections to a host, so hidden tabs must not hold one.
 * @param {Query} query
 * @param {AbortSignal} pageSignal
 */
async function waitForChange(query, pageSignal) {
  if (document.hidden) return;
  const round = new AbortController();
  const signal = AbortSignal.any([pageSignal, round.signal]);
  document.addEventListener("visibilitychange", () => round.abort(), { signal });
  const options = { query, signal, timeoutMs: LONG_POLL_TIMEOUT_MS };
  await request("GET", "/changes", options).catch(asApiError);
  round.abort();
}

/**
 * @template T
 * @param {AbortSignal} signal
 * @param {string} path
 * @param {() => Query} [query]
 * @returns {Resource<T>}
 */
export function resourceAt(signal, path, query) {
  return new Resource(signal, () => request("GET", path, { query: query?.(), signal }));
}
