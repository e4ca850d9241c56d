// Says what an alert is and what is being done about it, and which alerts come first.

import { incidentPath, queryString } from "../../api/client.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { dateTime, nameList } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { timeAgo } from "../../ui/widgets.js";
import { severityBadge } from "../incident/labels.js";

/** @import { Alert, Person, Settings, Silence } from "../../api/types.js" */
/** @import { IconName } from "../../ui/icons.js" */
/** @import { Tone } from "../../ui/widgets.js" */

const NAME_ORDER = new Intl.Collator("en", { numeric: true });

/** @param {Person} who */
export const isUser = ({ id }) => id === session.current?.user.id;

/** @param {Person} who */
export const nameOf = (who) => (isUser(who) ? "you" : who.name);

/**
 * Returns "you and Priya Nair". The user comes first.
 * @param {Person[]} people
 */
export const peopleText = (people) =>
  nameList(people.toSorted((a, b) => Number(isUser(b)) - Number(isUser(a))).map(nameOf));

/** @param {Alert} alert */
export const isUnanswered = ({ attention }) =>
  attention === "unattended" || attention === "escalating";

/** @param {Alert} alert */
export const needsSomeone = ({ attention, urgent }) =>
  attention === "unattended" || (attention === "escalating" && urgent);

/** @param {Alert} alert */
export const isStale = ({ silence }) => silence?.reason === "stale";

/**
 * Whether a page for it waits for the user's answer.
 * @param {Alert} alert
 */
export const waitsForUser = ({ attention, attention_by, paged = [] }) =>
  attention !== "acknowledged" && !attention_by && paged.some(isUser);

/** @param {Alert} alert */
function stageOf(alert) {
  if (needsSomeone(alert)) return waitsForUser(alert) ? 0 : 1;
  if (!alert.attention) return 4;
  return alert.attention === "acknowledged" || alert.attention_by ? 3 : 2;
}

/** @type {(a: Alert, b: Alert) => number} */
export const byName = (a, b) => NAME_ORDER.compare(a.title, b.title);

/**
 * Sorts by need, then by urgency and severity, and then puts the newest first.
 * @param {Alert[]} alerts
 * @param {Settings | null} settings
 */
export function byNeed(alerts, settings) {
  const names = settings?.severities.map(({ name }) => name) ?? [];
  /** @param {Alert} alert */
  const rank = ({ severity }) => names.indexOf(severity ?? "") + 1 || names.length + 1;
  return alerts.toSorted(
    (a, b) =>
      stageOf(a) - stageOf(b) ||
      Number(b.urgent) - Number(a.urgent) ||
      rank(a) - rank(b) ||
      Date.parse(b.started_at) - Date.parse(a.started_at) ||
      byName(a, b),
  );
}

/**
 * Returns null for a reason that only a later release knows.
 * @param {Silence} silence
 * @param {Alert} alert
 * @returns {[Tone, IconName, string] | null}
 */
function silenceOf({ reason, by, until: end }, { paged = [], reported_at, incident }) {
  const author = by ? ` by ${nameOf(by)}` : "";
  const owner = by ? ` (${nameOf(by)})` : "";
  const until = end ? ` until ${dateTime(end)}` : "";
  switch (reason) {
    case "acknowledged":
      return ["success", "check", `Acknowledged${author}.${until && ` That holds${until}.`}`];
    case "snoozed":
      return ["warning", "clock", `Snoozed${author}${until}.`];
    case "closed":
      return ["warning", "clock", `Closed${author}, but still reported. Muted${until}.`];
    case "maintenance":
      return ["warning", "clock", `Held for maintenance${owner}${until}.`];
    case "delay":
      if (by?.id.startsWith("services/")) {
        return ["info", "clock", `Waits for its group's next page${until}.`];
      }
      return ["info", "clock", `Waits for its policy's delay${owner}${until}.`];
    case "hours":
      return ["info", "clock", `Waits for its service's hours${until}.`];
    case "not_urgent": {
      const told = paged.length > 0 ? ` Notified ${peopleText(paged)}.` : "";
      return ["info", "clock", `Not urgent.${told} Wakes nobody unless its severity rises.`];
    }
    case "configured":
      return ["neutral", "dash", `Pages nobody until the configuration${owner} changes.`];
    case "sender":
      return [
        "neutral",
        "dash",
        "No longer listed by its monitor. It may be silenced or inhibited.",
      ];
    case "next_report":
      return ["warning", "clock", "Pages when its monitor reports it again."];
    case "stale": {
      // The safeguards own it while nobody is on call.
      const who = by && by.id !== "safeguards" ? nameOf(by) : "someone";
      const remedy = incident ? "resolve its incident" : "close it";
      const text =
        `Stale: last reported at ${dateTime(reported_at)}. Pages nobody until the next report. ` +
        `If the problem is over, ${who} should ${remedy}.`;
      return ["warning", "clock", text];
    }
    default:
      return null;
  }
}

/**
 * @param {Alert} alert
 * @returns {[Tone, IconName, string]}
 */
function attentionOf({ state, attention, attention_by: by, attention_until, ...alert }) {
  if (state !== "firing") {
    const at = alert.resolved_at ? `, ${dateTime(alert.resolved_at)}` : "";
    return ["success", "check", `${state === "closed" ? "Closed" : "Resolved"}${at}.`];
  }
  const { paged = [], undelivered = [] } = alert;
  const people = peopleText(paged.filter(({ id }) => !undelivered.some((one) => one.id === id)));
  const time = attention_until && dateTime(attention_until);
  const again = time ? ` Pages again at ${time}.` : "";
  const until = time ? ` until ${time}` : "";
  const author = by ? ` by ${nameOf(by)}` : "";
  if (undelivered.length > 0 && (attention === "escalating" || attention === "unattended")) {
    const others =
      people && ` ${attention === "escalating" ? "Paging" : "No answer from"} ${people}.`;
    return ["danger", "alert", `Not delivered to ${peopleText(undelivered)}.${others}${again}`];
  }
  switch (attention) {
    case "escalating":
      if (!alert.urgent) return ["info", "bell", `Not urgent. Notifying ${people || "someone"}.`];
      return ["danger", "bell", people ? `Paging ${people}.` : "Paging."];
    case "unattended":
      return ["danger", "alert", `Nobody has answered.${people && ` Paged: ${people}.`}${again}`];
    case "acknowledged":
      return ["success", "check", `Acknowledged${author}.${again}`];
    case "muted":
      if (by || alert.urgent) return ["warning", "clock", `Muted${author}${until}.`];
      if (people) return ["info", "clock", `Not urgent. Notified ${people}.${again}`];
      return ["info", "clock", `Not urgent. Waits${until}.`];
    default:
      return ["neutral", "dash", "Pages nobody."];
  }
}

/** @param {Alert} alert */
function trialText({ would_page: steps }) {
  if (!steps) return "";
  const texts = steps.map(({ at, people }) => `${peopleText(people)} at ${dateTime(at)}`);
  return ` Its service is on trial, and would have paged ${texts.join(", then ") || "nobody"}.`;
}

/** @param {Alert} alert */
const lookOf = (alert) => (alert.silence && silenceOf(alert.silence, alert)) ?? attentionOf(alert);

/** @param {Alert} alert */
export const attentionText = (alert) => lookOf(alert)[2];

/**
 * Says how many alerts of a group still ring, unless all or none do.
 * @param {Alert[]} group
 */
function partText(group) {
  const count = group.filter(isUnanswered).length;
  if (count === 0 || count === group.length) return "";
  return `${count} of ${group.length} alerts still ${count === 1 ? "rings" : "ring"}. `;
}

/**
 * @param {Alert} alert
 * @param {Alert[]} [group] Of which it is the most pressing.
 */
export function attentionView(alert, group = []) {
  const [tone, name, text] = lookOf(alert);
  const words = partText(group) + text + trialText(alert);
  return h("p.attention", { class: tone }, icon(name), h("span.prose", words));
}

/**
 * @param {string | null | undefined} name
 * @param {Settings | null} settings
 */
export function severityView(name, settings) {
  const label = settings?.severities.find((each) => each.name === name)?.label;
  return name && severityBadge({ name, label: label ?? name }, settings);
}

/**
 * @param {string} name
 * @param {Settings | null} settings
 */
export const serviceLabel = (name, settings) =>
  settings?.services?.find((each) => each.name === name)?.label ?? name;

/**
 * @param {Alert} alert
 * @param {Settings | null} settings
 */
export function factsView({ severity, service, incident, started_at }, settings) {
  return h(
    "div.facts.small",
    severityView(severity, settings),
    service &&
      h("a", { href: `#/alerts${queryString({ service })}` }, serviceLabel(service, settings)),
    h("span.muted", "Started ", timeAgo(started_at)),
    incident && h("a", { href: `#${incidentPath(incident)}` }, "Open its incident"),
  );
}
