// One alert, with all that its monitor has sent.

import { Resource, resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { dateTime, plural, titleOf } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { banner, card, loaded, verbatim } from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { briefingView, runbookOf } from "./briefing.js";
import { AlertActions, alertPath } from "./commands.js";
import { groupsOf, headlineOf, loadFiring, pollMsFor } from "./groups.js";
import { AlertHistory } from "./history.js";
import { tableView } from "./rows.js";
import { attentionView, byNeed, factsView } from "./status.js";
import { groupRow } from "./table.js";

/** @import { Alert, WholeAlert } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */

const POLL_MS = 2000;
const GROUP_POLL_MS = 4000;

/** @param {[string, Child][]} pairs */
const pairsView = (pairs) =>
  h(
    "dl.card-body.pairs",
    pairs.map(([name, value]) => [h("dt.muted.prose", name), h("dd", value)]),
  );

/**
 * The monitor chooses the label, so the host is shown beside it.
 * @param {WholeAlert["links"][number]} link
 */
function linkView({ label, url }) {
  if (!/^https?:\/\//i.test(url) || !URL.canParse(url)) return h("li.prose", `${label}: ${url}`);
  return h(
    "li.prose",
    h("a", { href: url, target: "_blank", rel: "noopener noreferrer" }, label || url),
    h("span.muted", ` ${new URL(url).host}`),
  );
}

/** @param {WholeAlert} alert */
function reportView({ annotations, labels, links, source, reported_at }) {
  const { summary, description, ...others } = annotations;
  const runbook = runbookOf(links);
  const further = links.filter(({ url }) => url !== runbook);
  /** @type {(texts: Record<string, string>, name: (key: string) => string) => [string, Child][]} */
  const pairsOf = (texts, name) =>
    Object.entries(texts)
      .filter(([, text]) => text && !links.some(({ url }) => url === text))
      .map(([key, text]) => [name(key), verbatim(text)]);
  const report = pairsView([
    ...pairsOf({ summary, description, ...others }, titleOf),
    ["Last report", `${dateTime(reported_at)}${source && `, from ${source}`}`],
  ]);
  return [
    card("Summary", null, report),
    further.length > 0 && card("Links", null, h("ul.items", further.map(linkView))),
    card("Labels", null, pairsView(pairsOf(labels, String))),
  ];
}

/** @param {Alert[]} group */
const headingOf = (group) =>
  group.length > 1
    ? `${headlineOf(group).title} (${plural(group.length, "alert")})`
    : group[0].distinct_title;

/**
 * @param {AbortSignal} signal
 * @param {string} id
 * @returns {import("../../router.js").Page}
 */
export function alertPage(signal, id) {
  const settings = loadSettings(signal);
  /** @type {Resource<WholeAlert>} */
  const live = resourceAt(signal, alertPath(id));
  live.poll(POLL_MS);
  const history = new AlertHistory(signal, id);
  /** @type {Resource<Alert[]>} Those that can be in its group. */
  const nearby = new Resource(signal, async () => {
    const { state, incident, service } = live.data ?? (await live.load()) ?? {};
    return state === "firing" ? loadFiring(incident ? { incident } : { service }, signal) : [];
  });
  nearby.poll(() => pollMsFor(GROUP_POLL_MS, nearby.data));
  const reload = () => Promise.all([live.load(), history.load(), nearby.load()]);

  /** @param {WholeAlert} alert */
  function groupOf(alert) {
    const others =
      alert.state === "firing" ? nearby.data?.filter((one) => one.id !== alert.id) : [];
    return byNeed(groupsOf([alert, ...(others ?? [])])[0], settings.data);
  }

  /** @type {(alert: WholeAlert, group?: Alert[]) => Child} */
  const alertView = (alert, group = groupOf(alert)) => [
    h("div.stack.tight", h("h1.prose", headingOf(group)), factsView(alert, settings.data)),
    live.error &&
      !session.outage &&
      banner("warning", "alert", "This page may be out of date.", live.error.message),
    h(
      "div.card.card-body.alert-row",
      { tabindex: -1 },
      h(
        "div.grow.stack.tight",
        briefingView(alert, group.length > 1 ? headlineOf(group).title : ""),
        h("div", { role: "status" }, attentionView(alert)),
        group.length > 1 &&
          h(
            "p.muted.small",
            `These buttons answer all ${plural(group.length, "alert")} of its group.`,
          ),
      ),
      new AlertActions(group, reload).pageButtons(),
    ),
    history.banners(),
    group.length > 1 &&
      card(
        "Its group",
        null,
        tableView("Its group", [
          groupRow(group, { settings: settings.data, reload, hasOwnButtons: true }),
        ]),
      ),
    history.view(),
    reportView(alert),
  ];
  return {
    get title() {
      return live.data?.title ?? "Alert";
    },
    view: () => [
      h("a.back", { href: "#/alerts" }, icon("left"), "Alerts"),
      live.data
        ? alertView(live.data)
        : [h("h1.visually-hidden", "Alert"), h("div.card", loaded(live, alertView))],
    ],
  };
}
