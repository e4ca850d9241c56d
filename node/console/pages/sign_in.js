// Signing in with a token or a personal link.

import { asApiError } from "../api/client.js";
import { session } from "../api/session.js";
import { h, redraw } from "../ui/dom.js";
import { Draft } from "../ui/draft.js";
import { toast } from "../ui/toasts.js";
import { banner, button, field, formError } from "../ui/widgets.js";

const token = new Draft();
/** `retry` holds the code of a link that the peer could not check. */
const link = { busy: false, error: "", retry: "" };

// A used link is no error for a browser that turns out to be signed in.
session.addEventListener("change", () => {
  if (session.current) Object.assign(link, { error: "", retry: "" });
});

/** @param {string} code */
export async function signInWithLink(code) {
  Object.assign(link, { busy: true, error: "", retry: "" });
  redraw();
  try {
    await session.signIn({ link: code });
  } catch (caught) {
    const { message, transient } = asApiError(caught);
    if (session.current) toast(message, { failed: true });
    else Object.assign(link, { error: message, retry: transient ? code : "" });
  }
  link.busy = false;
  redraw();
}

/** @param {string} text */
function signInWithToken(text) {
  Object.assign(link, { error: "", retry: "" });
  return session.signIn({ token: text });
}

function form() {
  return h(
    "form.card.stack",
    { onsubmit: token.submit(signInWithToken) },
    session.ended && banner("info", "info", "Your session has ended.", "Sign in to continue."),
    formError(link.error),
    link.retry && button("Try the link again", { onclick: () => signInWithLink(link.retry) }),
    h(
      "div.stack.tight",
      h("h2", "From Slack"),
      h(
        "p.muted",
        "Type ",
        h("code", "/ir web"),
        " and open your personal link. ",
        "The sign-in keeps working while Slack is down.",
      ),
    ),
    h("div.divider", "or"),
    field(
      "Access token",
      h("input.input", { ...token.input, type: "password", required: true, autofocus: true }),
    ),
    formError(token.error),
    button("Sign in", { type: "submit", class: "primary", "aria-disabled": token.busy }),
  );
}

function waiting() {
  return h(
    "div",
    { role: "status" },
    session.outage
      ? banner("danger", "alert", "Cannot reach Muster.", `${session.outage} Trying again…`)
      : h("p.muted", "Connecting…"),
  );
}

export function signInView() {
  return h(
    "main.sign-in",
    { tabindex: -1 },
    h("img", { src: "logo.svg", alt: "" }),
    h("h1", "Sign in to Muster"),
    (session.known || link.error) && !link.busy ? form() : waiting(),
  );
}
