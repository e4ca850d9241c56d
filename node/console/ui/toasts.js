// Short messages in the corner of the window.

import { h, redraw } from "./dom.js";
import { icon } from "./icons.js";
import { button, iconButton, prose } from "./widgets.js";

/** @typedef {{label: string, run: () => unknown}} ToastAction */
/**
 * @typedef {{id: number, text: string, failed: boolean, action?: ToastAction,
 *   choices: ToastAction[], topic?: string, isMarkup?: boolean}} Toast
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
 * @param {{failed?: boolean, stays?: boolean, action?: ToastAction, choices?: ToastAction[],
 *   topic?: string, isMarkup?: boolean}} [options] `choices` stand below the text. `isMarkup`
 *   is for a reply that has Slack's formatting marks.
 */
export function toast(text, { failed = false, stays = failed, choices = [], ...rest } = {}) {
  const id = ++lastId;
  const others = toasts.filter((each) => !rest.topic || each.topic !== rest.topic);
  toasts = [...others, { id, text, failed, choices, ...rest }].slice(-TOASTS_MAX);
  if (!stays) setTimeout(() => dismiss(id), TOAST_MS);
  redraw();
}

export function clearToasts() {
  toasts = [];
}

/**
 * @param {number} id
 * @param {ToastAction} action
 */
function actionButton(id, { label, run }) {
  const onclick = () => {
    dismiss(id);
    return run();
  };
  return button(label, { class: "compact", onclick });
}

export function toastsView() {
  return h(
    "div.toasts",
    { role: "log", "aria-label": "Messages" },
    toasts.map(({ id, text, failed, action, choices, isMarkup }) =>
      h(
        "div.toast",
        { key: id, class: failed ? "danger" : "accent" },
        icon(failed ? "alert" : "info"),
        h(
          "div.grow.stack.tight",
          h("span.prose", isMarkup ? prose(text) : text),
          choices.length > 0 &&
            h(
              "div.row",
              choices.map((choice) => actionButton(id, choice)),
            ),
        ),
        action && actionButton(id, action),
        iconButton("close", "Dismiss", { onclick: () => dismiss(id) }),
      ),
    ),
  );
}
