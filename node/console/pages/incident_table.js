// The table of incidents, on their list and on the home screen.

import { incidentPath } from "../api/client.js";
import { h } from "../ui/dom.js";
import { date, plural, secondsBetween } from "../ui/format.js";
import { icon } from "../ui/icons.js";
import { badge, person, timeAgo } from "../ui/widgets.js";
import { factBadges } from "./incident/facts.js";
import { channelLabel, markBadge, phaseLabel, severityBadge } from "./incident/labels.js";
import { matchesView } from "./incident_search.js";

/** @import { Settings, Summary } from "../api/types.js" */

/** @param {Summary} incident */
function postmortemBadge({ postmortem_due: due }) {
  if (!due) return null;
  return secondsBetween(due, null) > 0
    ? badge("warning", icon("note"), "Postmortem overdue")
    : badge("neutral", icon("note"), `Postmortem due ${date(due)}`);
}

/**
 * @param {Summary} incident
 * @param {Settings | null} settings
 * @param {string} search
 */
function rowView(incident, settings, search) {
  const { id, title, lead, open_tasks, total_tasks, conflict_count } = incident;
  const done = total_tasks - open_tasks;
  return h(
    "li.incident-row",
    { key: id, class: incident.state },
    h(
      "div.subject",
      h("a.prose", { href: `#${incidentPath(id)}`, "data-row": true }, title),
      h(
        "div.row.muted.small",
        channelLabel(incident),
        markBadge(incident),
        factBadges(incident, settings),
        conflict_count > 0 && badge("warning", plural(conflict_count, "conflict")),
        incident.paging_since && badge("danger", icon("bell"), "Paging"),
        postmortemBadge(incident),
      ),
      matchesView(incident, search),
    ),
    h("div", severityBadge(incident.severity, settings)),
    h("div", phaseLabel(incident.phase)),
    h("div", lead ? person(lead) : h("span.muted", "No lead")),
    h(
      "div.muted.task-count",
      total_tasks > 0 && [
        h("progress", { max: total_tasks, value: done, "aria-label": "Finished tasks" }),
        `${done}/${total_tasks}`,
      ],
    ),
    h("div.muted", timeAgo(incident.started_at)),
  );
}

/**
 * @param {Summary[]} incidents
 * @param {Settings | null} settings
 * @param {string} [search] The words that have found them.
 */
export const incidentTable = (incidents, settings, search = "") => [
  h(
    "div.incident-row.headings",
    { "aria-hidden": true },
    ["Incident", "Severity", "Phase", "Lead", "Tasks", "Started"].map((name) => h("span", name)),
  ),
  h(
    "ul",
    { "aria-label": "Incidents" },
    incidents.map((incident) => rowView(incident, settings, search)),
  ),
];
