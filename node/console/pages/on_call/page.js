// The On-call section: who is on call, and the editors of all that decides who is paged.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { TeamChoice } from "../../ui/team_choice.js";
import { loaded, pageHead, tabs } from "../../ui/widgets.js";
import { EntryEditor, NEW } from "../setup/editor.js";
import { entryList } from "../setup/lists.js";
import { PERSON, SELF, TEAM } from "../setup/people.js";
import { POLICY } from "../setup/policy.js";
import { SCHEDULE } from "../setup/schedule.js";
import { serviceKind } from "../setup/service.js";
import { ServicePage } from "../setup/service_page.js";
import { teamForm } from "../setup/team_form.js";
import { remainingSteps, teamReady } from "../setup/team_ready.js";
import { ContactsCard } from "./contacts.js";
import { overview } from "./overview.js";
import { ownTab } from "./own.js";
import { timelineTab } from "./timeline.js";

/** @import { Directory } from "../../api/types.js" */
/** @import { Page, Route } from "../../router.js" */
/** @import { Child } from "../../ui/dom.js" */

const POLL_MS = 15_000; // The request reads every person and schedule.

const links = () =>
  [
    ["/on-call", "Calendar"],
    ["/on-call/timeline", "Timeline"],
    session.isPerson ? ["/on-call/me", "You"] : [],
    ["/on-call/schedules", "Schedules"],
    ["/on-call/policies", "Policies"],
    ["/on-call/services", "Services"],
    ["/on-call/people", "People"],
    ["/on-call/teams", "Teams"],
  ].filter((link) => link.length > 0);

/**
 * @param {AbortSignal} signal
 * @param {string} [team] One that has been set up.
 * @returns {(directory: Directory) => Child}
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
 * @param {AbortSignal} signal
 * @param {Route} route
 * @param {TeamChoice} team
 * @param {Resource<Directory>} directory
 * @returns {(directory: Directory) => Child}
 */
function openTab(signal, route, team, directory) {
  const [, tab, name, action] = route.parts;
  if (tab === "me" && session.isPerson) return ownTab(signal);
  if (tab === "timeline") return timelineTab(signal, team, directory);
  if (tab === "start" && session.isOperator) return startTab(signal, name);
  const kind =
    tab === "services"
      ? serviceKind(signal)
      : [PERSON, TEAM, SCHEDULE, POLICY].find(({ section }) => section === tab);
  if (!kind) return overview(signal, route, team, directory);
  if (!name) return entryList(kind, team);
  const isSelf = kind === PERSON && name === "+me";
  const page =
    tab === "services" && name !== NEW && action !== "edit"
      ? new ServicePage(signal, name)
      : new EntryEditor(signal, isSelf ? SELF : kind, isSelf ? NEW : name);
  const contacts = kind === PERSON && !name.startsWith("+") ? new ContactsCard(signal, name) : null;
  return (data) => [page.view(data), contacts?.view()];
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
  const content = openTab(signal, route, team, directory);
  const path = `/${route.parts.slice(0, 2).join("/")}`;
  const view = () => [
    pageHead("On-call", "Who is paged, when, and how."),
    tabs("On-call", links(), path),
    h("div.stack", { key: route.parts.join("/") }, loaded(directory, content)),
  ];
  return { title: "On-call", view };
}
