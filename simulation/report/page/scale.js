// The timeline's geometry, in CSS pixels.

import { redraw } from "../../../node/console/ui/dom.js";
import { run } from "./run.js";
import { view } from "./view.js";

// The width of the label column, and the heights of the time axis and of a lane.
export const LEFT = 124;
export const TOP = 46;
export const LANE_HEIGHT = run.nodes > 8 ? 40 : 48;
export const LANES_END = TOP + LANE_HEIGHT * run.nodes;

const WIDTH_MIN = 2 * LEFT;

export let width = 1200;

/** Makes the timeline as wide as `container`. */
export function fitTo(/** @type {Element} */ container) {
  const fitting = Math.max(WIDTH_MIN, container.clientWidth);
  if (fitting === width) return;
  width = fitting;
  redraw();
}

/** @param {number} at */
export const xOf = (at) => LEFT + ((at - view.from) / view.span) * (width - LEFT);

/** @param {number} node */
export const yOf = (node) => TOP + LANE_HEIGHT * (node + 0.5);

/** Returns the class that gives a node its color. The console has eight. */
export const colorOf = (/** @type {number} */ node) => `series-${(node % 8) + 1}`;
