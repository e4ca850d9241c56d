// Draws the HTML that a peer has rendered from Markdown. Only known elements and the targets of web
// links are taken from it, so the page stays safe even if the renderer has a fault.

import { h } from "./dom.js";
import { scrollable } from "./widgets.js";

/** @import { Child } from "./dom.js" */

const ELEMENTS = new Set(
  "blockquote br code del em h3 h4 h5 h6 hr li p pre strong tbody td th thead tr ul".split(" "),
);

/**
 * @param {Node} node
 * @returns {Child}
 */
function draw(node) {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : null;
  const tag = node.localName;
  const children = [...node.childNodes].map(draw);
  const href = node.getAttribute("href") ?? "";
  if (tag === "a" && /^(https?|mailto):/i.test(href)) {
    return h("a", { href, title: href, target: "_blank", rel: "noopener noreferrer" }, children);
  }
  if (tag === "ol") return h("ol", { start: node.getAttribute("start") }, children);
  if (tag === "table") return h("div.table-wrap", scrollable("A"), h("table.table", children));
  return ELEMENTS.has(tag) ? h(tag, children) : children;
}

/** @param {string} html */
export const markdownView = (html) =>
  h("div.markdown", draw(new DOMParser().parseFromString(html, "text/html").body));
