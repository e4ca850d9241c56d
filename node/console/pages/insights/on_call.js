// The on-call report: each person's hours, pages and time in incidents for one month.

import { apiUrl, request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { replaceAddress } from "../../router.js";
import { h } from "../../ui/dom.js";
import { TeamChoice } from "../../ui/team_choice.js";
import { empty, loaded, pageHead, person, select, table } from "../../ui/widgets.js";

/**
 * @typedef {{person: import("../../api/types.js").Person, hours: number, night_hours: number,
 *   weekend_hours: number, pages: number, night_pages: number, incident_hours: number}} Row
 * @typedef {{from: string, to: string, ended: boolean, people: Row[]}} Report
 */

export const REPORT_PATH = "/insights/on-call";
const MONTHS_OFFERED = 13;
const MONTH_NAME = new Intl.DateTimeFormat(undefined, {
  month: "long",
  year: "numeric",
  timeZone: "UTC",
});
/** @type {[Exclude<keyof Row, "person">, string][]} */
const COLUMNS = [
  ["hours", "Hours"],
  ["night_hours", "At night"],
  ["weekend_hours", "Weekends"],
  ["pages", "Pages"],
  ["night_pages", "Night pages"],
  ["incident_hours", "Hours in incidents"],
];

/** Returns pairs such as ["2026-03", "March 2026"], from the present month back. */
function recentMonths() {
  const now = new Date();
  return Array.from({ length: MONTHS_OFFERED }, (_, back) => {
    const start = new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - back));
    return [start.toJSON().slice(0, 7), MONTH_NAME.format(start)];
  });
}

/** @param {Report} report */
function reportView({ ended, people }) {
  if (people.length === 0) {
    const text = "Nobody was on call, paged or in an incident in this month.";
    return h("div.card", empty("calendar", "Nothing to report", text));
  }
  const rows = people.map((row) => ({
    key: row.person.id,
    cells: [person(row.person), ...COLUMNS.map(([key]) => row[key].toLocaleString())],
  }));
  const headings = ["Person", ...COLUMNS.map(([, heading]) => heading)];
  return [
    h("div.card", table("On-call report", headings, rows, { scrolls: true })),
    h(
      "p.muted.small.footnote",
      !ended && "The hours include this month's coming shifts. ",
      "A month begins at 00:00 UTC. Nights are from 22:00 to 06:00 in each person's time zone. ",
      !session.isOperator && "Private alerts and incidents count only if you may see them.",
    ),
  ];
}

/**
 * @param {AbortSignal} signal
 * @param {URLSearchParams} query
 * @returns {import("../../router.js").Page}
 */
export function onCallReportPage(signal, query) {
  const months = recentMonths();
  let [month] = months.find(([each]) => each === query.get("month")) ?? months[1];
  const team = new TeamChoice();
  /** @type {Resource<Report>} */
  const report = new Resource(signal, async () =>
    request("GET", "/on-call/report", { query: { month, team: await team.load() }, signal }),
  );
  void report.load();

  /** @param {string} value */
  function setMonth(value) {
    month = value;
    replaceAddress(REPORT_PATH, { month });
    return report.load();
  }

  const csvUrl = () => apiUrl("/on-call/report", { month, team: team.value, format: "csv" });
  const view = () => [
    pageHead("On-call report", "What on-call has cost each person."),
    h(
      "div.row",
      select(months, month, setMonth, { "aria-label": "Month" }),
      team.view(() => report.load()),
      h("a.button", { href: csvUrl(), download: "" }, "Download CSV"),
    ),
    loaded(report, reportView),
  ];
  return { title: "On-call report", view };
}
