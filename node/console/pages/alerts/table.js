// The table of firing alerts. A group is one row, whose main button answers all of its alerts.

import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { ago } from "../../ui/format.js";
import { isPlainPress } from "../../ui/shortcuts.js";
import { toast } from "../../ui/toasts.js";
import { timeAgo } from "../../ui/widgets.js";
import { AlertActions, alertPath } from "./commands.js";
import { groupsOf, headlineOf } from "./groups.js";
import { placeView, rowView, tableView } from "./rows.js";
import {
  attentionText,
  attentionView,
  byName,
  byNeed,
  isUnanswered,
  severityView,
} from "./status.js";

/** @import { Alert, Settings } from "../../api/types.js" */
/** @import { Line } from "./rows.js" */
/**
 * @typedef {object} TableOptions
 * @property {Settings | null} settings
 * @property {() => Promise<unknown>} reload Is called after an answer.
 * @property {string} [label]
 * @property {boolean} [hasOwnButtons] Whether the screen has the buttons for the whole group.
 * @property {Set<string>} [selected] Gives the rows check boxes, which change this set of ids.
 */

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
 * A part of an expanded row. It shows only how it differs from the group's most pressing alert.
 * @param {Alert} alert
 * @param {Alert} first
 * @param {boolean} sharesSummary
 * @param {TableOptions} options
 * @returns {Line}
 */
function memberLine(alert, first, sharesSummary, { settings, reload, selected }) {
  const { id, distinct_title: title, summary, severity, started_at } = alert;
  const actions = new AlertActions([alert], reload);
  return {
    key: id,
    title,
    path: alertPath(id),
    selector: selected && selectorView(`Select ${title}`, [alert], selected),
    details: !sharesSummary && summary && h("span.prose", summary),
    severity: severity !== first.severity && severityView(severity, settings),
    state: attentionText(alert) !== attentionText(first) && attentionView(alert),
    time: ago(started_at) !== ago(first.started_at) && timeAgo(started_at),
    actions: actions.rowButtons(false),
    onkeydown: rowKeys([alert], actions, selected),
  };
}

/**
 * @param {Alert[]} group The most pressing first.
 * @param {TableOptions} options
 */
export function groupRow(group, options) {
  const { settings, reload, selected, hasOwnButtons } = options;
  const [first] = group;
  const { title, detail } = headlineOf(group);
  const actions = new AlertActions(group, reload);
  /** @type {(values: string[]) => string} */
  const least = (values) => values.reduce((a, b) => (b < a ? b : a));
  /** @type {Line} */
  const line = {
    key: least(group.map((alert) => alert.group ?? alert.id)),
    title,
    path: alertPath(first.id),
    isPressing: isUnanswered(first),
    selector: selected && selectorView(`Select ${title}`, group, selected),
    details: [detail && h("span.prose", detail), placeView(first, settings)],
    severity: severityView(first.severity, settings),
    state: attentionView(first, group),
    time: timeAgo(least(group.map(({ started_at }) => started_at))),
    actions: !hasOwnButtons && actions.rowButtons(true),
    onkeydown: rowKeys(group, actions, selected),
  };
  return rowView(line, group.toSorted(byName), (alert) =>
    memberLine(alert, first, Boolean(detail), options),
  );
}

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
