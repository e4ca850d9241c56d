// An incident of the status page, with the texts that customers see.

import { h } from "../../ui/dom.js";
import { dateTime, titleOf } from "../../ui/format.js";
import { badge, timeAgo } from "../../ui/widgets.js";

/** @import { PublicIncident, StatusPage } from "../../api/types.js" */

export const INCIDENT_STATUSES = [
  "investigating",
  "identified",
  "monitoring",
  "resolved",
  "postmortem",
];
export const MAINTENANCE_STATUSES = ["scheduled", "in_progress", "verifying", "completed"];
export const STATES = ["degraded_performance", "partial_outage", "major_outage", "operational"];

/** @type {Record<string, import("../../ui/widgets.js").Tone>} */
const STATE_TONES = { operational: "success", under_maintenance: "info", major_outage: "danger" };

/** @param {PublicIncident} incident */
export const hasEnded = ({ status }) => ["resolved", "postmortem", "completed"].includes(status);

/**
 * @param {string} name
 * @param {string} state
 */
export const stateBadge = (name, state) =>
  badge(STATE_TONES[state] ?? "warning", h("span", h("bdi", name), `: ${titleOf(state)}`));

/**
 * Shows the latest update only.
 * @param {StatusPage} page
 * @param {PublicIncident} incident
 */
export function publicIncidentView(page, incident) {
  const { title, status, components, scheduled_for: start, scheduled_until: end } = incident;
  const [latest] = incident.updates;
  const affected = page.components.filter(({ id }) => components[id] && !hasEnded(incident));
  return h(
    "div.stack.tight",
    h(
      "div.row",
      h("strong.prose", title),
      badge(hasEnded(incident) ? "success" : "neutral", titleOf(status)),
      affected.map(({ id, name }) => stateBadge(name, components[id])),
    ),
    start && end && h("p.muted.small", `Planned from ${dateTime(start)} to ${dateTime(end)}`),
    h("p.prose", latest.body),
    h("p.muted.small", timeAgo(latest.at)),
  );
}
