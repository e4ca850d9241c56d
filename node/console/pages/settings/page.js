// The settings that all peers share. Only operators see this.

import { nameLookup } from "../../api/names.js";
import { resourceAt } from "../../api/resource.js";
import { replaceAddress } from "../../router.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { pageHead, tabs } from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { knownMonitors } from "../setup/monitors.js";
import { alertRulesLayout } from "./alert_rules.js";
import { rulesDryRun, sourceDryRun } from "./dry_run.js";
import { SectionEditor } from "./editor.js";
import { FIELDS, SEVERITIES, reviewsLayout } from "./layouts.js";
import { SETTINGS_TABS, settingsAt, settingsPath } from "./parts.js";
import { playbooksLayout } from "./playbooks.js";
import { providersSection } from "./providers.js";
import { ROOMS } from "./rooms.js";
import { safeguardsLayout } from "./safeguards.js";
import { SOURCES, looseHeartbeatsLayout } from "./senders.js";
import { statusPageLayout } from "./status_page.js";
import { tokensSection } from "./tokens.js";
import { trackerSection } from "./tracker.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { StoredSection } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { Layout } from "./editor.js" */
/** @import { Tab } from "./parts.js" */

const POLL_MS = 10_000;

/** @param {AbortSignal} signal */
const loadDirectory = (signal) => resourceAt(signal, "/directory").poll(POLL_MS);

/**
 * @param {AbortSignal} signal
 * @param {Layout<any>} layout
 */
function editorOf(signal, layout) {
  const editor = new SectionEditor(signal, layout);
  return () => editor.view();
}

/** @param {AbortSignal} signal */
function playbooksPart(signal) {
  const layout = playbooksLayout(loadSettings(signal), loadDirectory(signal), nameLookup(signal));
  return editorOf(signal, layout);
}

/** @param {AbortSignal} signal */
function reviewsPart(signal) {
  const reminders = editorOf(signal, reviewsLayout(loadSettings(signal)));
  const tracker = trackerSection(signal);
  return () => [reminders(), tracker()];
}

/** @param {AbortSignal} signal */
function rulesPart(signal) {
  const nameOf = nameLookup(signal);
  const editor = new SectionEditor(signal, alertRulesLayout(loadSettings(signal), nameOf));
  const dryRun = rulesDryRun(editor, nameOf);
  return () => [editor.view(), dryRun()];
}

/** @param {AbortSignal} signal */
function monitorsPart(signal) {
  const editor = new SectionEditor(signal, SOURCES);
  const dryRun = sourceDryRun(editor, nameLookup(signal), knownMonitors(signal));
  return () => [editor.view(), dryRun()];
}

/** @type {Record<string, (signal: AbortSignal) => () => Child>} By the path of the part. */
const EDITORS = {
  severities: (signal) => editorOf(signal, SEVERITIES),
  fields: (signal) => editorOf(signal, FIELDS),
  playbooks: playbooksPart,
  reviews: reviewsPart,
  rules: rulesPart,
  monitors: monitorsPart,
  heartbeats: (signal) => editorOf(signal, looseHeartbeatsLayout(loadDirectory(signal))),
  providers: providersSection,
  safeguards: (signal) => editorOf(signal, safeguardsLayout(loadDirectory(signal))),
  rooms: (signal) => editorOf(signal, ROOMS),
  status: (signal) => editorOf(signal, statusPageLayout(loadDirectory(signal))),
  tokens: tokensSection,
};

/**
 * Returns a view of the tab's parts, each with what it is for and what it holds.
 * @param {AbortSignal} signal
 * @param {Tab} tab
 */
function overview(signal, tab) {
  const rows = tab.parts.map((part) => {
    const { title, about, section, summary } = part;
    /** @type {Resource<StoredSection>} */
    const stored = resourceAt(signal, "/configuration", () => ({ section }));
    if (section) stored.poll(POLL_MS);
    const link = { href: `#${settingsPath(tab, part)}`, "data-row": true };
    return () =>
      h(
        "li.incident-row.open",
        h("div", h("a", link, title), h("p.muted", about)),
        h("span.muted.nowrap", stored.data && summary?.(stored.data.value ?? {})),
        icon("right"),
      );
  });
  return () =>
    h(
      "ul.card.setting-parts",
      { "aria-label": tab.title },
      rows.map((row) => row()),
    );
}

/**
 * @param {AbortSignal} signal
 * @param {import("../../router.js").Route} route
 * @returns {import("../../router.js").Page}
 */
export function settingsPage(signal, { parts }) {
  const [tab, part] = settingsAt(parts[1], parts[2]);
  const path = settingsPath(tab, part);
  replaceAddress(path);
  const content = part ? EDITORS[part.path](signal) : overview(signal, tab);
  const links = SETTINGS_TABS.map((each) => [settingsPath(each), each.title]);
  const back = { href: `#${settingsPath(tab)}` };
  const view = () => [
    pageHead("Settings", "A change applies to every peer."),
    tabs("Settings", links, settingsPath(tab)),
    path !== settingsPath(tab) &&
      h("a.back", back, icon("left"), `All settings for ${tab.title.toLowerCase()}`),
    h("div.stack.settings", { key: path }, content()),
  ];
  return { title: part ? `${part.title} · Settings` : "Settings", view };
}
