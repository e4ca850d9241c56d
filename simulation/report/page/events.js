// The list of the window's events, and the details of the selected one.

import { h } from "../../../node/console/ui/dom.js";
import { plural, titleOf } from "../../../node/console/ui/format.js";
import { moveFocus } from "../../../node/console/ui/shortcuts.js";
import { badge, card, empty, searchBox } from "../../../node/console/ui/widgets.js";
import { describe, nodeOf, timeText, valueText } from "./describe.js";
import { symbolIcon, symbolOf } from "./symbols.js";
import { between, changes, commands, events, faults, messages, nodeTitle } from "./run.js";
import { view } from "./view.js";

/** @import { Comparison } from "./describe.js" */
/** @import { Item } from "./run.js" */

// More rows would make moving the window slow.
const ROWS_MAX = 400;

/** @type {Record<string, number | undefined>} */
const ROW_STEPS = { ArrowDown: 1, ArrowUp: -1 };

/** @param {Item} item */
function matchesFilter(item) {
  if (view.filter === "") return true;
  const { title, text } = describe(item);
  return `${nodeOf(item)} ${title} ${text}`.toLowerCase().includes(view.filter.toLowerCase());
}

/** @returns {Item[]} */
function listedItems() {
  const { from, to } = view;
  return [
    ...faults.filter(({ at, until }) => view.shows(at, until)),
    ...commands.filter(({ at }) => view.shows(at)),
    ...between(events, from, to),
    ...between(changes, from, to),
    ...(view.listsMessages ? between(messages, from, to) : []),
  ]
    .filter(matchesFilter)
    .sort((a, b) => a.at - b.at);
}

/**
 * @param {Item} item
 * @param {boolean} isTabStop The list has one. The arrow keys reach the other rows.
 */
function row(item, isTabStop) {
  const { title, text } = describe(item);
  const symbol = symbolOf(item);
  return h(
    "li",
    h(
      "button.event",
      {
        type: "button",
        "data-row": true,
        tabindex: isTabStop ? 0 : -1,
        "aria-current": item === view.selected ? "true" : null,
        onclick: () => view.select(item),
      },
      h("span.time.muted", timeText(item.at)),
      h("strong", nodeOf(item)),
      h("span", symbol && symbolIcon(symbol)),
      h("span.summary", h("span.title", title), " ", h("bdi.muted", text)),
    ),
  );
}

/** @param {KeyboardEvent} event */
function moveInList(event) {
  const step = ROW_STEPS[event.key];
  if (!step) return;
  event.preventDefault();
  moveFocus(document.querySelectorAll("[data-row]"), step);
}

export function eventsCard() {
  const items = listedItems();
  const shown = items.slice(0, ROWS_MAX);
  const tabStop = shown.find((item) => item === view.selected) ?? shown[0];
  const toggle = () => (view.listsMessages = !view.listsMessages);
  const omitted = plural(items.length - shown.length, "more event");
  return card(
    "Events in this window",
    [
      h(
        "label.check.small",
        h("input", { type: "checkbox", checked: view.listsMessages, onchange: toggle }),
        "Messages",
      ),
      searchBox("Filter events", view.filter, (text) => (view.filter = text)),
    ],
    shown.length > 0
      ? h(
          "ol.events",
          // The key resets the scroll position when the window moves.
          { key: `${view.from} ${view.span}`, onkeydown: moveInList },
          shown.map((item) => row(item, item === tabStop)),
        )
      : empty("search", "No events", view.filter ? "Try another filter." : "Move the window."),
    items.length > shown.length && h("p.note", `Zoom in or filter to see ${omitted}.`),
  );
}

/** @param {Comparison} comparison */
function comparisonView({ path, left, right }) {
  /** @type {(id: string, side: string[]) => ReturnType<typeof h>} */
  const entry = (id, [name, value]) =>
    h(
      "div",
      h("dt", { id: `${id}-name` }, titleOf(name)),
      h("dd.mono.prose", { id, class: value === "" && "muted" }, valueText(value)),
    );
  return h(
    "dl.comparison",
    entry("difference-path", ["path", path]),
    entry("difference-left", left),
    entry("difference-right", right),
  );
}

/** @param {Item} item */
function detailsView(item) {
  const { title, text, comparison } = describe(item);
  return h(
    "div.card-body.stack.tight",
    h(
      "div.row",
      h("h3", { id: "what" }, title),
      nodeOf(item) && badge("neutral", nodeTitle(nodeOf(item))),
      h("span.time.muted.small", { id: "when" }, timeText(item.at)),
    ),
    item.type !== "change" && h("p.prose", { id: "detail" }, text),
    comparison && comparisonView(comparison),
  );
}

export function detailsCard() {
  return card(
    "Details",
    null,
    h(
      "div",
      { "aria-live": "polite" },
      view.selected
        ? detailsView(view.selected)
        : empty("info", "Nothing selected", "Select an event, or anything on the timeline."),
    ),
  );
}
