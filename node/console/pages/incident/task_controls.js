// The controls for a task's assignees and due date, wherever the task is listed.

import { openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { Draft } from "../../ui/draft.js";
import { localInputText, shortDay } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { pick, pickPerson } from "../../ui/picker.js";
import { badge, button, field, person } from "../../ui/widgets.js";

/** @import { ListedTask, Person, Task } from "../../api/types.js" */
/** @typedef {(body: Record<string, unknown>) => Promise<unknown>} Change */

/** @type {[string, number][]} */
const DUE_IN_DAYS = [
  ["Tomorrow", 1],
  ["In a week", 7],
  ["In two weeks", 14],
];

/** @param {number} days */
const dayIn = (days) => localInputText(new Date(Date.now() + days * 86_400_000)).slice(0, 10);

/** @param {Task | ListedTask} task */
export function dueLabel(task) {
  if (!task.due) return null;
  const day = shortDay(task.due);
  const today = new Date().toISOString().slice(0, 10); // In UTC, as on the peers.
  const overdue = task.due < today && !("finished" in task && task.finished);
  return overdue ? badge("danger", `Overdue: ${day}`) : h("span.nowrap", `Due ${day}`);
}

/**
 * @param {Task | ListedTask} task
 * @param {Change} change
 */
export function dueButton(task, change) {
  const label = `Due date of #${task.number}`;
  const chooseDate = () => {
    const draft = Object.assign(new Draft(), { text: task.due ?? "" });
    const control = () => h("input.input", { ...draft.input, type: "date", autofocus: true });
    const fields = () => field("Date", control());
    openForm({ title: label, action: "Save", draft, fields, send: (due) => change({ due }) });
  };
  const choices = [
    ...DUE_IN_DAYS.map(([key, days]) => ({ key, choose: () => change({ due: dayIn(days) }) })),
    { key: "Choose a date…", choose: chooseDate },
    ...(task.due ? [{ key: "No due date", choose: () => change({ due: null }) }] : []),
  ].map((choice) => ({ ...choice, label: choice.key }));
  return button([h("span.visually-hidden", `${label}: `), dueLabel(task) ?? icon("calendar")], {
    class: "quiet compact due",
    title: label,
    "aria-haspopup": "dialog",
    onclick: (/** @type {Event} */ event) => pick(event, label, choices),
  });
}

/**
 * @param {{number: string, assignees: Person[]}} task
 * @param {Change} change
 * @param {Person[]} [nearby]
 */
export function assignButton({ number, assignees }, change, nearby) {
  const label = `Assignees of #${number}`;
  /** @param {Person | null} who */
  const choose = (who) =>
    change({ [assignees.some(({ id }) => id === who?.id) ? "unassign" : "assign"]: [who?.id] });
  const content = assignees.length > 0 ? assignees.map(person) : [icon("person"), "Assign"];
  return button([h("span.visually-hidden", `${label}: `), content], {
    class: "quiet compact assignees",
    "aria-haspopup": "dialog",
    onclick: (/** @type {Event} */ event) =>
      pickPerson(event, { label, chosen: assignees, nearby, choose }),
  });
}
