// All that the command menu can find.

import { incidentPath } from "../api/client.js";
import { mayEdit } from "../api/directory.js";
import { session } from "../api/session.js";
import { alertPath } from "../pages/alerts/commands.js";
import { groupsOf, headlineOf } from "../pages/alerts/groups.js";
import { byNeed, serviceLabel } from "../pages/alerts/status.js";
import { openDeclareForm } from "../pages/declare.js";
import { holdersText } from "../pages/on_call/calendar.js";
import { SETTINGS_TABS, settingsPath } from "../pages/settings/parts.js";
import { sectionsOf } from "../sections.js";
import { plural, titleOf } from "../ui/format.js";
import { showShortcuts } from "./keys.js";

/** @import { Resource } from "../api/resource.js" */
/** @import { Alert, Directory, ListedTask, Owned, Settings, Summary } from "../api/types.js" */
/** @import { IconName } from "../ui/icons.js" */
/**
 * @typedef {object} Entry
 * @property {string} kind
 * @property {IconName} icon
 * @property {string} title
 * @property {string | (() => unknown)} target A path, or what to do.
 * @property {string} [detail] Shown after the title.
 * @property {string} [words] Further words that find it.
 * @property {string} [id] Tells it from others of its kind with the same title.
 */

/**
 * @param {Resource<Settings>} settings
 * @returns {Entry[]}
 */
export function actionEntries(settings) {
  const { canWrite, isPerson, isOperator } = session;
  /** @type {[boolean, IconName, string, Entry["target"], string][]} */
  const all = [
    [canWrite, "plus", "Declare an incident", () => openDeclareForm(settings, false), "new outage"],
    [canWrite, "bell", "Page someone", () => openDeclareForm(settings, true), "wake call"],
    [
      isPerson,
      "calendar",
      "I am away",
      "/on-call/me?away=1",
      "holiday vacation absence sick cover",
    ],
    [isOperator, "person", "Set up a team", "/on-call/start", "new add get started"],
    [isOperator, "calendar", "Rehearse", "/on-call/rehearsal", "who is woken failure outage test"],
    [true, "keyboard", "Keyboard shortcuts", showShortcuts, "keys help"],
  ];
  return all
    .filter(([isOffered]) => isOffered)
    .map(([, icon, title, target, words]) => ({ kind: "Action", icon, title, target, words }));
}

/** @returns {Entry[]} */
export function screenEntries() {
  const sections = session.current ? sectionsOf(session.current.user) : [];
  const own = ["Your duties and contacts", "/on-call/me", "you shifts phone notices time zone"];
  const below = [
    ["Past alerts", "/alerts/past", "history"],
    ["Schedules", "/on-call", "calendar timeline rotation shifts hand over override"],
    ...(session.isPerson ? [own] : []),
    ["Services", "/on-call/services", "monitors heartbeats maintenance"],
    ["Policies", "/on-call/policies", "escalation steps"],
    ["People and teams", "/on-call/people", "invite users"],
  ];
  /** @type {Entry[]} */
  const screens = sections.map((section) => ({
    ...section,
    kind: "Screen",
    target: `/${section.path}`,
  }));
  for (const [title, target, words] of below) {
    screens.push({ kind: "Screen", icon: "right", title, target, words });
  }
  return screens;
}

/** @returns {Entry[]} */
export const settingEntries = () =>
  (session.isOperator ? SETTINGS_TABS : []).flatMap((tab) =>
    tab.parts.map((part) => ({
      kind: "Setting",
      icon: "sliders",
      title: part.title,
      detail: part.about,
      words: `settings ${tab.title} ${part.section ?? ""}`,
      target: settingsPath(tab, part),
    })),
  );

/**
 * What the user may not edit leads to its list.
 * @param {Directory} directory
 * @returns {Entry[]}
 */
export function directoryEntries(directory) {
  const { services, schedules, policies, people, teams } = directory;
  /** @type {(kind: string, icon: IconName, one: Omit<Owned, "team">, target: string) => Entry} */
  const entry = (kind, icon, { name, title = name }, target) => ({
    kind,
    icon,
    title,
    target,
    id: name,
    words: name,
  });
  /** @type {(list: string, editor: string, team: string | null) => string} */
  const pathOf = (list, editor, team) => `/on-call/${mayEdit(directory, { team }) ? editor : list}`;
  return [
    ...services.map((one) => entry("Service", "cluster", one, `/on-call/services/${one.name}`)),
    ...schedules.map((one) => ({
      ...entry("Schedule", "calendar", one, `/on-call?schedule=${one.name}`),
      detail: `On call: ${holdersText(one, directory) || "nobody"}`,
    })),
    ...people.map(({ entry: name, name: title, email }) => ({
      ...entry("Person", "person", { name, title }, pathOf("people", `people/${name}`, null)),
      words: `${name} ${email ?? ""}`,
    })),
    ...teams.map((one) =>
      entry("Team", "person", one, pathOf("people", `teams/${one.name}`, one.name)),
    ),
    ...policies.map((one) =>
      entry("Policy", "twoUp", one, pathOf("policies", `policies/${one.name}`, one.team)),
    ),
  ];
}

/**
 * @param {Alert[]} alerts
 * @param {Settings | null} settings
 * @returns {Entry[]}
 */
export const alertEntries = (alerts, settings) =>
  groupsOf(byNeed(alerts, settings)).map((group) => {
    const [{ id, service }] = group;
    const { title, detail } = headlineOf(group);
    const count = group.length > 1 && plural(group.length, "alert");
    return {
      kind: "Alert",
      icon: "bell",
      id,
      title,
      detail: [detail, count, service && serviceLabel(service, settings)]
        .filter(Boolean)
        .join(" · "),
      words: group.map((one) => `${one.title} ${one.summary ?? ""}`).join(" "),
      target: alertPath(id),
    };
  });

/**
 * @param {ListedTask} task
 * @returns {Entry}
 */
export const taskEntry = ({ id, text, incident }) => ({
  kind: "Task",
  icon: "ok",
  id: `${incident.id} ${id}`,
  title: text,
  detail: incident.title,
  target: incidentPath(incident.id),
});

/**
 * @param {Summary} incident
 * @returns {Entry}
 */
export const incidentEntry = ({ id, title, severity, phase }) => ({
  kind: "Incident",
  icon: "alert",
  id,
  title,
  detail: [severity?.label, phase && titleOf(phase)].filter(Boolean).join(" · "),
  target: incidentPath(id),
});
