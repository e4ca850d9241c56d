// Where setting up a team ends: its invitations, a test page and the address for its monitor.

import { asApiError } from "../../api/client.js";
import { memberOf } from "../../api/directory.js";
import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h, redraw } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { badge, banner, card, loaded, person } from "../../ui/widgets.js";
import { peopleOn } from "../on_call/calendar.js";
import { followWarnings, warningText } from "../on_call/warnings.js";
import { ConnectCard } from "./connect.js";
import { personAt } from "./controls.js";
import { continueAs, invitationButtons, invite } from "./invitations.js";
import { followService, testButton, testResult } from "./test_alert.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Cluster, Directory, Member, OnCallWarning } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */

const POLL_MS = 10_000;
const RINGS_MUTED_PHONE = ["pushover", "sms", "voice", "webhook"];

/** @type {Map<string, {isSent: boolean, error?: string}>} This tab's invitations, by entry. */
const invitations = new Map();
/** The team whose page is to create a token when it opens. */
let justCreated = "";

/** @param {string[]} entries */
async function inviteAll(entries) {
  for (const entry of entries) invitations.set(entry, { isSent: false });
  for (const entry of entries) {
    try {
      await invite(entry, {});
      invitations.set(entry, { isSent: true });
    } catch (caught) {
      invitations.set(entry, { isSent: false, error: asApiError(caught).message });
      toast("Not everyone could be invited. Invite them again under People.", {
        failed: true,
        topic: "invitations",
      });
    }
    redraw();
  }
}

/**
 * Opens the page of a team that has just been saved.
 * @param {{team: string, self?: string, invited: string[], canMail: boolean}} created
 */
export async function welcome({ team, self, invited, canMail }) {
  if (self) {
    await continueAs(self).catch((error) =>
      toast(`You are still signed in with a token. ${asApiError(error).message}`, { failed: true }),
    );
  }
  justCreated = team;
  location.hash = `/on-call/start/${team}`;
  if (canMail) void inviteAll(invited);
}

/**
 * @param {Member} who
 * @param {Directory} directory
 */
function memberView(who, directory) {
  const invitation = invitations.get(who.entry);
  const isUser = who.id === session.current?.user.id;
  const isReachable = who.channels.some((channel) => directory.channels.includes(channel));
  const isUnderWay = invitation && !invitation.error;
  return h(
    "li.row.wrapping",
    { key: who.id },
    h("div.grow", person(who), invitation?.error && h("p.problem", invitation.error)),
    !isReachable && badge("danger", "Cannot be paged"),
    isUser && h("a.small", { href: "#/on-call/me" }, "Your contacts"),
    isUnderWay && (invitation.isSent ? badge("success", "Invited") : badge("neutral", "Inviting")),
    !isUser && !isUnderWay && h("div.row", invitationButtons(who, directory)),
  );
}

/**
 * Returns a card with what the cluster still lacks.
 * @param {Directory} directory
 * @param {Cluster | null} cluster
 * @param {OnCallWarning[]} warnings
 */
function remainingCard({ channels, fallback }, cluster, warnings) {
  /** @type {(text: Child, path?: string, label?: string) => Child} */
  const row = (text, path, label) =>
    h("li.row.wrapping", h("p.grow", text), path && h("a.button", { href: `#${path}` }, label));
  const rows = [
    !channels.some((channel) => RINGS_MUTED_PHONE.includes(channel)) &&
      row(
        channels.some((channel) => channel !== "slack")
          ? "No provider can ring a muted phone. Pushover and Twilio can."
          : "Muster cannot send e-mail, pushes, texts or calls. Pushover and Twilio can ring a " +
              "muted phone.",
        "/settings/providers",
        "Set up a provider",
      ),
    !session.isPerson &&
      row("You are signed in with a token.", "/on-call/people/+me", "Add yourself"),
    !fallback &&
      row(
        "You have not chosen whom to page when a policy runs out.",
        "/settings/safeguards",
        "Choose a fallback",
      ),
    ...warnings
      .filter(({ code }) => ["no-public-url", "no-console-url"].includes(code))
      .map((warning) => row(warningText(warning))),
    cluster?.status.peers.length === 0 &&
      row([
        "One peer pages nobody while it is down. To add a second, run ",
        h("code", "sudo muster invite"),
        " on its machine, and ",
        h("code", "sudo muster join"),
        " on another.",
      ]),
    row("See who would be woken if a site or a provider failed.", "/on-call/rehearsal", "Rehearse"),
  ].filter(Boolean);
  return card("Before you rely on it", null, h("ul.items", rows));
}

/** @param {AbortSignal} signal */
export function remainingSteps(signal) {
  /** @type {Resource<Cluster>} */
  const cluster = resourceAt(signal, "/cluster").poll(POLL_MS);
  const warnings = followWarnings(signal);
  return (/** @type {Directory} */ directory) =>
    remainingCard(directory, cluster.data, warnings.data?.warnings ?? []);
}

/**
 * @param {AbortSignal} signal
 * @param {string} name Of the team and its service.
 */
export function teamReady(signal, name) {
  const status = followService(signal, name);
  const connect = new ConnectCard(signal, name);
  if (justCreated === name) void connect.createToken();
  justCreated = "";
  const remaining = remainingSteps(signal);
  return (/** @type {Directory} */ directory) =>
    loaded(status, (service) => {
      const team = directory.teams.find((each) => each.name === name);
      const members = team?.members.flatMap((id) => memberOf(directory, id) ?? []) ?? [];
      const schedule = directory.schedules.find((each) => each.name === name);
      const first = peopleOn(schedule ?? {}).map((id) => personAt(directory, id).name);
      return [
        banner(
          "success",
          "check",
          `${service.title ?? name} is set up.`,
          first.length > 0 && `${first.join(", ")} is on call. `,
          h("a", { href: `#/on-call?schedule=${name}` }, "Show the schedule"),
        ),
        card("Test page", testButton(status, "primary"), testResult(service)),
        card("Connect a monitor", null, connect.view(service, true)),
        card(
          "People",
          null,
          h(
            "ul.items",
            members.map((who) => memberView(who, directory)),
          ),
        ),
        remaining(directory),
      ];
    });
}
