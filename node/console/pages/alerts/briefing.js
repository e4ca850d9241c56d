// What someone who has just been woken needs to know about an alert.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { dateTime, duration, secondsBetween } from "../../ui/format.js";
import { timeAgo, verbatim } from "../../ui/widgets.js";
import { alertPath } from "./commands.js";
import { byNeed, peopleText } from "./status.js";

/** @import { Alert, WholeAlert } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */

const POLL_MS = 4000;
const ALERTS_COMPARED = 100;
const TEXT_CHARS_MAX = 200; // The buttons must stay on a phone's first screen.
const PLACES = ["service", "instance", "pod", "node", "host", "namespace", "cluster", "env"];

/** @param {WholeAlert} alert */
function nextText({ next, attention, urgent }) {
  if (!next) return attention === "escalating" && urgent && "Nobody else is paged";
  const names = peopleText(next.people);
  return `${names}, in ${duration(-secondsBetween(next.at, null))}`;
}

/**
 * Returns "" unless the runbook has an address that may be opened.
 * @param {WholeAlert["links"]} links
 */
export function runbookOf(links) {
  const url = links.find(({ label }) => label === "Runbook")?.url ?? "";
  return /^https?:\/\//i.test(url) && URL.canParse(url) ? url : "";
}

/**
 * @param {WholeAlert} alert
 * @param {string} [groupTitle] Set if the heading is that of its group.
 */
export function briefingView(alert, groupTitle = "") {
  const { annotations, labels, links, started_at } = alert;
  const what = [...(annotations.summary || annotations.description || "")];
  const runbook = runbookOf(links);
  const opens = { href: runbook, target: "_blank", rel: "noopener noreferrer" };
  const shortened = what.slice(0, TEXT_CHARS_MAX).join("") + (what[TEXT_CHARS_MAX] ? "…" : "");
  const where = PLACES.flatMap((label) => labels[label] ?? []).join(", ");
  /** @type {[string, Child][]} */
  const facts = [
    ["Alert", groupTitle && verbatim(alert.title)],
    ["What", shortened && shortened !== groupTitle && verbatim(shortened)],
    ["Where", where && verbatim(where)],
    ["Since", [`${dateTime(started_at)}, `, timeAgo(started_at)]],
    ["Runbook", runbook && h("a", opens, new URL(runbook).host)],
    ["Next", nextText(alert)],
  ];
  return h(
    "dl.pairs.briefing",
    facts.map(([name, value]) => value && [h("dt.muted", name), h("dd", value)]),
  );
}

/**
 * Returns a view of the incident's most pressing alert.
 * @param {AbortSignal} signal
 * @param {() => string | undefined} incident Returns its id while it has firing alerts.
 */
export function leadingAlert(signal, incident) {
  /** @type {Resource<WholeAlert | null>} */
  const leading = new Resource(signal, async () => {
    const query = { incident: incident(), limit: ALERTS_COMPARED };
    /** @type {Alert[]} */
    const alerts = query.incident
      ? (await request("GET", "/alerts", { query, signal })).alerts
      : [];
    const [first] = byNeed(alerts, null);
    return first ? request("GET", alertPath(first.id), { signal }) : null;
  });
  let isPolling = false;
  return () => {
    if (!incident()) return null;
    if (!isPolling) leading.poll(POLL_MS);
    isPolling = true;
    const alert = leading.data;
    return (
      alert &&
      h(
        "section.card.card-body.stack.tight",
        { "aria-label": "Alert" },
        h("h2", h("a.prose", { href: `#${alertPath(alert.id)}` }, alert.title)),
        briefingView(alert),
      )
    );
  };
}
