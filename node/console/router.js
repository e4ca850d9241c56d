// The address after "#": a path and a query, such as "#/incidents?state=open".

import { queryString } from "./api/client.js";

/** @import { Query } from "./api/client.js" */
/** @import { Child } from "./ui/dom.js" */
/** @typedef {{parts: string[], query: URLSearchParams}} Route */
/** @typedef {{title: string, view: () => Child}} Page */

/** @param {string} part */
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** @returns {Route} */
export function currentRoute() {
  const [path, ...query] = location.hash.slice(1).split("?");
  const parts = path.split("/").filter(Boolean).map(decode);
  return { parts, query: new URLSearchParams(query.join("?")) };
}

/**
 * Changes the address without opening a page or adding to the browser's history.
 * @param {string} path
 * @param {Query} [query]
 */
export function replaceAddress(path, query = {}) {
  const hash = `#${path}${queryString(query)}`;
  if (hash !== location.hash) history.replaceState(null, "", hash);
}
