// What the cards of the home screen share.

import { h } from "../../ui/dom.js";

/** @import { Child } from "../../ui/dom.js" */

/**
 * @param {string} path
 * @param {string} text
 */
export const moreLink = (path, text) => h("a.small", { href: `#${path}` }, text);

/** @param {string} text */
export const noneView = (text) => h("p.card-body.muted", text);

/** @param {number} count Of the rows that are not shown. */
export const restView = (count) =>
  count > 0 && h("p.card-foot.muted", `And ${count.toLocaleString()} more`);

/**
 * @param {Child[]} rows
 * @param {string} none
 * @param {number} total Including those that are not shown.
 */
export const listView = (rows, none, total) => [
  rows.length > 0 ? h("ul.items", rows) : noneView(none),
  restView(total - rows.length),
];
