// Figures about the incidents that the user may see.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { replaceAddress } from "../../router.js";
import { TeamChoice } from "../../ui/team_choice.js";
import { loaded, pageHead, select } from "../../ui/widgets.js";
import { indexingNotice, loadSettings } from "../incident/labels.js";
import { ChartView } from "./chart.js";
import { modelsSection } from "./models.js";
import { overviewView } from "./overview.js";

/** @import { Insights } from "../../api/types.js" */

const POLL_MS = 15_000; // Each answer costs a scan of the index.
const DEFAULT_WEEKS = "12";
const PERIODS = ["4", DEFAULT_WEEKS, "26", "52"].map((weeks) => [weeks, `Last ${weeks} weeks`]);

/**
 * @param {AbortSignal} signal
 * @param {import("../../router.js").Route} route
 * @returns {import("../../router.js").Page}
 */
export function insightsPage(signal, route) {
  let weeks = PERIODS.find(([each]) => each === route.query.get("weeks"))?.[0] ?? DEFAULT_WEEKS;
  const settings = loadSettings(signal);
  const team = new TeamChoice();
  /** @type {Resource<Insights>} */
  const insights = new Resource(signal, async () =>
    request("GET", "/insights", { query: { team: await team.load(), weeks }, signal }),
  );
  insights.poll(POLL_MS);
  const chart = new ChartView();
  signal.addEventListener("abort", () => chart.destroy());
  const isResponder = session.current?.user.role === "responder";
  const models = isResponder ? null : modelsSection(signal, settings, () => 7 * Number(weeks));

  /** @param {string} value */
  function setPeriod(value) {
    weeks = value;
    replaceAddress("/insights", { weeks });
    return Promise.all([insights.load(), models?.reload()]);
  }

  const view = () => [
    pageHead(
      "Insights",
      "The incidents that you may see. Each figure links to its incidents.",
      team.view(() => insights.load()),
      select(PERIODS, weeks, setPeriod, { "aria-label": "Period" }),
    ),
    insights.data?.partial && indexingNotice(),
    loaded(insights, (data) => overviewView(data, settings.data?.severities ?? [], chart)),
    models?.view(),
  ];
  return { title: "Insights", view };
}
