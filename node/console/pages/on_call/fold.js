// A part of a page or a form that is folded away.

import { h } from "../../ui/dom.js";

/** @import { Child } from "../../ui/dom.js" */

/**
 * It opens when a field in it is refused, because the browser cannot point at a hidden one.
 * @param {Child} label
 * @param {unknown} isOpen At first, and whenever this changes.
 * @param {...Child} content
 */
export function fold(label, isOpen, ...content) {
  const hook = (/** @type {HTMLElement} */ part) => part.addEventListener("invalid", unfold, true);
  const props = { open: Boolean(isOpen), hook };
  return h("details.fold", props, h("summary", label), h("div.stack", content));
}

/** @param {Event} event */
function unfold({ currentTarget }) {
  if (currentTarget instanceof HTMLDetailsElement) currentTarget.open = true;
}

/**
 * @param {string} title
 * @param {unknown} isOpen At first, and whenever this changes.
 * @param {...Child} content
 */
export const foldedCard = (title, isOpen, ...content) =>
  h(
    "section.card",
    { "aria-label": title, tabindex: -1 },
    h("details.folded-card", { open: Boolean(isOpen) }, h("summary", h("h2", title)), content),
  );
