// The lists and the forms of people and teams.

import { asApiError, request } from "../../api/client.js";
import { mayAdd, mayEdit } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { openDialog } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";
import { badge, button, checkbox, field, person, table } from "../../ui/widgets.js";
import { channelTitle } from "../on_call/contacts.js";
import { setKey, textField } from "../settings/controls.js";
import { browserZone, peopleField, personAt, zoneField } from "./controls.js";

/** @import { Directory, Member } from "../../api/types.js" */
/** @import { Kind } from "./editor.js" */

/**
 * @param {string} entry
 * @param {{link?: boolean}} body
 * @returns {Promise<{url: string} | null>} Null after it has reported a failure.
 */
const invite = (entry, body) =>
  request("POST", `/people/${entry}/invitation`, { body, timeoutMs: 60_000 }).catch((error) => {
    toast(`No invitation for ${entry}. ${asApiError(error).message}`, { failed: true });
    return null;
  });

/** @param {string} entry */
async function sendInvitation(entry) {
  if (await invite(entry, {})) toast(`The invitation for ${entry} is sent.`, { topic: "saved" });
}

/** @param {Member} who */
async function showLink({ entry, name }) {
  const invitation = await invite(entry, { link: true });
  if (!invitation) return;
  const control = () => h("input.input", { readonly: true, value: invitation.url });
  openDialog(`Link for ${name}`, (close) =>
    h(
      "div.stack",
      h("h2", `Link for ${name}`),
      field("Send it privately. It signs them in once, within a week.", control()),
      h("div.row.end", button("Close", { onclick: close })),
    ),
  );
}

/**
 * @param {Member} who
 * @param {Directory} directory
 */
function personActions(who, directory) {
  const { entry, name, listed, deactivated } = who;
  const canInvite = listed && !deactivated && mayAdd(directory);
  /** @type {(label: string, onclick: () => unknown) => import("../../ui/dom.js").Child} */
  const action = (label, onclick) =>
    button(label, { class: "compact", "aria-label": `${label}: ${name}`, onclick });
  const edit = { href: `#/on-call/people/${entry}`, "aria-label": `Edit ${name}` };
  return h(
    "div.row",
    canInvite &&
      directory.channels.includes("email") &&
      action("Invite by e-mail", () => sendInvitation(entry)),
    canInvite && session.isOperator && action("Get a link", () => showLink(who)),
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
    if (isNew && value.email && channels.includes("email")) await sendInvitation(name);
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
    const { url } = await request("POST", "/sign-ins", { body: { user: name } });
    await session.signIn({ link: url.split("#/link/")[1], automatic: false });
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
