// Stepping through an incident's past. Each time on its timeline is one step.

import { h } from "../../ui/dom.js";
import { dateTime } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { button } from "../../ui/widgets.js";

/** @import { IncidentStore } from "./store.js" */

/**
 * Returns the steps' times, and the index of the one that the page shows.
 * @param {IncidentStore} store
 */
function stepsOf({ timeline, at }) {
  const times = [...new Set(timeline.data?.timeline.map((entry) => entry.at))];
  times.sort((a, b) => Date.parse(a) - Date.parse(b));
  const limit = at ? Date.parse(at) : Infinity;
  return { times, index: times.findLastIndex((time) => Date.parse(time) <= limit) };
}

/** @param {IncidentStore} store */
export function historyButton(store) {
  const toggle = () => {
    const { times } = stepsOf(store);
    return store.travel(store.at ? null : (times.at(-2) ?? times[0] ?? null));
  };
  return button([icon("clock"), "History"], {
    class: "quiet compact",
    "aria-pressed": store.at !== null,
    "aria-keyshortcuts": store.at ? null : "[",
    onclick: toggle,
  });
}

/** @param {IncidentStore} store */
export function historyBar(store) {
  if (!store.at) return null;
  const { times, index } = stepsOf(store);
  /** @param {number} step A step after the last one is the present. */
  const go = (step) => step >= 0 && store.travel(times[step] ?? null);
  return h(
    "section.history.accent",
    { "aria-label": "History" },
    h(
      "p",
      { role: "status" },
      h("strong", `As of ${dateTime(store.at, { seconds: true })}`),
      h("span.small", `Step ${index + 1} of ${times.length} · read-only`),
    ),
    h(
      "div.row.grow",
      button(icon("left"), {
        class: "square",
        "aria-label": "Earlier",
        "aria-keyshortcuts": "[",
        "aria-disabled": index <= 0,
        onclick: () => go(index - 1),
      }),
      h("input.grow", {
        type: "range",
        "aria-label": "Point in time",
        "aria-valuetext": dateTime(store.at, { seconds: true }),
        min: 0,
        max: Math.max(0, times.length - 1),
        value: `${Math.max(0, index)}`,
        oninput: (/** @type {{target: HTMLInputElement}} */ event) =>
          go(event.target.valueAsNumber),
      }),
      button(icon("right"), {
        class: "square",
        "aria-label": "Later",
        "aria-keyshortcuts": "]",
        onclick: () => go(index + 1),
      }),
    ),
    button("Back to live", { class: "primary", onclick: () => store.travel(null) }),
  );
}
