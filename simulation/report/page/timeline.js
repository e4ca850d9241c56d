// The timeline card: the diagram, and the controls that move its window.

import { h } from "../../../node/console/ui/dom.js";
import { plural } from "../../../node/console/ui/format.js";
import { button, card, iconButton, select } from "../../../node/console/ui/widgets.js";
import { timeText } from "./describe.js";
import { diagram } from "./diagram.js";
import { legend } from "./symbols.js";
import { divergence, failure, faults, run } from "./run.js";
import { fitTo } from "./scale.js";
import { SPANS, view } from "./view.js";

/**
 * @param {string} sign
 * @param {string} label
 * @param {string} key
 * @param {1 | -1} direction
 */
const zoomButton = (sign, label, key, direction) =>
  button(sign, {
    class: "quiet compact square zoom",
    title: label,
    "aria-label": label,
    "aria-keyshortcuts": key,
    onclick: () => view.zoom(direction),
  });

function controls() {
  const spans = SPANS.map(([span, label]) => [`${span}`, label]);
  return h(
    "div.row",
    iconButton("left", "Earlier", {
      id: "earlier",
      "aria-keyshortcuts": "ArrowLeft",
      onclick: () => view.step(-1),
    }),
    iconButton("right", "Later", {
      id: "later",
      "aria-keyshortcuts": "ArrowRight",
      onclick: () => view.step(1),
    }),
    zoomButton("−", "Zoom out", "-", 1),
    select(spans, `${view.span}`, (span) => view.resize(Number(span)), {
      "aria-label": "Window length",
    }),
    zoomButton("+", "Zoom in", "+", -1),
  );
}

// The whole run as a bar. A transparent slider on top of it moves the window.
function overview() {
  /** @param {number} at */
  const percent = (at) => `${(100 * Math.max(0, at)) / Math.max(1, run.end)}%`;
  /** @type {(selector: string, at: number, until: number) => ReturnType<typeof h>} */
  const period = (selector, at, until) =>
    h(selector, { x: percent(at), width: percent(Math.min(until, run.end) - at), height: "100%" });
  /** @type {(tone: string, at: number) => ReturnType<typeof h>} */
  const moment = (tone, at) =>
    h("line", { class: tone, x1: percent(at), x2: percent(at), y2: "100%" });
  return h(
    "div.overview",
    "Whole run",
    h(
      "div.track",
      h(
        "svg",
        { "aria-hidden": true },
        faults.map(({ group, at, until }) => period(`rect.band.${group}`, at, until)),
        period("rect.window", view.from, view.to),
        divergence && moment("warning", divergence.at),
        failure && moment("danger", failure.at),
      ),
      h("input", {
        type: "range",
        max: run.end,
        value: `${Math.min(run.end, view.center)}`,
        "aria-label": "Position in the run",
        "aria-valuetext": timeText(view.center, 3),
        oninput: (/** @type {{target: HTMLInputElement}} */ { target }) =>
          view.moveTo(target.valueAsNumber),
      }),
    ),
  );
}

/**
 * Lists the counts that are not zero, or returns false if there are none.
 * @param {string} lead
 * @param {Record<string, number>} counts By noun.
 */
function omissions(lead, counts) {
  const parts = Object.entries(counts).filter(([, count]) => count > 0);
  const list = parts.map(([noun, count]) => plural(count, noun)).join(", ");
  return list !== "" && h("p.note", `${lead}: ${list}.`);
}

export function scrollToTimeline() {
  document.querySelector("[aria-label=Timeline]")?.scrollIntoView();
}

export function timelineCard() {
  const { drawing, omittedArrows, omittedSymbols } = diagram();
  const [event, message, change] = run.left_out;
  const range = `${timeText(view.from, 3)} – ${timeText(view.to, 3)}`;
  return card(
    "Timeline",
    [h("span.muted.small.time", { id: "window" }, range), controls()],
    h("div.canvas", { hook: fitTo }, drawing),
    overview(),
    omissions("Zoom in to see what is not drawn", { arrow: omittedArrows, symbol: omittedSymbols }),
    omissions("Omitted from the start of the run", { event, message, change }),
    legend(),
  );
}
