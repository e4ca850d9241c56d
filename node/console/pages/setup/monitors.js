// How to connect each kind of monitor. The API lists them.

import { resourceAt } from "../../api/resource.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Monitor } from "../../api/types.js" */

const MONITORS_POLL_MS = 600_000; // Only an upgrade changes them.
const LISTED_URL = /^( *)- url: \$\{url\}\n(?:\1 .*\n)*/m; // An item of a list in YAML.

/**
 * @param {AbortSignal} signal
 * @returns {Resource<{monitors: Monitor[]}>}
 */
export const knownMonitors = (signal) => resourceAt(signal, "/monitors").poll(MONITORS_POLL_MS);

/**
 * Returns the settings that send to every address: one text if the monitor takes a list of them,
 * and otherwise one for each.
 *
 * @param {Monitor} monitor
 * @param {{urls: string[], token: string, service: string}} values `urls` are the cluster's.
 */
export function snippetsOf({ path, snippet }, { urls, token, service }) {
  /** @type {(text: string, url: string) => string} */
  const fill = (text, url) => {
    /** @type {Record<string, string>} */
    const values = { url: url + path, token, service };
    values.url_with_password = values.url.replace("://", `://sns:${token}@`);
    return text.replace(/\$\{(\w+)\}/g, (whole, name) => values[name] ?? whole);
  };
  if (!LISTED_URL.test(snippet)) return urls.map((url) => fill(snippet, url));
  const listed = snippet.replace(LISTED_URL, (item) => urls.map((url) => fill(item, url)).join(""));
  return [fill(listed, urls[0])];
}

/** @param {Monitor[]} monitors */
export const monitorOptions = (monitors) =>
  monitors.map(({ name, title }) => [name, title]).sort((a, b) => a[1].localeCompare(b[1]));
