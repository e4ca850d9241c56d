// What the reader is looking at: a window of time, a selected item and a filter.

import { failure, run } from "./run.js";

/** @import { Item } from "./run.js" */

/** @type {[span: number, label: string][]} */
export const SPANS = [
  [50e3, "50 ms"],
  [200e3, "200 ms"],
  [1e6, "1 s"],
  [5e6, "5 s"],
  [10e6, "10 s"],
  [60e6, "1 min"],
  [600e6, "10 min"],
];

class View {
  from = 0;
  span = 10e6;
  filter = "";
  listsMessages = false;
  /** @type {Item | null} */
  selected = null;

  get to() {
    return this.from + this.span;
  }

  get center() {
    return this.from + this.span / 2;
  }

  /** Returns whether any part of a period is in the window. */
  shows(/** @type {number} */ at, until = at) {
    return until >= this.from && at <= this.to;
  }

  /** Centers the window on `at`, as far as the ends of the run allow. */
  moveTo(/** @type {number} */ at, span = this.span) {
    this.span = span;
    this.from = Math.round(Math.max(0, Math.min(at - span / 2, run.end - span * 0.9)));
  }

  /** Moves by most of a window, so that consecutive windows overlap. */
  step(/** @type {1 | -1} */ direction) {
    this.moveTo(this.center + direction * this.span * 0.8);
  }

  /** Changes the window's length. The selected item stays in view. */
  resize(/** @type {number} */ span) {
    const at = this.selected?.at;
    this.moveTo(at !== undefined && this.shows(at) ? at : this.center, span);
  }

  /** Changes to the next longer (1) or shorter (-1) window, if there is one. */
  zoom(/** @type {1 | -1} */ direction) {
    const next = SPANS[SPANS.findIndex(([span]) => span === this.span) + direction];
    if (next) this.resize(next[0]);
  }

  select(/** @type {Item} */ item) {
    this.selected = item;
  }

  reveal(/** @type {Item} */ item, /** @type {number} */ span) {
    this.select(item);
    this.moveTo(item.at, span);
  }
}

export const view = new View();

if (failure) {
  view.reveal(failure, view.span);
} else if (run.partitions.length > 0) {
  // The first cut is near the left edge, so that the window shows what follows it.
  view.moveTo(Math.min(...run.partitions.map(({ began }) => began)) + view.span * 0.4);
}
