// The forms for severities, playbooks and review reminders.

import { h } from "../../ui/dom.js";
import { checkbox } from "../../ui/widgets.js";
import { assignButton } from "../incident/task_controls.js";
import { byName, editableList, textField } from "./controls.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Settings } from "../../api/types.js" */
/** @import { Layout, Value } from "./editor.js" */

/** @param {Value} severity */
const severityView = (severity) =>
  h(
    "div.fields",
    textField("Name", severity, "name", { required: true }),
    textField("Label", severity, "label", { required: true }),
    textField("Description", severity, "description"),
    textField("Policy to page", severity, "page"),
  );

/** @type {Layout<Value[]>} */
export const SEVERITIES = {
  section: "settings",
  title: "Severities",
  read: (stored) => stored.severities ?? [..."1234"].map((name) => ({ name, label: `SEV${name}` })),
  write: (severities, stored) => ({ ...stored, severities }),
  view: (severities) => [
    h("p.muted", "The most severe comes first. Incidents store the name, and show the label."),
    editableList("severity", severities, severityView),
  ],
};

/**
 * Check boxes for a list of severities, each given by its name or label.
 * @param {string} label
 * @param {Value} object
 * @param {string} key
 * @param {Resource<Settings>} settings
 * @param {string[]} [defaults] What an absent key means. Without them, an empty list is left out.
 */
export function severityChoices(label, object, key, settings, defaults) {
  /** @type {unknown[]} */
  const stored = object[key] ?? defaults ?? [];
  const chosen = stored.map((name) => `${name}`.toLowerCase());
  const boxes = (settings.data?.severities ?? []).map(({ name, label: text }) => {
    const others = chosen.filter((each) => each !== name && each !== text.toLowerCase());
    return checkbox(text, others.length < chosen.length, (checked) => {
      object[key] = checked ? [...others, name] : others;
      if (object[key].length === 0 && !defaults) delete object[key];
    });
  });
  return h("div.row.choices-row", { role: "group", "aria-label": label }, `${label}:`, boxes);
}

/**
 * @param {Value} task
 * @param {number} index
 * @param {(id: string) => string} nameOf
 */
function presetView(task, index, nameOf) {
  /** @type {string[]} */
  const ids = task.assignees ?? [];
  /** @param {Value} change */
  const change = async ({ assign = [], unassign = [] }) => {
    task.assignees = [...ids.filter((id) => !unassign.includes(id)), ...assign];
  };
  const assignees = ids.map((id) => ({ id, name: nameOf(id) }));
  return h(
    "div.row.preset",
    textField("Task", task, "text", { required: true, rows: task.text?.split("\n").length ?? 1 }),
    assignButton({ number: `${index + 1}`, assignees }, change),
  );
}

/** @param {Value} playbook */
function writePlaybook({ tasks, ...rest }) {
  const presets = tasks.map((/** @type {Value} */ task) =>
    task.assignees?.length > 0 ? task : (task.text ?? ""),
  );
  return presets.length > 0 ? { ...rest, tasks: presets } : rest;
}

/**
 * @param {Resource<Settings>} settings
 * @param {(id: string) => string} nameOf
 * @returns {Layout<Value[]>}
 */
export function playbooksLayout(settings, nameOf) {
  /** @param {Value} playbook */
  const playbookView = (playbook) =>
    h(
      "div.stack.tight",
      h(
        "div.fields",
        textField("Name", playbook, "name", { required: true }),
        textField("Policy to page", playbook, "page"),
      ),
      severityChoices("Runs by itself at", playbook, "severities", settings),
      editableList("task", playbook.tasks, (task, index) => presetView(task, index, nameOf)),
    );
  /** @param {unknown} task */
  const readTask = (task) => (typeof task === "object" ? task : { text: `${task}` });
  return {
    section: "playbooks",
    title: "Playbooks",
    read: (stored) =>
      Object.entries(stored).map(([name, playbook]) => ({
        ...playbook,
        name,
        tasks: (playbook.tasks ?? []).map(readTask),
      })),
    write: (playbooks) => byName("playbooks", playbooks, writePlaybook),
    view: (playbooks) => [
      h("p.muted", h("code", "/ir playbook NAME"), " adds a playbook's tasks to an incident."),
      editableList("playbook", playbooks, playbookView, { ordered: false, blank: { tasks: [{}] } }),
    ],
  };
}

/**
 * @param {Resource<Settings>} settings
 * @returns {Layout<Value>}
 */
export const reviewsLayout = (settings) => ({
  section: "reviews",
  title: "Review reminders",
  read: (stored) => stored,
  write: (form) => form,
  view: (form) => [
    textField("Days until the lead is reminded of a missing postmortem", form, "postmortem_days", {
      type: "number",
      min: 0,
      placeholder: "2. For no reminder, enter 0.",
    }),
    severityChoices("Only for", form, "postmortem_severities", settings),
    checkbox(
      "Remind owners of their follow-ups every week",
      form.weekly_follow_ups ?? true,
      (checked) => (form.weekly_follow_ups = checked),
    ),
  ],
});
