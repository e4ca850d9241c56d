// Invitations by e-mail or by a link.

import { asApiError, request } from "../../api/client.js";
import { mayAdd } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { openDialog } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { button, field } from "../../ui/widgets.js";
import { copyButton } from "./copy.js";

/** @import { Directory, Member } from "../../api/types.js" */

/**
 * Throws an ApiError.
 * @param {string} entry
 * @param {{link?: boolean}} body
 * @returns {Promise<{url: string}>}
 */
export const invite = (entry, body) =>
  request("POST", `/people/${entry}/invitation`, { body, timeoutMs: 60_000 });

/** @param {string} name */
const reportFor = (name) => (/** @type {unknown} */ error) =>
  toast(`No invitation for ${name}. ${asApiError(error).message}`, { failed: true });

/** @param {{entry: string, name: string}} who */
export const sendInvitation = ({ entry, name }) =>
  invite(entry, {}).then(
    () => toast(`The invitation for ${name} is sent.`, { topic: "saved" }),
    reportFor(name),
  );

/** @param {Member} who */
async function showLink({ entry, name }) {
  const invitation = await invite(entry, { link: true }).catch(reportFor(name));
  if (!invitation) return;
  const control = () => h("input.input", { readonly: true, value: invitation.url });
  openDialog(`Link for ${name}`, (close) =>
    h(
      "div.stack",
      h("h2", `Link for ${name}`),
      field("Send it privately. It signs them in once, within a week.", control()),
      h("div.row.end", button("Close", { onclick: close }), copyButton(invitation.url, "primary")),
    ),
  );
}

/**
 * @param {Member} who
 * @param {Directory} directory
 */
export function invitationButtons(who, directory) {
  if (!who.listed || who.deactivated || !mayAdd(directory)) return null;
  /** @type {(label: string, onclick: () => unknown) => import("../../ui/dom.js").Child} */
  const action = (label, onclick) =>
    button(label, { class: "compact", "aria-label": `${label}: ${who.name}`, onclick });
  return [
    directory.channels.includes("email") && action("Invite by e-mail", () => sendInvitation(who)),
    session.isOperator && action("Get a link", () => showLink(who)),
  ];
}

/**
 * Replaces an operator's token with a person's session. Throws an ApiError.
 * @param {string} entry
 */
export async function continueAs(entry) {
  const { url } = await request("POST", "/sign-ins", { body: { user: entry } });
  await session.signIn({ link: url.split("#/link/")[1], automatic: false });
}
