// How to connect each kind of monitor. The API lists them.

import { resourceAt } from "../../api/resource.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Monitor } from "../../api/types.js" */

const MONITORS_POLL_MS = 600_000; // Only an upgrade changes them.

/**
 * @param {AbortSignal} signal
 * @returns {Resource<{monitors: Monitor[]}>}
 */
export const knownMonitors = (signal) => resourceAt(signal, "/monitors").poll(MONITORS_POLL_MS);

/**
 * @param {Monitor} monitor
 * @param {{url: string, token: string, service: string}} values `url` is that of the cluster.
 */
export function snippetOf({ path, snippet }, { url, token, service }) {
  /** @type {Record<string, string>} */
  const values = { url: url + path, token, service };
  values.url_with_password = values.url.replace("://", `://sns:${token}@`);
  return snippet.replace(/\$\{(\w+)\}/g, (whole, name) => values[name] ?? whole);
}

/** @param {Monitor[]} monitors */
export const monitorOptions = (monitors) =>
  monitors.map(({ name, title }) => [name, title]).sort((a, b) => a[1].localeCompare(b[1]));
