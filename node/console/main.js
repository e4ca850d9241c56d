// Starts the console, and opens the page that the address and the session call for.

import { announcer } from "./announcer.js";
import { session } from "./api/session.js";
import { handleMenuKey } from "./menu/menu.js";
import { signInPage, signInWithLink, takeReturnPath } from "./pages/sign_in.js";
import { currentRoute, replaceAddress } from "./router.js";
import { openPage } from "./sections.js";
import { shellView } from "./shell.js";
import { closeDialogs } from "./ui/dialog.js";
import { mount, redraw, redrawNow } from "./ui/dom.js";
import { clearDrafts, hasGuardedText } from "./ui/draft.js";
import { handleShortcut } from "./ui/shortcuts.js";
import { clearToasts } from "./ui/toasts.js";

/** @type {import("./router.js").Page | null} */
let page = null;
let signedIn = false;
let leave = new AbortController();
/** The user whose drafts and messages the console holds. */
let userId = "";

function showPage() {
  leave.abort();
  leave = new AbortController();
  closeDialogs();
  const user = session.current?.user;
  signedIn = Boolean(user);
  page = user ? openPage(currentRoute(), user, leave.signal) : signInPage(leave.signal);
  redrawNow();
  window.scrollTo(0, 0);
  document.querySelector("main")?.focus();
}

// The code of a personal link leaves the address bar and the history before it is used.
async function followAddress() {
  const { parts, query } = currentRoute();
  const [first, ...code] = parts;
  if (first === "link") {
    const next = query.get("next") ?? takeReturnPath() ?? "";
    replaceAddress(/^\/(?!link)/.test(next) ? next : "/");
  }
  showPage();
  if (first === "link") await signInWithLink(code.join("/"), true);
}

function followSession() {
  const id = session.current?.user.id ?? "";
  const sameUser = id === userId || session.ended;
  if (!sameUser) {
    clearDrafts();
    clearToasts();
    announcer.reset();
    userId = id;
  }
  if (!sameUser || Boolean(id) !== signedIn) showPage();
  redraw();
}

function view() {
  const title = `${announcer.headline || (page?.title ?? "Sign in")} · Muster`;
  if (document.title !== title) document.title = title;
  return page && session.current && signedIn ? shellView(session.current, page) : page?.view();
}

mount(/** @type {Element} */ (document.getElementById("app")), view);
session.addEventListener("change", followSession);
window.addEventListener("hashchange", followAddress);
window.addEventListener("beforeunload", (event) => {
  if (hasGuardedText()) event.preventDefault();
});
document.addEventListener("keydown", handleShortcut);
document.addEventListener("keydown", handleMenuKey);
await followAddress();
void session.watch();
void announcer.watch();
