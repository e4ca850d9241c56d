// Figures about the alerts and incidents that the user may see.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { replaceAddress } from "../../router.js";
import { h } from "../../ui/dom.js";
import { TeamChoice } from "../../ui/team_choice.js";
import { loaded, pageHead, select } from "../../ui/widgets.js";
import { factFilters } from "../incident/facts.js";
import { indexingNotice, loadSettings } from "../incident/labels.js";
import { alertsView } from "./alerts.js";
import { ChartView } from "./chart.js";
import { modelsSection } from "./models.js";
import { onCallReportPage, REPORT_PATH } from "./on_call.js";
import { overviewView } from "./overview.js";

/** @import { Insights } from "../../api/types.js" */

const POLL_MS = 15_000; // Each answer costs a scan of the index.
const DEFAULT_WEEKS = "12";
const WEEK_MS = 7 * 86_400_000;
const PERIODS = ["4", DEFAULT_WEEKS, "26", "52"].map((weeks) => [weeks, `Last ${weeks} weeks`]);

/**
 * @param {AbortSignal} signal
 * @param {import("../../router.js").Route} route
 * @returns {import("../../router.js").Page}
 */
export function insightsPage(signal, route) {
  if (route.parts[1] === "on-call") return onCallReportPage(signal, route.query);
  let weeks = PERIODS.find(([each]) => each === route.query.get("weeks"))?.[0] ?? DEFAULT_WEEKS;
  const scope = {
    service: route.query.get("service") ?? "",
    label: route.query.get("label") ?? "",
  };
  const settings = loadSettings(signal);
  const team = new TeamChoice();
  /** @type {Resource<Insights>} */
  const insights = new Resource(signal, async () =>
    request("GET", "/insights", { query: { team: await team.load(), weeks, ...scope }, signal }),
  );
  insights.poll(POLL_MS);
  /** @type {Resource<import("./alerts.js").AlertInsights>} */
  const alerts = new Resource(signal, async () => {
    const since = new Date(Date.now() - Number(weeks) * WEEK_MS).toJSON();
    return request("GET", "/insights/alerts", {
      query: { team: await team.load(), since },
      signal,
    });
  });
  alerts.poll(POLL_MS);
  const reload = () => Promise.all([insights.load(), alerts.load()]);
  const chart = new ChartView();
  signal.addEventListener("abort", () => chart.destroy());
  const isResponder = session.current?.user.role === "responder";
  const models = isResponder ? null : modelsSection(signal, settings, () => 7 * Number(weeks));

  /** @param {string} value */
  function setPeriod(value) {
    weeks = value;
    replaceAddress("/insights", { weeks, ...scope });
    return Promise.all([reload(), models?.reload()]);
  }

  /** @param {Record<string, string>} change */
  function narrow(change) {
    replaceAddress("/insights", { weeks, ...Object.assign(scope, change) });
    return insights.load();
  }

  const view = () => [
    pageHead(
      "Insights",
      "The alerts and incidents that you may see.",
      team.view(reload),
      select(PERIODS, weeks, setPeriod, { "aria-label": "Period" }),
      !session.current?.user.guest && h("a.button", { href: `#${REPORT_PATH}` }, "On-call report"),
    ),
    (insights.data?.partial || alerts.data?.partial) && indexingNotice(),
    h("h2", "Alerts"),
    loaded(alerts, alertsView),
    h("div.row", h("h2.grow", "Incidents"), factFilters(settings.data, scope, narrow)),
    loaded(insights, (data) => overviewView(data, settings.data, chart, scope)),
    models?.view(),
  ];
  return { title: "Insights", view };
}
