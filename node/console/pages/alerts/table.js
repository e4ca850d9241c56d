// The table of firing alerts. A group is one row, whose main button answers all of its alerts.

import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { isPlainPress } from "../../ui/shortcuts.js";
import { toast } from "../../ui/toasts.js";
import { timeAgo } from "../../ui/widgets.js";
import { AlertActions, alertPath } from "./commands.js";
import { groupsOf, headlineOf } from "./groups.js";
import { placeView, rowView, tableView } from "./rows.js";
import { attentionView, byNeed, isUnanswered, severityView } from "./status.js";

/** @import { Alert, Settings } from "../../api/types.js" */
/** @import { Line } from "./rows.js" */
/**
 * @typedef {object} TableOptions
 * @property {Settings | null} settings
 * @property {() => Promise<unknown>} reload Is called after an answer.
 * @property {string} [label]
 * @property {Set<string>} [selected] Gives the rows check boxes, which change this set of ids.
 */

const BY_NAME = new Intl.Collator("en", { numeric: true });

/**
 * @param {Alert[]} alerts
 * @param {Set<string>} selected
 */
function toggle(alerts, selected) {
  const has = alerts.every(({ id }) => selected.has(id));
  for (const { id } of alerts) selected[has ? "delete" : "add"](id);
}

/**
 * @param {string} label
 * @param {Alert[]} alerts
 * @param {Set<string>} selected
 */
export function selectorView(label, alerts, selected) {
  const count = alerts.filter(({ id }) => selected.has(id)).length;
  const box = h("input", {
    type: "checkbox",
    "aria-label": label,
    checked: count === alerts.length,
    hook: (/** @type {HTMLInputElement} */ input) =>
      (input.indeterminate = count > 0 && count < alerts.length),
    onclick: () => toggle(alerts, selected),
  });
  return h("label.check", box);
}

/**
 * While alerts are selected, the keys that answer are those of the selection's buttons.
 * @param {Alert[]} alerts
 * @param {AlertActions} actions
 * @param {Set<string> | undefined} selected
 */
const rowKeys = (alerts, actions, selected) => (/** @type {KeyboardEvent} */ event) => {
  const { key } = event;
  if (!isPlainPress(event) || !session.canWrite) return;
  if (key === "x" && selected) return toggle(alerts, selected);
  if (selected?.size || (key !== "a" && key !== "s")) return;
  event.stopPropagation();
  if (key === "a" && actions.allows("ack")) return actions.run("ack");
  if (key === "s" && actions.allows("snooze")) return actions.snooze(event);
  toast(`There is nothing to ${key === "a" ? "acknowledge" : "snooze"} here.`, { topic: "reply" });
};

/**
 * @param {Alert[]} alerts The most pressing first.
 * @param {TableOptions} options
 * @param {boolean} [isMember] Whether it is a part of an expanded row.
 * @returns {Line}
 */
function lineOf(alerts, { settings, reload, selected }, isMember = false) {
  const [first] = alerts;
  const { title, detail } = isMember ? { title: first.title, detail: "" } : headlineOf(alerts);
  const actions = new AlertActions(alerts, reload);
  /** @type {(values: string[]) => string} */
  const least = (values) => values.reduce((a, b) => (b < a ? b : a));
  return {
    key: isMember ? first.id : least(alerts.map(({ id, group }) => group ?? id)),
    title,
    path: alertPath(first.id),
    isPressing: !isMember && isUnanswered(first),
    selector: selected && selectorView(`Select ${title}`, alerts, selected),
    details: !isMember && [detail && h("span.prose", detail), placeView(first, settings)],
    severity: severityView(first.severity, settings),
    state: attentionView(first, alerts),
    time: timeAgo(least(alerts.map(({ started_at }) => started_at))),
    actions: actions.rowButtons(isMember),
    onkeydown: rowKeys(alerts, actions, selected),
  };
}

/**
 * @param {Alert[]} group The most pressing first.
 * @param {TableOptions} options
 */
export const groupRow = (group, options) =>
  rowView(
    lineOf(group, options),
    group.toSorted((a, b) => BY_NAME.compare(a.title, b.title)),
    (alert) => lineOf([alert], options, true),
  );

/**
 * Goes straight into a card. Those that need someone come first.
 * @param {Alert[]} alerts As the API lists them.
 * @param {TableOptions} options
 */
export const alertTable = (alerts, options) =>
  tableView(
    options.label ?? "Alerts",
    groupsOf(byNeed(alerts, options.settings)).map((group) => groupRow(group, options)),
  );
