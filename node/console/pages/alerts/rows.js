// The look of a table of alerts, which is that of the list of incidents.

import { incidentPath } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { button } from "../../ui/widgets.js";
import { serviceLabel } from "./status.js";

/** @import { Settings } from "../../api/types.js" */
/** @import { Child, Props } from "../../ui/dom.js" */
/**
 * @typedef {object} Line
 * @property {string} key Stays the same while the row is shown.
 * @property {string} title
 * @property {string} path Where a press on the row leads.
 * @property {Child} state
 * @property {Child} time
 * @property {boolean} [isPressing] Makes the title bold.
 * @property {Child} [selector]
 * @property {Child} [details] Below the title.
 * @property {Child} [severity]
 * @property {Child} [actions]
 * @property {Props["onkeydown"]} [onkeydown]
 */

const MEMBERS_PER_STEP = 50;

/** @type {Map<string, number>} How many alerts each expanded row shows, by its key. */
const expanded = new Map();
window.addEventListener("hashchange", () => expanded.clear());

/**
 * @param {string} label
 * @param {Child[]} rows
 * @param {{state?: string, selector?: Child}} [headings] `selector` selects all rows.
 */
export const tableView = (label, rows, { state = "State", selector } = {}) =>
  h(
    "div.alert-table",
    h(
      "div.incident-row.headings",
      { class: selector && "selects" },
      h("div.lead", selector, h("span", { "aria-hidden": true }, "Alert")),
      ["Severity", state, "Started"].map((text) => h("span", { "aria-hidden": true }, text)),
    ),
    h("ul", { "aria-label": label }, rows),
  );

/**
 * @param {{service: string | null, incident?: string | null}} alert
 * @param {Settings | null} settings
 */
export const placeView = ({ service, incident }, settings) => [
  service && h("bdi", serviceLabel(service, settings)),
  incident && h("a.aside", { href: `#${incidentPath(incident)}` }, "Open its incident"),
];

/**
 * @param {Line} line
 * @param {Child} [expander]
 */
const cellsView = (line, expander) =>
  h(
    "div.incident-row",
    { class: line.isPressing && "open", onkeydown: line.onkeydown },
    h(
      "div.lead",
      line.selector,
      h(
        "div.subject",
        h("a.prose", { href: `#${line.path}`, "data-row": true }, line.title),
        h("div.row.muted.small.details", expander, line.details),
      ),
    ),
    h("div.severity", line.severity),
    h("div.state", line.state),
    h("div.muted.started", line.time),
    h("div.actions", line.actions),
  );

/**
 * @template Member
 * @param {Line} line
 * @param {Member[]} [members] If there are several, the row can be expanded to list them.
 * @param {(member: Member) => Line} [lineOf]
 * @returns {Child}
 */
export function rowView(line, members = [], lineOf = () => line) {
  const { key, title } = line;
  const shown = members.length > 1 ? (expanded.get(key) ?? 0) : 0;
  const expander =
    members.length > 1 &&
    button([icon(shown ? "down" : "right"), plural(members.length, "alert")], {
      class: "compact expander",
      "aria-expanded": shown > 0,
      onclick: () => expanded.delete(key) || expanded.set(key, MEMBERS_PER_STEP),
    });
  const rest = members.length - shown;
  const onclick = () => expanded.set(key, shown + MEMBERS_PER_STEP);
  return h(
    "li",
    { key, tabindex: -1, "aria-label": title },
    cellsView(line, expander),
    shown > 0 &&
      h(
        "ul.members",
        members.slice(0, shown).map((member) => rowView(lineOf(member))),
        rest > 0 && h("li.card-foot", button(`Show more (${rest.toLocaleString()})`, { onclick })),
      ),
  );
}
