// The lists and the forms of people and teams.

import { mayEdit } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { badge, checkbox, person, table } from "../../ui/widgets.js";
import { channelTitle } from "../on_call/contacts.js";
import { setKey, textField } from "../settings/controls.js";
import { browserZone, peopleField, personAt, zoneField } from "./controls.js";
import { continueAs, invitationButtons, sendInvitation } from "./invitations.js";

/** @import { Directory, Member } from "../../api/types.js" */
/** @import { Kind } from "./editor.js" */

/**
 * @param {Member} who
 * @param {Directory} directory
 */
function personActions(who, directory) {
  const { entry, name } = who;
  const edit = { href: `#/on-call/people/${entry}`, "aria-label": `Edit ${name}` };
  return h(
    "div.row",
    invitationButtons(who, directory),
    session.isOperator && h("a.button.compact", edit, "Edit"),
  );
}

/**
 * @param {Directory} directory
 * @param {string} team
 * @param {(text: string) => boolean} matches
 */
export function peopleTable(directory, team, matches) {
  const teamsOf = (/** @type {Member} */ { id }) =>
    directory.teams.filter(({ members }) => members.includes(id));
  const rows = directory.people
    .filter((who) => matches(`${who.name} ${who.entry} ${who.email ?? ""}`))
    .map((who) => ({ who, teams: teamsOf(who) }))
    .filter(({ teams }) => !team || teams.length === 0 || teams.some(({ name }) => name === team))
    .toSorted((a, b) => a.who.name.localeCompare(b.who.name))
    .map(({ who, teams }) => ({
      key: who.id,
      cells: [
        h("div.row", person(who), who.operator && badge("accent", "Operator")),
        teams.map(({ title }) => title).join(", ") || h("span.muted", "None"),
        who.deactivated
          ? badge("neutral", "Has left")
          : who.channels.map(channelTitle).join(", ") || badge("danger", "Cannot be paged"),
        personActions(who, directory),
      ],
    }));
  return { rows, view: table.bind(null, "People", ["Person", "Teams", "Paged by", "Actions"]) };
}

/**
 * @param {Directory} directory
 * @param {string} _
 * @param {(text: string) => boolean} matches
 */
export function teamsTable(directory, _, matches) {
  const rows = directory.teams
    .filter(({ name, title }) => matches(`${name} ${title}`))
    .map(({ name, title, members, managers }) => ({
      key: name,
      cells: [
        mayEdit(directory, { team: name })
          ? h("a", { href: `#/on-call/teams/${name}` }, title)
          : title,
        managers.map((id) => personAt(directory, id).name).join(", ") || h("span.muted", "None"),
        plural(members.length, "member"),
      ],
    }));
  return { rows, view: table.bind(null, "Teams", ["Team", "Managers", "Members"]) };
}

/** @type {Kind["fields"]} */
function personFields({ value, name, isNew }, directory) {
  const hasHandle = !/^[UW][A-Z0-9]+$/.test(name ?? "");
  const leave = (/** @type {boolean} */ left) =>
    setKey(value, "deactivated", left && new Date().toISOString().replace(/\.\d+/, ""));
  return [
    h(
      "div.fields.wide",
      textField("Full name", value, "name", { required: isNew && hasHandle }),
      textField("E-mail address", value, "email", { type: "email" }),
      zoneField(value, "Unknown"),
      session.isOperator &&
        session.hasSlack &&
        hasHandle &&
        textField("Slack member ID", value, "slack", { placeholder: "Found by the address" }),
    ),
    h(
      "p.muted.small",
      "Until they choose their own contacts, they are paged at that address.",
      isNew && directory.channels.includes("email") && " Saving sends them an invitation.",
    ),
    session.isOperator &&
      checkbox("Operator: can change everything", Boolean(value.operator), (checked) =>
        setKey(value, "operator", checked),
      ),
    !isNew && checkbox("Has left: is not paged, cannot sign in", Boolean(value.deactivated), leave),
  ];
}

/** @type {Kind} */
export const PERSON = {
  section: "people",
  noun: "person",
  blank: () => ({ zone: browserZone() }),
  fields: personFields,
  suggestName: ({ value }) => value.email?.split("@")[0] ?? value.name ?? "",
  async saved({ value, isNew }, name, { channels }) {
    const who = { entry: name, name: value.name ?? name };
    if (isNew && value.email && channels.includes("email")) await sendInvitation(who);
    return "";
  },
};

/**
 * For an operator who has signed in with a token. Saving continues as that person.
 * @type {Kind}
 */
export const SELF = {
  ...PERSON,
  blank: () => ({ zone: browserZone(), operator: true }),
  fields: (form, directory) => personFields(form, { ...directory, channels: [] }),
  async saved(_, name) {
    await continueAs(name);
    return "/on-call/start";
  },
};

/** @type {Kind} */
export const TEAM = {
  section: "teams",
  noun: "team",
  blank: () => ({}),
  suggestName: ({ value }) => value.name ?? "",
  fields: ({ value, isNew }, directory) => [
    textField("Name", value, "name", { required: isNew }),
    peopleField("Members", value, "members", directory, { add: "Add a member" }),
    peopleField("Managers", value, "managers", directory, { add: "Add a manager" }),
    h("p.muted.small", "Managers change the team, and its schedules, policies and services."),
  ],
};
