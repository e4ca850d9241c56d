// Short messages in the corner of the window.

import { h, redraw } from "./dom.js";
import { icon } from "./icons.js";
import { button, iconButton, prose } from "./widgets.js";

/** @typedef {{label: string, run: () => unknown}} ToastAction */
/**
 * @typedef {{id: number, text: string, failed: boolean, action?: ToastAction,
 *   topic?: string, isMarkup?: boolean}} Toast
 */

const TOASTS_MAX = 4;
const TOAST_MS = 8000;

/** @type {Toast[]} */
let toasts = [];
let lastId = 0;

/** @param {number} id */
function dismiss(id) {
  toasts = toasts.filter((each) => each.id !== id);
  redraw();
}

/**
 * A message about a failure stays until it is dismissed. One with a `topic` replaces the previous
 * one of that topic, because on a phone several would cover the buttons.
 * @param {string} text
 * @param {{failed?: boolean, stays?: boolean, action?: ToastAction, topic?: string,
 *   isMarkup?: boolean}} [options] `isMarkup` is for a reply that has Slack's formatting marks.
 */
export function toast(text, { failed = false, stays = failed, action, topic, isMarkup } = {}) {
  const id = ++lastId;
  const others = toasts.filter((each) => !topic || each.topic !== topic);
  toasts = [...others, { id, text, failed, action, topic, isMarkup }].slice(-TOASTS_MAX);
  if (!stays) setTimeout(() => dismiss(id), TOAST_MS);
  redraw();
}

export function clearToasts() {
  toasts = [];
}

export function toastsView() {
  return h(
    "div.toasts",
    { role: "log", "aria-label": "Messages" },
    toasts.map(({ id, text, failed, action, isMarkup }) =>
      h(
        "div.toast",
        { key: id, class: failed ? "danger" : "accent" },
        icon(failed ? "alert" : "info"),
        h("span.grow.prose", isMarkup ? prose(text) : text),
        action &&
          button(action.label, {
            class: "compact",
            onclick: () => {
              dismiss(id);
              return action.run();
            },
          }),
        iconButton("close", "Dismiss", { onclick: () => dismiss(id) }),
      ),
    ),
  );
}
