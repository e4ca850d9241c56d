// What the list of incidents says about a search, and about the filters of a link from Insights.

import { h } from "../ui/dom.js";
import { dateTime, titleOf } from "../ui/format.js";
import { button } from "../ui/widgets.js";

/** @import { Summary } from "../api/types.js" */

/** @param {string} time */
const timeText = (time) => (Number.isNaN(Date.parse(time)) ? time : dateTime(time));

/** @type {Record<string, (value: string, nameOf: (id: string) => string) => string>} */
const PHRASES = {
  since: (time) => `started from ${timeText(time)}`,
  until: (time) => `started before ${timeText(time)}`,
  alert: (name) => `with the alert ${name}`,
  paged: (id, nameOf) => `that paged ${nameOf(id)}`,
  at_night: () => "at night",
  acknowledged: (flag) => `${flag === "true" ? "with" : "without"} an acknowledged page`,
  mark: (mark) => `without drills${mark === "none" ? ", false alarms or duplicates" : ""}`,
};

/** The filters that have no control in the toolbar. */
export const LINKED_FILTERS = Object.keys(PHRASES);

/**
 * @param {Record<string, string>} filters
 * @param {(id: string) => string} nameOf
 * @param {() => void} clear
 */
export function linkedFiltersView(filters, nameOf, clear) {
  const set = LINKED_FILTERS.filter((name) => filters[name]);
  const phrases = set.map((name) => PHRASES[name](filters[name], nameOf));
  return (
    set.length > 0 &&
    h(
      "div.row",
      h("p.grow.muted.prose", `Incidents ${phrases.join(", ")}.`),
      button("Show all", { class: "compact", onclick: clear }),
    )
  );
}

/**
 * @param {string} text
 * @param {string} search
 */
function highlighted(text, search) {
  const words = search.split(/\s+/).filter(Boolean);
  if (words.length === 0) return text;
  const escaped = words.map((word) => word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  return text
    .split(new RegExp(`(${escaped.join("|")})`, "i"))
    .map((part, index) => (index % 2 === 0 ? part : h("mark", part)));
}

/**
 * Shows where a search matched, unless the row shows that already.
 * @param {Summary} incident
 * @param {string} search
 */
export function matchesView({ matches = [] }, search) {
  return matches
    .filter((match) => !["title", "name"].includes(match.in))
    .map(({ in: place, label, text }) => {
      const where = titleOf(place) + (label && (place === "task" ? ` #${label}` : `, ${label}`));
      return h("p.match", h("span.muted", `${where}: `), highlighted(text, search));
    });
}
