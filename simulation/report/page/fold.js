// A section that the reader can open. Its content is built only while it is open.

import { h } from "../../../node/console/ui/dom.js";

/** @import { Child } from "../../../node/console/ui/dom.js" */

/** @type {Map<string, boolean>} */
const choices = new Map();

/**
 * @param {string} key Unique in the page.
 * @param {boolean} startsOpen
 * @param {Child} summary
 * @param {() => Child} content
 */
export function fold(key, startsOpen, summary, content) {
  const open = choices.get(key) ?? startsOpen;
  /** @param {Event} event */
  const onclick = (event) => {
    event.preventDefault();
    choices.set(key, !open);
  };
  return h("details.fold", { key, open }, h("summary", { onclick }, summary), open && content());
}

/**
 * Shows the first `count` items, and folds the rest.
 * @template Item
 * @param {string} key
 * @param {Item[]} items
 * @param {number} count
 * @param {(items: Item[]) => Child} draw
 */
export const firstAndRest = (key, items, count, draw) => [
  draw(items.slice(0, count)),
  items.length > count &&
    fold(key, false, `${items.length - count} more`, () => draw(items.slice(count))),
];
