// The controls that the editors of people, teams, schedules, policies and services share.

import { managedTeams, memberOf } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { capitalized } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { pickPerson } from "../../ui/picker.js";
import { button, checkbox, field, iconButton, person, select } from "../../ui/widgets.js";
import { setKey, textField } from "../settings/controls.js";

/** @import { Directory, Person } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { Choice } from "../../ui/picker.js" */
/** @import { Value } from "../settings/editor.js" */

export const DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const ZONES = ["UTC", ...Intl.supportedValuesOf("timeZone")];

/** @type {Map<string, Person>} The Slack users who were picked, and whom nothing names yet. */
const picked = new Map();

export const browserZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/**
 * @param {Directory} directory
 * @param {string} reference
 * @returns {Person}
 */
export const personAt = (directory, reference) =>
  memberOf(directory, reference) ?? picked.get(reference) ?? { id: reference, name: reference };

/**
 * @param {Value} object
 * @param {string} [placeholder] What applies if the field is empty.
 */
export const zoneField = (object, placeholder = "UTC") => [
  textField("Time zone", object, "zone", { list: "zones", placeholder }),
  h(
    "datalist",
    { id: "zones" },
    ZONES.map((zone) => h("option", { value: zone })),
  ),
];

/**
 * @param {Value} item
 * @param {Directory} directory
 */
export function teamField(item, directory) {
  const teams = managedTeams(directory).map(({ name, title }) => [name, title]);
  const options = session.isOperator ? [["", "None"], ...teams] : teams;
  const control = select(options, item.team ?? "", (team) => setKey(item, "team", team));
  return teams.length > 0 && field("Team", control);
}

/** @param {Value} hours Has `days`, `from` and `to`. */
export function hoursFields(hours) {
  /** @type {string[]} */
  const stored = hours.days ?? DAYS;
  const days = stored.map((day) => day.slice(0, 3).toLowerCase());
  /** @param {string} day */
  const box = (day) =>
    checkbox(capitalized(day), days.includes(day), (checked) => {
      hours.days = DAYS.filter((each) => (each === day ? checked : days.includes(each)));
    });
  return h(
    "div.stack.tight",
    h(
      "div.fields",
      textField("From", hours, "from", { placeholder: "09:00", required: true }),
      textField("To", hours, "to", { placeholder: "17:00", required: true }),
    ),
    h("div.row.choices-row", { role: "group", "aria-label": "Days" }, DAYS.map(box)),
  );
}

/**
 * A row of things that can be removed, and moved forward if their order matters.
 * @template T
 * @param {string} label
 * @param {T[]} items
 * @param {(item: T) => [string, Child]} describe Returns a name and what to show.
 * @param {Child} add
 */
export function chips(label, items, describe, add, ordered = false) {
  const views = items.map((item, index) => {
    const [name, shown] = describe(item);
    const forward = () => items.splice(index - 1, 0, ...items.splice(index, 1));
    return h(
      "span.chip",
      ordered && index > 0 && iconButton("left", `Move ${name} forward`, { onclick: forward }),
      shown,
      iconButton("close", `Remove ${name}`, { onclick: () => items.splice(index, 1) }),
    );
  });
  return h(
    "div.field",
    { role: "group", "aria-label": label },
    h("span", label),
    h("div.row", views, add),
  );
}

/**
 * A button that opens the list of people.
 * @param {string} label
 * @param {Directory} directory
 * @param {(reference: string) => unknown} add
 * @param {Choice[]} [others] They come before the people.
 */
export function addButton(label, directory, add, others = []) {
  /** @param {Person | null} who */
  const choose = (who) => {
    if (!who) return;
    picked.set(who.id, who);
    add(memberOf(directory, who.id)?.entry ?? who.id);
  };
  const nearby = directory.people.filter(({ deactivated }) => !deactivated);
  /** @param {Event} event */
  const onclick = (event) =>
    pickPerson(event, { label, chosen: [], nearby, teams: others, peopleOnly: true, choose });
  return button([icon("plus"), label], { class: "compact", "aria-haspopup": "dialog", onclick });
}

/**
 * @param {string} label
 * @param {Value} object
 * @param {string} key Of a list of people, in which null is nobody and a list is a group.
 * @param {Directory} directory
 * @param {{add: string, ordered?: boolean}} options
 */
export function peopleField(label, object, key, directory, { add, ordered = false }) {
  /** @type {(string | string[] | null)[]} */
  const list = object[key] ?? [];
  /** @type {(item: string | string[] | null) => [string, Child]} */
  const describe = (item) => {
    const all = [item].flat().flatMap((one) => (one ? [personAt(directory, one)] : []));
    if (all.length === 0) all.push({ id: "", name: "Nobody" });
    return [all.map(({ name }) => name).join(" and "), all.map(person)];
  };
  /** @param {string} reference */
  const append = (reference) =>
    (ordered || !list.includes(reference)) && (object[key] = [...list, reference]);
  return chips(label, list, describe, addButton(add, directory, append), ordered);
}
