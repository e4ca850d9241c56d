// The banners above every page: a page that waits for the user, the peer's connections, Slack, and
// the limits of the session.

import { announcer, isShown } from "./announcer.js";
import { session } from "./api/session.js";
import { currentRoute } from "./router.js";
import { h } from "./ui/dom.js";
import { plural } from "./ui/format.js";
import { banner, button } from "./ui/widgets.js";

/** @import { Session } from "./api/types.js" */

/** @type {Record<string, string | undefined>} By the name that the peer gives the work. */
const SLACK_WORK = {
  channels: "new channels",
  board: "boards",
  notices: "messages",
  persona: "personas",
};

function pagingNotice() {
  const isHome = currentRoute().parts.length === 0;
  const page = !isHome && announcer.pages.find((each) => !isShown(each));
  const link = page && h("a", { href: `#${page.path}` }, page.title);
  return link && banner("danger", "bell", "You are being paged:", link);
}

/** @param {Session["slack"]} slack */
function slackNotice(slack) {
  if (!slack?.unreachable || session.outage) return null;
  const waiting = slack.waiting.map((name) => SLACK_WORK[name] ?? name).join(", ");
  const detail = waiting && ` Waiting for it: ${waiting}.`;
  return banner("warning", "message", "Slack is unreachable.", `Keep working here.${detail}`);
}

/** @param {Session["peer"]} peer */
function connectionNotice({ name, peers, reachable, read_only }) {
  if (session.outage) {
    return banner(
      "danger",
      "alert",
      `Cannot reach ${name}.`,
      "This page may be out of date. It reconnects by itself and keeps what you type.",
    );
  }
  if (read_only) {
    return banner("warning", "lock", `${name} is read-only.`, "Use another peer to make changes.");
  }
  return (
    reachable < peers &&
    banner(
      "warning",
      "conflict",
      `${name} is cut off from ${peers - reachable} of ${plural(peers - 1, "other peer")}.`,
      "You can keep working. Changes on both sides merge when the peers reconnect.",
    )
  );
}

/**
 * Someone who answers a page has no use for it, so incidents and alerts do not show it.
 * @param {() => unknown} signOut
 */
function pageSessionNotice(signOut) {
  if (["incidents", "alerts"].includes(currentRoute().parts[0])) return null;
  return banner(
    "info",
    "lock",
    "You signed in through a page.",
    "Pages get forwarded, so you cannot see contacts or change the setup. ",
    button("Sign in another way", { class: "compact", onclick: signOut }),
  );
}

/**
 * @param {Session} current
 * @param {() => unknown} signOut
 */
export const noticesView = ({ peer, slack, from_page }, signOut) => [
  pagingNotice(),
  connectionNotice(peer),
  slackNotice(slack),
  from_page && pageSessionNotice(signOut),
];
