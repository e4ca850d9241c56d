// The badges that describe an incident, in the list and on its page.

import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { titleOf } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, banner, empty } from "../../ui/widgets.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Settings, Severity, Summary } from "../../api/types.js" */
/** @import { IconName } from "../../ui/icons.js" */
/** @import { Tone } from "../../ui/widgets.js" */

const SETTINGS_POLL_MS = 60_000;

/** @type {[Tone, IconName][]} From the highest severity down. */
const SEVERITY_LOOKS = [
  ["danger", "alert"],
  ["warning", "twoUp"],
  ["info", "up"],
];

/** @type {Map<string | null, Tone>} */
const PHASE_TONES = new Map([
  ["investigating", "danger"],
  ["identified", "warning"],
  ["monitoring", "info"],
  ["resolved", "success"],
]);

/** @type {Map<Summary["mark"], string>} */
export const MARK_NAMES = new Map([
  [null, "Real incident"],
  ["drill", "Drill"],
  ["false_alarm", "False alarm"],
  ["duplicate", "Duplicate"],
]);

/** @param {Summary} incident */
export const markBadge = ({ mark }) => mark && badge("neutral", MARK_NAMES.get(mark));

export const notFoundView = () =>
  empty(
    "search",
    "Incident not found",
    "It does not exist, it is private, or it has not reached this peer yet.",
    h("a.button", { href: "#/incidents" }, "See the incidents"),
  );

export const indexingNotice = () =>
  banner("info", "clock", "This peer is still indexing incidents.", "Some may be missing here.");

/** @param {AbortSignal} signal */
export function loadSettings(signal) {
  return /** @type {Resource<Settings>} */ (resourceAt(signal, "/settings")).poll(SETTINGS_POLL_MS);
}

/**
 * @param {Severity | null} severity
 * @param {Settings | null} settings
 */
export function severityBadge(severity, settings) {
  if (!severity) return null;
  const rank = settings?.severities.findIndex(({ name }) => name === severity.name) ?? -1;
  const [tone, shape] = SEVERITY_LOOKS[rank] ?? ["neutral", "dash"];
  const look = { class: rank === 0 ? `${tone} solid` : tone };
  return h("span.badge", look, icon(shape), severity.label);
}

/** @param {string | null} phase */
export function phaseLabel(phase) {
  return h(
    "span.phase",
    h("span.dot", { class: PHASE_TONES.get(phase) ?? "neutral" }),
    phase ? titleOf(phase) : "Not declared",
  );
}

/** @param {Summary} incident */
export function channelLabel({ channel, private: isPrivate }) {
  if (!channel && !session.hasSlack) return isPrivate && h("span.channel", icon("lock"), "Private");
  return h(
    "span.channel",
    icon(isPrivate ? "lock" : "hash"),
    isPrivate && h("span.visually-hidden", "Private: "),
    h("bdi", channel ? (channel.name ?? channel.id) : "No Slack channel yet"),
  );
}
