// The drawing of the current window: a lane for each node, with faults, messages and symbols.

import { h } from "../../../node/console/ui/dom.js";
import { CHARTS_END, charts } from "./charts.js";
import { describe, timeText } from "./describe.js";
import { SLOW_MS, symbol, symbolOf } from "./symbols.js";
import {
  between,
  changes,
  divergence,
  events,
  failure,
  faults,
  messages,
  nodeNames,
  nodeTitle,
  outages,
  run,
} from "./run.js";
import { LANES_END, LANE_HEIGHT, LEFT, TOP, colorOf, width, xOf, yOf } from "./scale.js";
import { view } from "./view.js";

/** @import { Item, Message } from "./run.js" */

// The most arrows, and the most symbols, that one window draws. More would make moving it slow.
const DRAWN_MAX = 2500;

const healings = new Set([
  ...run.partitions.filter(({ ending }) => ending === "healed").map(({ ended }) => ended),
  ...(run.healed !== null && run.healed <= run.end ? [run.healed] : []),
]);

/** @param {Item} item */
const selectable = (item) => ({
  class: item === view.selected && "selected",
  onclick: () => view.select(item),
});

function axis() {
  const step = view.span / (width < 500 ? 2 : width < 1000 ? 5 : 10);
  const digits = step >= 1e6 ? 0 : 3;
  const ticks = [];
  for (let at = Math.ceil(view.from / step) * step; at < view.to; at += step) {
    const x = xOf(at);
    ticks.push(
      h("path.grid", { d: `M${x} 8V${CHARTS_END}` }),
      x < width - 56 && h("text", { x: x + 5, y: 19 }, timeText(at, digits)),
    );
  }
  return h("g", ticks);
}

/**
 * @param {{at: number, until: number}} period
 * @param {number} node
 */
function band({ at, until }, node) {
  const x = Math.max(LEFT, xOf(at));
  const length = Math.max(2, Math.min(width, xOf(until)) - x);
  return h("rect", { x, y: yOf(node) - LANE_HEIGHT / 2, width: length, height: LANE_HEIGHT });
}

function bands() {
  /** @param {{at: number, until: number}} period */
  const isShown = ({ at, until }) => view.shows(at, until);
  return h(
    "g",
    faults.filter(isShown).map((fault) =>
      h(
        `g.band.${fault.group}`,
        selectable(fault),
        h("title", `${timeText(fault.at)} ${describe(fault).text}`),
        fault.nodes.map((node) => band(fault, node)),
      ),
    ),
    h(
      "g.band.down",
      outages.filter(isShown).map((outage) => band(outage, outage.node)),
    ),
  );
}

function lanes() {
  return nodeNames.map((name, node) => [
    h("circle.swatch", { class: colorOf(node), cx: 20, cy: yOf(node), r: 4 }),
    h("text.label", { x: 31, y: yOf(node) + 4 }, nodeTitle(name)),
    h("path.lane", { d: `M${LEFT} ${yOf(node)}H${width}` }),
  ]);
}

/**
 * A vertical line, with a label on the given side unless that would leave the drawing.
 * @param {number | undefined} at
 * @param {string} tone
 * @param {string} label
 * @param {1 | -1} side
 */
function milestone(at, tone, label, side) {
  if (at === undefined || !view.shows(at)) return null;
  const x = xOf(at);
  const direction = x > width - 110 ? -1 : side;
  const anchor = direction > 0 ? "start" : "end";
  return h(
    "g.milestone",
    { class: tone },
    h("path", { d: `M${x} ${TOP - 18}V${CHARTS_END}` }),
    h("text", { x: x + 6 * direction, y: TOP - 7, "text-anchor": anchor }, label),
  );
}

/** A lost message is drawn as a short arrow that stops on the way. */
const arrowEnd = (/** @type {Message} */ message) => message.arrived ?? message.at + view.span / 40;

/** @param {Message} message */
function arrow(message) {
  const { at, node, to, arrived } = message;
  const kind = arrived === null ? "lost" : arrived - at > SLOW_MS * 1000 ? "slow" : "delivered";
  const y = yOf(node) + (yOf(to) - yOf(node)) * (arrived === null ? 0.6 : 1);
  const d = `M${xOf(at)} ${yOf(node)}L${xOf(arrowEnd(message))} ${y}`;
  return h(
    "g.message",
    selectable(message),
    h("path.target", { d }),
    h(`path.arrow.${kind}`, { d, "marker-end": `url(#${kind})` }),
  );
}

/** Returns the items that have a symbol. The values of one commit share one. Events are on top. */
function itemsWithSymbols() {
  const commits = between(changes, view.from, view.to).filter((change, index, all) => {
    const previous = all[index - 1];
    return previous?.at !== change.at || previous.node !== change.node || change.afterRestart;
  });
  return [...commits, ...between(events, view.from, view.to)].flatMap((item) => {
    const name = symbolOf(item);
    return name ? [{ item, name }] : [];
  });
}

function definitions() {
  /** @type {(id: string, refX: number, d: string) => ReturnType<typeof h>} */
  const marker = (id, refX, d) =>
    h(
      "marker",
      { id, refX, refY: 3, orient: "auto", markerUnits: "userSpaceOnUse", overflow: "visible" },
      h(`path.tip.${id}`, { d }),
    );
  return h(
    "defs",
    marker("delivered", 6, "M0 .5 6 3 0 5.5z"),
    marker("slow", 6, "M0 0 6 3 0 6z"),
    marker("lost", 3, "M0 0 6 6M6 0 0 6"),
    h("clipPath", { id: "lanes" }, h("rect", { x: LEFT, width, height: LANES_END })),
  );
}

/** Returns the drawing, and how many arrows and symbols it omits. */
export function diagram() {
  const arrows = messages.filter((message) => view.shows(message.at, arrowEnd(message)));
  const symbols = itemsWithSymbols();
  const label = `Activity of the nodes from ${timeText(view.from, 3)} to ${timeText(view.to, 3)}`;
  const drawing = h(
    "svg.diagram",
    { width, height: CHARTS_END, role: "img", "aria-label": label },
    definitions(),
    axis(),
    bands(),
    lanes(),
    charts(),
    milestone(view.selected?.at, "accent", "", 1),
    [...healings].map((at) => milestone(at, "success", "Healed", -1)),
    milestone(divergence?.at, "warning", "First divergence", -1),
    milestone(failure?.at, "danger", "Failure", 1),
    h("g", { "clip-path": "url(#lanes)" }, arrows.slice(0, DRAWN_MAX).map(arrow)),
    h(
      "g",
      symbols
        .slice(-DRAWN_MAX)
        .map(({ item, name }) => symbol(name, xOf(item.at), yOf(item.node), selectable(item))),
    ),
  );
  return {
    drawing,
    omittedArrows: Math.max(0, arrows.length - DRAWN_MAX),
    omittedSymbols: Math.max(0, symbols.length - DRAWN_MAX),
  };
}
