// The lists and the forms of people and teams.

import { mayEdit } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { nameList, plural } from "../../ui/format.js";
import { badge, checkbox, person, table } from "../../ui/widgets.js";
import { channelTitle } from "../on_call/contacts.js";
import { setKey, textField } from "../settings/controls.js";
import { browserZone, peopleField, personAt, zoneField } from "./controls.js";
import { continueAs, sendInvitation } from "./invitations.js";

/** @import { Directory, Member, Team } from "../../api/types.js" */
/** @import { Kind } from "./editor.js" */

/** @param {Member} who */
export const personBadges = ({ operator, away, deactivated }) => [
  operator && badge("accent", "Operator"),
  deactivated ? badge("neutral", "Has left") : away && badge("warning", "Away"),
];

/**
 * @param {Member[]} people
 * @param {Directory} directory
 */
export function peopleTable(people, directory) {
  /** @param {Member} who */
  const cells = (who) => {
    const teams = directory.teams.filter(({ members }) => members.includes(who.id));
    const link = { href: `#/on-call/people/${who.entry}`, "data-row": true };
    const usable = who.channels.filter((channel) => directory.channels.includes(channel));
    return [
      h("div.row", h("a.calm", link, person(who)), personBadges(who)),
      teams.map(({ title }) => title).join(", ") || h("span.muted", "None"),
      !who.deactivated &&
        (usable.map(channelTitle).join(", ") || badge("danger", "Cannot be paged")),
    ];
  };
  const rows = people.map((who) => ({ key: who.id, cells: cells(who) }));
  return table("People", ["Person", "Teams", "Paged by"], rows);
}

/**
 * @param {Team[]} teams
 * @param {Directory} directory
 */
export const teamRows = (teams, directory) =>
  teams.map(({ name, title, members, managers }) => {
    const leads = nameList(managers.map((id) => personAt(directory, id).name));
    const edit = { href: `#/on-call/teams/${name}`, "aria-label": `Edit ${title}` };
    return h(
      "li.row.entry-row",
      { key: name },
      h(
        "div.grow",
        h("strong.prose", title),
        h("p.muted.small", plural(members.length, "member"), leads && `, managed by ${leads}`),
      ),
      mayEdit(directory, { team: name }) && h("a.button.compact", edit, "Edit"),
    );
  });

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
    return `/on-call/people/${name}`;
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
