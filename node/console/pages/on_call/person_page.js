// Another person's duties and absences. Operators also see their contacts.

import { managedTeams, memberOf } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { empty } from "../../ui/widgets.js";
import { invitationButtons } from "../setup/invitations.js";
import { personBadges } from "../setup/people.js";
import { ContactsCard } from "./contacts.js";
import { DutiesCard } from "./duties.js";

/** @import { Directory, Member } from "../../api/types.js" */

const POLL_MS = 15_000;

/**
 * @param {Member} who
 * @param {Directory} directory
 */
function headView(who, directory) {
  const teams = directory.teams.filter(({ members }) => members.includes(who.id));
  const facts = [who.email, who.zone, ...teams.map(({ title }) => title)].filter(Boolean);
  const edit = { href: `#/on-call/people/${who.entry}/edit` };
  return h(
    "div.row.wrapping",
    h(
      "div.grow",
      h("div.row", h("h2.entry-title", h("bdi", who.name)), personBadges(who)),
      h("p.muted.prose", facts.join(" · ")),
    ),
    invitationButtons(who, directory),
    session.isOperator && h("a.button.compact", edit, "Edit"),
  );
}

/**
 * @param {AbortSignal} signal
 * @param {string} reference
 */
export function personPage(signal, reference) {
  /** @type {{duties: DutiesCard, contacts: ContactsCard | false} | undefined} */
  let cards;
  return (/** @type {Directory} */ directory) => {
    const who = memberOf(directory, reference);
    const all = { href: "#/on-call/people" };
    if (!who) {
      const link = h("a.button", all, "See all people");
      return h("div.card", empty("search", "There is no such person", "", link));
    }
    if (!cards) {
      const contacts = session.isOperator && new ContactsCard(signal, who.entry);
      cards = { duties: new DutiesCard(signal, who), contacts };
      cards.duties.duties.poll(POLL_MS);
    }
    const mayManage =
      session.isOperator ||
      who.id === session.current?.user.id ||
      managedTeams(directory).some(({ members }) => members.includes(who.id));
    return [
      h("a.back", all, icon("left"), "People"),
      headView(who, directory),
      h(
        "div.card-grid.columns",
        h("div.stack", cards.duties.view(directory, mayManage && !who.deactivated)),
        cards.contacts && cards.contacts.view(),
      ),
    ];
  };
}
