// The symbols on the timeline, and its legend.

import { h } from "../../../node/console/ui/dom.js";

/** @import { Props, VNode } from "../../../node/console/ui/dom.js" */
/** @import { Item } from "./run.js" */

// A message that takes longer is drawn as slow.
export const SLOW_MS = 200;

// Each path is centered on the origin. `offset` moves it down from the node's line.
const SYMBOLS = {
  asked: { label: "Request", path: "M-5-4H5L0 5z", offset: -12 },
  answered: { label: "Reply", path: "M-5 4H5L0-5z", offset: 12 },
  stored: { label: "Commit", path: "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0", offset: 0 },
  reverted: { label: "Stored value lost", path: "M0-7 7 0 0 7-7 0z", offset: 0 },
  stopped: { label: "Stop", path: "M-5-5H5V5H-5z", offset: 0 },
  started: { label: "Start", path: "M-4-6 6 0-4 6z", offset: 0 },
};

/** @typedef {keyof typeof SYMBOLS} SymbolName */

/** @type {Record<string, SymbolName | undefined>} */
const EVENT_SYMBOLS = {
  "is asked": "asked",
  answers: "answered",
  dies: "stopped",
  starts: "started",
};

const ARROWS = { delivered: "Message", slow: `Over ${SLOW_MS} ms`, lost: "Lost" };

const BANDS = {
  cut: "Partition",
  link: "Link, Slack or provider fault",
  crash: "Node fault",
  down: "Down",
  pause: "Paused",
  disk: "Disk fault",
  clock: "Clock fault",
  broken: "Permanent fault",
};

/**
 * @param {Item} item
 * @returns {SymbolName | undefined}
 */
export function symbolOf(item) {
  if (item.type === "event") return EVENT_SYMBOLS[item.what];
  if (item.type !== "change") return undefined;
  return item.afterRestart && item.before !== "" ? "reverted" : "stored";
}

/**
 * Draws a symbol for a point on a node's line.
 * @param {SymbolName} name
 * @param {number} x
 * @param {number} y
 * @param {Props} props
 */
export function symbol(name, x, y, props) {
  const { path, offset } = SYMBOLS[name];
  const transform = `translate(${x} ${y + offset})`;
  return h(`path.symbol.${name}`, { d: path, transform, ...props });
}

const SAMPLE = { viewBox: "-8 -8 16 16", "aria-hidden": true };

/** @param {SymbolName} name */
export const symbolIcon = (name) =>
  h("svg.key", SAMPLE, h(`path.${name}`, { d: SYMBOLS[name].path }));

export function legend() {
  const names = /** @type {SymbolName[]} */ (Object.keys(SYMBOLS));
  /** @type {(labels: Record<string, string>, kind: string, path: string) => VNode[]} */
  const keys = (labels, kind, path) =>
    Object.entries(labels).map(([name, label]) =>
      h("li", h("svg.key", SAMPLE, h(`path.${kind}.${name}`, { d: path })), label),
    );
  return h(
    "div.legend",
    h(
      "ul",
      { "aria-label": "Symbols" },
      names.map((name) => h("li", symbolIcon(name), SYMBOLS[name].label)),
      keys(ARROWS, "arrow", "M-8 0H8"),
    ),
    h("ul", { "aria-label": "Shaded areas" }, keys(BANDS, "band", "M-7-6H7V6H-7z")),
  );
}
