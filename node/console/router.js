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

/** The address of the open page. "hashchange" fires some time after the address has changed. */
let pageAddress = location.hash;
window.addEventListener("hashchange", () => (pageAddress = location.hash));

/**
 * Changes the address without opening a page or adding to the browser's history. Does nothing if
 * the user has just gone to another page.
 * @param {string} path
 * @param {Query} [query]
 */
export function replaceAddress(path, query = {}) {
  const hash = `#${path}${queryString(query)}`;
  if (location.hash !== pageAddress || hash === pageAddress) return;
  history.replaceState(null, "", hash);
  pageAddress = location.hash;
}
