// The console's sections, and the roles that may open them.

import { session } from "./api/session.js";
import { alertPage } from "./pages/alerts/detail.js";
import { AlertListPage } from "./pages/alerts/list.js";
import { pastAlertsPage } from "./pages/alerts/past.js";
import { clusterPage } from "./pages/cluster/page.js";
import { HomePage } from "./pages/home/page.js";
import { IncidentPage } from "./pages/incident/page.js";
import { IncidentListPage } from "./pages/incident_list.js";
import { insightsPage } from "./pages/insights/page.js";
import { onCallPage } from "./pages/on_call/page.js";
import { personasPage } from "./pages/personas.js";
import { PostmortemPage } from "./pages/postmortem/page.js";
import { settingsPage } from "./pages/settings/page.js";
import { statusPage } from "./pages/status/page.js";
import { tasksPage } from "./pages/tasks.js";
import { h } from "./ui/dom.js";
import { empty } from "./ui/widgets.js";

/** @import { User } from "./api/types.js" */
/** @import { Page, Route } from "./router.js" */
/**
 * @typedef {{path: string, title: string, icon: import("./ui/icons.js").IconName,
 *   open: (signal: AbortSignal, route: Route) => Page, roles?: User["role"][]}} Section
 */

/** @type {User["role"][]} */
const STAFF = ["reader", "operator"];
/** @type {User["role"][]} */
const OPERATOR = ["operator"];

/** @type {Section["open"]} */
function incidentsPage(signal, { parts: [, ...id], query }) {
  if (id.length === 0) return new IncidentListPage(signal, query);
  if (id.at(-1) === "postmortem") return new PostmortemPage(signal, id.slice(0, -1).join("/"));
  return new IncidentPage(signal, id.join("/"), query.get("at"));
}

/** @type {Section["open"]} */
const alertsPage = (signal, { parts: [, id], query }) => {
  if (id === "past") return pastAlertsPage(signal, query);
  return id ? alertPage(signal, id) : new AlertListPage(signal, query);
};

/** @type {Section[]} */
const SECTIONS = [
  { path: "", title: "Home", icon: "home", open: (signal) => new HomePage(signal) },
  { path: "incidents", title: "Incidents", icon: "alert", open: incidentsPage },
  { path: "alerts", title: "Alerts", icon: "bell", open: alertsPage },
  { path: "tasks", title: "Tasks", icon: "ok", open: tasksPage },
  { path: "on-call", title: "On-call", icon: "calendar", open: onCallPage },
  { path: "insights", title: "Insights", icon: "chart", open: insightsPage },
  { path: "status", title: "Status", icon: "globe", open: statusPage },
  { path: "cluster", title: "Cluster", icon: "cluster", open: clusterPage, roles: STAFF },
  { path: "personas", title: "Personas", icon: "person", open: personasPage, roles: STAFF },
  { path: "settings", title: "Settings", icon: "sliders", open: settingsPage, roles: OPERATOR },
];

/** @param {User} user */
export const sectionsOf = ({ role }) =>
  SECTIONS.filter(
    ({ path, roles }) =>
      (roles?.includes(role) ?? true) && (path !== "personas" || session.hasSlack),
  );

/** @param {Route} route */
export const sectionAt = ({ parts }) => SECTIONS.find(({ path }) => path === (parts[0] ?? ""));

/**
 * @param {Route} route
 * @param {User} user
 * @param {AbortSignal} signal Aborts when the page is left.
 * @returns {Page}
 */
export function openPage(route, user, signal) {
  const section = sectionAt(route);
  if (section && sectionsOf(user).includes(section)) return section.open(signal, route);
  const title = section ? "No access" : "Page not found";
  const text = section
    ? `${section.title} needs the ${section.roles?.join(" or ")} role.`
    : "The console has no page at this address.";
  const back = () => h("a.button", { href: "#/" }, "Go to the home screen");
  return {
    title,
    view: () => [
      h("h1.visually-hidden", title),
      h("div.card", empty(section ? "lock" : "search", title, text, back())),
    ],
  };
}
