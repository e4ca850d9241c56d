// The On-call section: who is on call, and the editors of all that decides who is paged.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { replaceAddress } from "../../router.js";
import { h } from "../../ui/dom.js";
import { TeamChoice } from "../../ui/team_choice.js";
import { loaded, pageHead, tabs } from "../../ui/widgets.js";
import { EntryEditor, NEW } from "../setup/editor.js";
import { peopleTab, policiesTab, servicesTab } from "../setup/lists.js";
import { PERSON, SELF, TEAM } from "../setup/people.js";
import { policyKind } from "../setup/policy.js";
import { SCHEDULE } from "../setup/schedule.js";
import { serviceKind } from "../setup/service.js";
import { servicePage } from "../setup/service_page.js";
import { teamForm } from "../setup/team_form.js";
import { remainingSteps, teamReady } from "../setup/team_ready.js";
import { ownTab } from "./own.js";
import { personPage } from "./person_page.js";
import { rehearsalTab } from "./rehearsal.js";
import { SchedulesTab } from "./schedules.js";

/** @import { Directory } from "../../api/types.js" */
/** @import { Page, Route } from "../../router.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @typedef {(directory: Directory) => Child} View */

const POLL_MS = 15_000; // The request reads every person and schedule.

/** @type {Map<string, string>} The tab that shows what a former tab did, and has its editors. */
const MOVED = new Map([
  ["timeline", "/on-call"],
  ["schedules", "/on-call"],
  ["teams", "/on-call/people"],
]);

const links = () =>
  [
    ["/on-call", "Schedules"],
    session.isPerson ? ["/on-call/me", "You"] : [],
    ["/on-call/services", "Services"],
    ["/on-call/policies", "Policies"],
    ["/on-call/people", "People"],
  ].filter((link) => link.length > 0);

/**
 * @param {AbortSignal} signal
 * @param {string} [team] One that has been set up.
 * @returns {View}
 */
function startTab(signal, team) {
  if (team) {
    const ready = teamReady(signal, team);
    return (directory) => h("div.stack.settings", ready(directory));
  }
  const remaining = remainingSteps(signal);
  return (directory) =>
    h("div.stack.settings", teamForm(directory), directory.teams[0] && remaining(directory));
}

/**
 * @param {{view: View}} screen
 * @returns {View}
 */
const viewOf = (screen) => (directory) => screen.view(directory);

/**
 * Returns the page or the editor of one entry.
 * @param {AbortSignal} signal
 * @param {string[]} parts Of the address, from the section's name on.
 * @returns {View | undefined}
 */
function openEntry(signal, [section, name, action]) {
  const isEditing = name === NEW || action === "edit";
  if (section === "people" && name === "+me") return viewOf(new EntryEditor(signal, SELF, NEW));
  if (section === "people" && !isEditing) return personPage(signal, name);
  if (section === "services" && !isEditing) return servicePage(signal, name);
  const kind =
    (section === "services" && serviceKind(signal)) ||
    (section === "policies" && policyKind(signal)) ||
    [PERSON, TEAM, SCHEDULE].find((each) => each.section === section);
  return kind && viewOf(new EntryEditor(signal, kind, name));
}

/**
 * @param {AbortSignal} signal
 * @param {Route} route
 * @param {TeamChoice} team
 * @param {Resource<Directory>} directory
 * @returns {View}
 */
function openTab(signal, { parts, query }, team, directory) {
  const [, tab, name] = parts;
  if (tab === "me" && session.isPerson) return ownTab(signal, query, directory);
  if (tab === "start" && session.isOperator) return startTab(signal, name);
  if (tab === "rehearsal" && session.isOperator) return rehearsalTab(signal);
  const entry = name && openEntry(signal, parts.slice(1));
  if (entry) return entry;
  if (tab === "services") return servicesTab(signal, team);
  if (tab === "policies") return policiesTab(signal, team);
  if (tab === "people" || tab === "teams") return peopleTab(team);
  return viewOf(new SchedulesTab(signal, query.get("schedule") ?? "", team, directory));
}

/**
 * @param {AbortSignal} signal
 * @param {Route} route
 * @returns {Page}
 */
export function onCallPage(signal, route) {
  const team = new TeamChoice();
  /** @type {Resource<Directory>} */
  const directory = new Resource(signal, async () => {
    const data = await request("GET", "/directory", { signal });
    team.use(data);
    return data;
  });
  directory.poll(POLL_MS);
  const [, tab, name] = route.parts;
  const path = MOVED.get(tab) ?? `/${route.parts.slice(0, 2).join("/")}`;
  if (MOVED.has(tab) && !name) replaceAddress(path, Object.fromEntries(route.query));
  const content = openTab(signal, route, team, directory);
  const view = () => [
    pageHead("On-call", "Who is paged, when, and how."),
    tabs("On-call", links(), path),
    h("div.stack", { key: route.parts.join("/") }, loaded(directory, content)),
  ];
  return { title: "On-call", view };
}
