// The figures that need no setup. Each links to its incidents.

import { queryString } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { duration, plural, shortDay } from "../../ui/format.js";
import { card, person, scrollable, stats } from "../../ui/widgets.js";
import { serviceTitle } from "../incident/facts.js";

/** @import { Query } from "../../api/client.js" */
/** @import { Insights, Settings, Severity, Spread, Week } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { ChartView } from "./chart.js" */

/** From the highest severity down, as on the badges. */
const SEVERITY_COLORS = ["danger", "series-3", "series-5", "series-8", "series-2", "series-7"];
const REAL = { state: "declared", mark: "none" };

/**
 * @param {Child} content
 * @param {Query} filters
 */
const link = (content, filters) => h("a", { href: `#/incidents${queryString(filters)}` }, content);

/**
 * @param {number} count
 * @param {Query} filters
 */
const countLink = (count, filters) =>
  count > 0 ? link(count.toLocaleString(), filters) : h("span.muted", "0");

/** @param {Week} week */
const totalOf = ({ severities }) => Object.values(severities).reduce((sum, n) => sum + n, 0);

/**
 * @param {string} name
 * @param {string[]} headings
 * @param {Child[][]} rows A label, and then numbers.
 */
function figureTable(name, headings, rows) {
  /** @param {number} column */
  const look = (column) => ({ class: column > 0 && "number" });
  const head = headings.map((text, column) => h("th", { scope: "col", ...look(column) }, text));
  const cells = rows.map((row) => row.map((cell, column) => h("td", look(column), cell)));
  const body = cells.map((row) => h("tr", row));
  return h(
    "div.table-wrap.figures",
    scrollable(name),
    h("table.table", h("thead", h("tr", head)), h("tbody", body)),
  );
}

/**
 * @param {Spread} spread
 * @param {Query} filters
 */
function spreadView({ incidents, median_seconds: median, p90_seconds: p90 }, filters) {
  if (median === null || p90 === null) return ["–", h("p.muted", "Nothing to measure yet")];
  return [
    link(duration(median), filters),
    h("p.muted", `Median of ${plural(incidents, "incident")}; 90% within ${duration(p90)}`),
  ];
}

/**
 * @param {Insights} insights
 * @param {Query} scope
 */
function totalsView({ since, weeks, time_to_acknowledge, time_to_resolve, follow_ups }, scope) {
  const real = { ...REAL, ...scope, since };
  const total = weeks.reduce((sum, week) => sum + totalOf(week), 0);
  const acknowledged = { ...scope, since, mark: "not_drill", acknowledged: "true" };
  return stats([
    ["Incidents", [countLink(total, real), h("p.muted", `Since ${shortDay(since)}`)]],
    ["Time to acknowledge", spreadView(time_to_acknowledge, acknowledged)],
    ["Time to resolve", spreadView(time_to_resolve, { ...real, state: "resolved" })],
    [
      "Overdue follow-ups",
      [
        h("a", { href: "#/tasks?overdue=true" }, follow_ups.overdue.toLocaleString()),
        h("p", h("a", { href: "#/tasks" }, `${follow_ups.open.toLocaleString()} open in all`)),
      ],
    ],
  ]);
}

/**
 * @param {Week[]} weeks
 * @param {Severity[]} configured
 * @param {ChartView} chart
 * @param {Query} scope
 */
function weeksView(weeks, configured, chart, scope) {
  const used = new Set(weeks.flatMap((week) => Object.keys(week.severities)));
  const others = [...used].filter((name) => !configured.some((each) => each.name === name));
  const severities = [...configured, ...others.map((name) => ({ name, label: name || "Not set" }))];
  const series = severities.map(({ name, label }, index) => ({
    name: label,
    color: SEVERITY_COLORS[index % SEVERITY_COLORS.length],
    values: weeks.map((week) => week.severities[name] ?? 0),
  }));
  const labels = weeks.map(({ since }) => shortDay(since));
  const rows = weeks.toReversed().map((week) => {
    const filters = { ...REAL, ...scope, since: week.since, until: week.until };
    const counts = severities.map(({ name }, index) => {
      const count = week.severities[name] ?? 0;
      // The list filters only by the configured severities.
      return index < configured.length ? countLink(count, { ...filters, severity: name }) : count;
    });
    return [h("span.nowrap", shortDay(week.since)), ...counts, countLink(totalOf(week), filters)];
  });
  const title = "Incidents by week and severity";
  return card(
    title,
    null,
    h(
      "div.card-body.card-grid",
      chart.view(
        { kind: "columns", stacked: true, seconds: false, labels, series, omitted: false },
        `${title}. The table has the figures.`,
      ),
      figureTable(title, ["Week of", ...severities.map(({ label }) => label), "All"], rows),
    ),
  );
}

/**
 * @param {string} title
 * @param {string[]} headings
 * @param {Child[][]} rows
 * @param {string} none
 */
export const ranking = (title, headings, rows, none) =>
  card(
    title,
    null,
    h("div.card-body", rows.length > 0 ? figureTable(title, headings, rows) : h("p.muted", none)),
  );

/**
 * @param {Insights} insights
 * @param {Settings | null} settings
 * @param {Query} scope
 */
function factRankings({ since, services = [], fields = [] }, settings, scope) {
  /** @type {(text: string, count: number, filter: Query) => Child[]} */
  const row = (text, count, filter) => [
    h("span.prose", text),
    countLink(count, { ...REAL, ...scope, since, ...filter }),
  ];
  const byService = services.map(({ name, incidents }) =>
    row(serviceTitle(name, settings), incidents, { service: name }),
  );
  return [
    services.length > 0 && ranking("Incidents by service", ["Service", "Incidents"], byService, ""),
    fields.map(({ name, label, values }) => {
      const rows = values.map(({ value, incidents }) =>
        row(value, incidents, { label: `${name}=${value}` }),
      );
      return ranking(`Incidents by ${label}`, [label, "Incidents"], rows, "No incident has one.");
    }),
  ];
}

/**
 * @param {Insights} insights
 * @param {Settings | null} settings
 * @param {ChartView} chart
 * @param {Query} scope The service and the label that the figures are narrowed to.
 */
export function overviewView(insights, settings, chart, scope) {
  const period = { ...scope, since: insights.since, mark: "not_drill" };
  const alerts = insights.alerts.map(({ name, firings, incidents }) => [
    h("span.prose", name),
    countLink(firings, { ...period, alert: name }),
    countLink(incidents, { ...period, alert: name }),
  ]);
  const pages = insights.pages.map(({ person: who, pages: count, at_night }) => [
    person(who),
    countLink(count, { ...period, paged: who.id }),
    countLink(at_night, { ...period, paged: who.id, at_night: "true" }),
  ]);
  return [
    totalsView(insights, scope),
    weeksView(insights.weeks, settings?.severities ?? [], chart, scope),
    h(
      "div.card-grid",
      factRankings(insights, settings, scope),
      ranking("Alerts in incidents", ["Alert", "Firings", "Incidents"], alerts, "None."),
      ranking("Pages in incidents", ["Person", "Pages", "At night"], pages, "None."),
    ),
  ];
}
