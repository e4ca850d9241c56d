// The tabs of Settings and their parts. The page and the command menu both list them.

import { plural } from "../../ui/format.js";

/** @import { Value } from "./editor.js" */
/**
 * @typedef {object} Part
 * @property {string} path
 * @property {string} title
 * @property {string} about
 * @property {string} [section] The section of the configuration that `summary` gets.
 * @property {(stored: Value) => string} [summary]
 * @typedef {{path: string, title: string, parts: Part[]}} Tab
 */

/**
 * @param {unknown[]} items
 * @param {string} noun
 */
const countOf = ({ length }, noun) => (length > 0 ? plural(length, noun) : "None");

/** @param {string} noun */
const countsEntries = (noun) => (/** @type {Value} */ stored) => countOf(Object.keys(stored), noun);

/** @type {Tab[]} A tab with one part opens on it. */
export const SETTINGS_TABS = [
  {
    path: "incidents",
    title: "Incidents",
    parts: [
      {
        path: "severities",
        title: "Severities",
        about: "How bad an incident can be, and whom each level pages.",
        section: "settings",
        summary: ({ severities }) => plural(severities?.length ?? 4, "level"),
      },
      {
        path: "fields",
        title: "Fields",
        about: "What else the form for declaring asks, such as a region.",
        section: "fields",
        summary: countsEntries("field"),
      },
      {
        path: "playbooks",
        title: "Playbooks",
        about: "Tasks and people that an incident gets by itself.",
        section: "playbooks",
        summary: countsEntries("playbook"),
      },
      {
        path: "reviews",
        title: "Reviews and tickets",
        about: "Reminders of postmortems, and the tracker for follow-ups.",
      },
    ],
  },
  {
    path: "alerts",
    title: "Alerts",
    parts: [
      {
        path: "rules",
        title: "Alert rules",
        about: "Ignore some alerts, or give them a service or a severity.",
        section: "alerts",
        summary: ({ rules = [] }) => countOf(rules, "rule"),
      },
      {
        path: "monitors",
        title: "Monitors",
        about: "Mappings for monitors whose messages Muster cannot read yet.",
        section: "sources",
        summary: countsEntries("mapping"),
      },
      {
        path: "heartbeats",
        title: "Heartbeats",
        about: "Those without a service. The others are on their service's page.",
        section: "heartbeats",
        summary: (stored) =>
          countOf(
            Object.values(stored).filter(({ service }) => !service),
            "heartbeat",
          ),
      },
    ],
  },
  {
    path: "paging",
    title: "Paging",
    parts: [
      {
        path: "providers",
        title: "Providers",
        about: "How pages reach people: push, e-mail, texts and calls.",
      },
      {
        path: "safeguards",
        title: "Safeguards",
        about: "The fallback, which is paged when nobody answers.",
        section: "safeguards",
        summary: ({ fallback }) => {
          if (fallback === "never") return "No fallback";
          return fallback ? "Has a fallback" : "Falls back to the operators";
        },
      },
      {
        path: "rooms",
        title: "Rooms",
        about: "Channels in Teams, Mattermost, Discord or Google Chat that hear of pages.",
        section: "rooms",
        summary: countsEntries("room"),
      },
    ],
  },
  {
    path: "status",
    title: "Status page",
    parts: [{ path: "status", title: "Status page", about: "The public page and its components." }],
  },
  {
    path: "tokens",
    title: "Tokens",
    parts: [{ path: "tokens", title: "Tokens", about: "Access for monitors and scripts." }],
  },
];

/**
 * @param {Tab} tab
 * @param {Part} [part]
 */
export const settingsPath = (tab, part) =>
  `/settings/${tab.path}${part && tab.parts.length > 1 ? `/${part.path}` : ""}`;

/**
 * Returns the tab, and the part unless the tab's list is meant. A part's name alone finds it too,
 * as in "/settings/providers", because mails and bookmarks have such addresses.
 * @param {string} [first]
 * @param {string} [second]
 * @returns {[Tab, Part | undefined]}
 */
export function settingsAt(first, second) {
  const tab = SETTINGS_TABS.find(({ path }) => path === first);
  const name = tab && tab.parts.length > 1 ? second : first?.replace(/^sources$/, "monitors");
  for (const each of SETTINGS_TABS) {
    const part = each.parts.find(({ path }) => path === name);
    if (part) return [each, part];
  }
  return [tab ?? SETTINGS_TABS[0], undefined];
}
