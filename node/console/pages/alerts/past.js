// The search among past and present firings.
import { queryString } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { replaceAddress } from "../../router.js";
import { h } from "../../ui/dom.js";
import {
  banner,
  button,
  empty,
  field,
  loaded,
  pageHead,
  searchBox,
  select,
  tabs,
} from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { PastTable } from "./past_table.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory, Firings } from "../../api/types.js" */

const POLL_MS = 15_000;
const FIRINGS_PER_PAGE = 200; // A group of alerts is one row.
const TYPING_PAUSE_MS = 250;
const FILTERS = ["q", "service", "person", "from", "to", "after"];

/** @param {string} current */
export const alertTabs = (current) =>
  tabs(
    "Alerts",
    [
      ["/alerts", "Firing"],
      ["/alerts/past", "History"],
    ],
    current,
  );

/**
 * @param {string} day Such as "2026-03-04", or empty.
 * @param {string} clock In the browser's zone.
 */
const instantOf = (day, clock) => new Date(`${day}T${clock}`).toJSON();

/**
 * @param {AbortSignal} signal
 * @param {URLSearchParams} query
 * @returns {import("../../router.js").Page}
 */
export function pastAlertsPage(signal, query) {
  const filter = Object.fromEntries(FILTERS.map((name) => [name, query.get(name) ?? ""]));
  /** @type {Resource<Directory>} */
  const directory = resourceAt(signal, "/directory");
  /** @type {Resource<Firings>} */
  const found = resourceAt(signal, "/firings", () => {
    const { from, to, ...rest } = filter;
    const period = { since: instantOf(from, "00:00"), until: instantOf(to, "23:59:59.999") };
    return { ...rest, ...period, limit: FIRINGS_PER_PAGE };
  });
  void directory.load();
  found.poll(POLL_MS);
  const settings = loadSettings(signal);
  const table = new PastTable(signal);
  let timer = 0;

  /** @param {string} name */
  const setter = (name) => (/** @type {string} */ value) => {
    Object.assign(filter, { [name]: value, after: "" });
    replaceAddress("/alerts/past", filter);
    clearTimeout(timer);
    timer = window.setTimeout(() => found.load(), TYPING_PAUSE_MS);
  };
  /** @type {(label: string, name: string, options: string[][]) => import("../../ui/dom.js").Child} */
  const choice = (label, name, options) =>
    field(label, select(options, filter[name], setter(name)));
  /** @type {(label: string, name: string) => import("../../ui/dom.js").Child} */
  const day = (label, name) =>
    field(
      label,
      h("input.input", {
        type: "date",
        value: filter[name],
        onchange: (/** @type {{target: HTMLInputElement}} */ { target }) =>
          setter(name)(target.value),
      }),
    );

  function filtersView() {
    const { services = [], people = [] } = directory.data ?? {};
    const own = session.isPerson ? [["me", "You"]] : [];
    return h(
      "div.alert-filters",
      searchBox("Search titles", filter.q, setter("q")),
      choice("Service", "service", [
        ["", "All"],
        ...services.map(({ name, title }) => [name, title ?? name]),
      ]),
      choice("Paged", "person", [
        ["", "Anyone"],
        ...own,
        ...people.map(({ id, name }) => [id, name]),
      ]),
      day("From", "from"),
      day("To", "to"),
    );
  }

  /** @param {Firings} data */
  const listView = ({ firings, next }) => [
    firings.length > 0
      ? table.view("Past alerts", firings, settings.data)
      : empty(
          "search",
          "No alert matches",
          "By default, alerts are kept for 30 days after their end.",
          FILTERS.some((name) => filter[name])
            ? button("Clear filters", {
                onclick: () => FILTERS.forEach((name) => setter(name)("")),
              })
            : h("a.button", { href: "#/on-call/services" }, "Connect a monitor"),
        ),
    next &&
      h(
        "p.card-foot",
        h("a", { href: `#/alerts/past${queryString({ ...filter, after: next })}` }, "Older alerts"),
      ),
  ];

  const view = () => [
    pageHead("Alerts", "Each time that an alert has fired, the latest first."),
    alertTabs("/alerts/past"),
    filtersView(),
    found.data?.partial && banner("info", "clock", "", "This peer is still reading its alerts."),
    h("section.card", { "aria-label": "Past alerts" }, loaded(found, listView)),
  ];
  return { title: "Alert history", view };
}
