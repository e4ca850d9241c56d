// Starts the console, and opens the page that the address and the session call for.

import { session } from "./api/session.js";
import { signInView, signInWithLink } from "./pages/sign_in.js";
import { currentRoute, replaceAddress } from "./router.js";
import { openPage } from "./sections.js";
import { shellView } from "./shell.js";
import { closeDialogs } from "./ui/dialog.js";
import { mount, redraw, redrawNow } from "./ui/dom.js";
import { clearDrafts } from "./ui/draft.js";
import { handleShortcut } from "./ui/shortcuts.js";
import { clearToasts } from "./ui/toasts.js";

/** @type {import("./router.js").Page | null} */
let page = null;
let leave = new AbortController();
/** The user whose drafts and messages the console holds. */
let userId = "";

function showPage() {
  leave.abort();
  leave = new AbortController();
  closeDialogs();
  page = session.current && openPage(currentRoute(), session.current.user, leave.signal);
  redrawNow();
  window.scrollTo(0, 0);
  /** @type {HTMLElement | null} */ (document.querySelector(page ? "main" : "input"))?.focus();
}

// The code of a personal link leaves the address bar and the history before it is used.
async function followAddress() {
  const [first, ...code] = currentRoute().parts;
  if (first === "link") replaceAddress("/incidents");
  showPage();
  if (first === "link") await signInWithLink(code.join("/"));
}

function followSession() {
  const id = session.current?.user.id ?? "";
  const sameUser = id === userId || session.ended;
  if (!sameUser) {
    clearDrafts();
    clearToasts();
    userId = id;
  }
  if (!sameUser || Boolean(id) !== Boolean(page)) showPage();
  redraw();
}

function view() {
  const title = `${page?.title ?? "Sign in"} · Muster`;
  if (document.title !== title) document.title = title;
  return page && session.current ? shellView(session.current, page) : signInView();
}

mount(/** @type {Element} */ (document.getElementById("app")), view);
session.addEventListener("change", followSession);
window.addEventListener("hashchange", followAddress);
document.addEventListener("keydown", handleShortcut);
await followAddress();
void session.watch();
