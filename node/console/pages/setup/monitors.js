// How to connect each kind of monitor. The API lists them.

/** @import { Monitor } from "../../api/types.js" */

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
