// Who is signed in to the console. Only operators see this.

import { asApiError, write } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { dateTime, titleOf } from "../../ui/format.js";
import { Pager } from "../../ui/pager.js";
import { toast } from "../../ui/toasts.js";
import { button, card, empty, loaded, person, table, timeAgo } from "../../ui/widgets.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { SignIn } from "../../api/types.js" */

const POLL_MS = 5000;
const HEADINGS = ["User", "Role", "Sessions", "Signed in", "Expires", "Action"];

/**
 * @param {AbortSignal} signal
 * @returns {() => import("../../ui/dom.js").Child}
 */
export function signInsSection(signal) {
  const pager = new Pager();
  /** @type {Resource<{sign_ins: SignIn[], next: string | null}>} */
  const list = resourceAt(signal, "/sign-ins", () => ({ after: pager.after }));
  list.poll(POLL_MS);

  /** @param {SignIn} signIn */
  async function revoke({ subject, user }) {
    const text =
      "All of their sessions end, on every peer. They can sign in again with a new " +
      "link or a valid token.";
    if (!(await ask({ title: `Sign ${user.name} out?`, text, yes: "Revoke" }))) return;
    try {
      await write("DELETE", `/sign-ins/${subject.split("/").map(encodeURIComponent).join("/")}`);
      toast(`${user.name} is signed out.`);
    } catch (caught) {
      toast(asApiError(caught).message, { failed: true });
    }
    await list.load();
  }

  /** @param {SignIn} signIn */
  const row = (signIn) => ({
    key: signIn.subject,
    cells: [
      person(signIn.user),
      [titleOf(signIn.user.role), signIn.user.guest && h("span.muted", " (guest)")],
      signIn.sessions,
      timeAgo(signIn.signed_in_at),
      dateTime(signIn.expires_at),
      button("Revoke", {
        class: "compact danger",
        "aria-label": `Revoke ${signIn.user.name}`,
        onclick: () => revoke(signIn),
      }),
    ],
  });
  return () =>
    card(
      "Sign-ins",
      pager.view(list),
      loaded(list, ({ sign_ins }) =>
        sign_ins.length > 0
          ? table("Sign-ins", HEADINGS, sign_ins.map(row))
          : empty(
              "person",
              "No sign-ins",
              "Nobody on this page of the list is signed in.",
              h("a.button", { href: "#/on-call/people" }, "Invite someone"),
            ),
      ),
    );
}
