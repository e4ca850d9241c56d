// What surrounds every page: the navigation, the user and the notices.

import { announcer } from "./announcer.js";
import { asApiError } from "./api/client.js";
import { session } from "./api/session.js";
import { MENU_KEYS, showShortcuts } from "./menu/keys.js";
import { openCommandMenu } from "./menu/menu.js";
import { noticesView } from "./notices.js";
import { currentRoute } from "./router.js";
import { sectionAt, sectionsOf } from "./sections.js";
import { ask } from "./ui/dialog.js";
import { h } from "./ui/dom.js";
import { hasGuardedText } from "./ui/draft.js";
import { plural, titleOf } from "./ui/format.js";
import { icon } from "./ui/icons.js";
import { pick } from "./ui/picker.js";
import { toast, toastsView } from "./ui/toasts.js";
import { avatar, button, iconButton } from "./ui/widgets.js";

/** @import { Session, User } from "./api/types.js" */

/** On a phone, the other sections are in a menu. */
const PHONE_TABS = ["", "incidents", "alerts", "on-call"];

const keyHint = () => h("kbd", { "aria-hidden": true }, MENU_KEYS);

async function signOut() {
  const text = "You are still editing a postmortem. Signing out discards what you have not saved.";
  if (hasGuardedText() && !(await ask({ title: "Sign out?", text, yes: "Discard and sign out" })))
    return;
  try {
    await session.signOut();
  } catch (caught) {
    toast(`You are still signed in. ${asApiError(caught).message}`, { failed: true });
  }
}

/** @param {User} user */
function navigation(user) {
  const sections = sectionsOf(user);
  const current = sectionAt(currentRoute());
  const others = sections.filter(({ path }) => !PHONE_TABS.includes(path));
  const choices = others.map(({ path, title }) => ({
    key: path,
    label: title,
    choose: () => (location.hash = `/${path}`),
  }));
  const menu = {
    "aria-haspopup": "dialog",
    "aria-current": current && others.includes(current) ? "true" : null,
    onclick: (/** @type {Event} */ event) => pick(event, "Menu", choices),
  };
  return h(
    "nav",
    { "aria-label": "Sections" },
    sections.map((section, index) =>
      h(
        "a",
        {
          href: `#/${section.path}`,
          "aria-current": section === current ? "page" : null,
          "aria-keyshortcuts": `${index}`,
          class: others.includes(section) ? "secondary" : null,
        },
        icon(section.icon),
        section.title,
      ),
    ),
    h("button", menu, icon("menu"), "Menu"),
  );
}

/** @param {Session["peer"]} peer */
function peerState({ name, peers, reachable }) {
  const tone = reachable < peers ? "warning" : "success";
  return h(
    "div.peer-state",
    h("span.dot", { class: session.outage ? "danger" : tone }),
    h("span.name", name),
    h("span.muted", session.outage ? "offline" : `${reachable} of ${plural(peers, "peer")}`),
  );
}

/**
 * @param {Session} current
 * @param {import("./router.js").Page} page
 */
export function shellView(current, page) {
  const { user, peer } = current;
  const skip = () => document.querySelector("main")?.focus();
  return h(
    "div.shell",
    h(
      "header.sidebar",
      button("Skip to content", { class: "skip", onclick: skip }),
      h("a.brand", { href: "#/" }, h("img", { src: "logo.svg", alt: "" }), "Muster"),
      button([icon("search"), h("span", "Find anything"), keyHint()], {
        class: "find",
        "aria-haspopup": "dialog",
        onclick: openCommandMenu,
      }),
      navigation(user),
      announcer.canAskPermission &&
        button([icon("bell"), "Turn on notifications"], {
          class: "compact notify",
          onclick: () => Notification.requestPermission(),
        }),
      peerState(peer),
      h(
        "div.account",
        avatar(user),
        h("div.grow", h("bdi.name", user.name), h("div.muted", titleOf(user.role))),
        iconButton("keyboard", "Keyboard shortcuts", {
          onclick: showShortcuts,
          "aria-keyshortcuts": "?",
        }),
        iconButton("signOut", "Sign out", { onclick: signOut }),
      ),
    ),
    h(
      "main",
      { tabindex: -1 },
      h("div.connection", { role: "status" }, noticesView(current, signOut)),
      h("div.page.stack", { key: currentRoute().parts[0] }, page.view()),
      toastsView(),
    ),
  );
}
