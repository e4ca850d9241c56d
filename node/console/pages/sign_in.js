// Signing in with single sign-on, a personal link or a token.

import { asApiError, request } from "../api/client.js";
import { resourceAt } from "../api/resource.js";
import { session } from "../api/session.js";
import { sleep } from "../api/timing.js";
import { h, redraw } from "../ui/dom.js";
import { Draft } from "../ui/draft.js";
import { toast } from "../ui/toasts.js";
import { banner, button, field, formError } from "../ui/widgets.js";

/** @import { Resource } from "../api/resource.js" */
/** @import { SignInMethods } from "../api/types.js" */

const METHODS_POLL_MS = 60_000;
const LINK_RETRY_DELAYS_MS = [300, 1200];
const RETURN_KEY = "muster-return-to";
const OR = new Intl.ListFormat("en", { type: "disjunction" });

const token = new Draft();
const address = new Draft();
let requested = "";
/** `retry` is the code of a link that the peer could not check. `offered` awaits a press. */
const link = { busy: false, error: "", retry: "", offered: "" };

// A used link is no error for a browser that turns out to be signed in.
session.addEventListener("change", () => {
  if (!session.current) return;
  if (link.offered) void signInWithLink(link.offered);
  Object.assign(link, { error: "", retry: "" });
  requested = "";
});

/** Returns the path of the page at which single sign-on began, once. */
export function takeReturnPath() {
  const path = sessionStorage.getItem(RETURN_KEY);
  sessionStorage.removeItem(RETURN_KEY);
  return path;
}

/**
 * Another peer may have made the link a moment ago, so a refusal is not final at once.
 * @param {{link: string, automatic: boolean}} credential
 */
async function redeem(credential) {
  for (const delayMs of LINK_RETRY_DELAYS_MS) {
    try {
      return await session.signIn(credential);
    } catch (caught) {
      if (asApiError(caught).status !== 401) throw caught;
      await sleep(delayMs);
    }
  }
  return session.signIn(credential);
}

/**
 * @param {string} code Empty if the peer has refused the link of a page or a message.
 * @param {boolean} [automatic] Nobody has pressed a button, so this may be a mail scanner.
 */
export async function signInWithLink(code, automatic = false) {
  if (!code) {
    if (!session.current) link.error = "This link has expired or has been used. Get a new one.";
    return redraw();
  }
  Object.assign(link, { busy: true, error: "", retry: "", offered: "" });
  redraw();
  try {
    await redeem({ link: code, automatic });
  } catch (caught) {
    const { message, transient, status } = asApiError(caught);
    // A browser that is signed in is no scanner.
    if (status === 409 && automatic && session.current) return signInWithLink(code);
    if (status === 409) link.offered = code;
    else if (session.current) toast(message, { failed: true });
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

/** @param {string} url */
function singleSignOn(url) {
  const onclick = () => sessionStorage.setItem(RETURN_KEY, location.hash.slice(1));
  return h("a.button.primary", { href: url, onclick }, "Continue with single sign-on");
}

/** @param {string} text */
async function requestLink(text) {
  requested = "";
  const { minutes } = await request("POST", "/sign-in/link", { body: { address: text } });
  requested = `If Muster knows ${text}, a link is on its way. It works for ${minutes} minutes.`;
}

/** @param {SignInMethods} methods */
function linkForm({ oidc, email, sms, push }) {
  const kinds = [email && "e-mail address", sms && "phone number", push && "push topic"];
  const label = OR.format(kinds.filter((kind) => kind !== false));
  return (
    label &&
    h(
      "form.stack.tight",
      { onsubmit: address.submit(requestLink) },
      field(
        `Your ${label}`,
        h("input.input", {
          ...address.input,
          inputmode: email ? "email" : null,
          autocapitalize: "none",
          autocomplete: email ? "email" : "off",
          required: true,
        }),
      ),
      formError(address.error),
      button("Send me a link", {
        type: "submit",
        class: !oidc && "primary",
        "aria-disabled": address.busy,
      }),
      h(
        "div",
        { role: "status" },
        requested
          ? banner("success", "check", "", requested)
          : h("p.muted.small", "Use a contact at which Muster can page you."),
      ),
    )
  );
}

/** @param {SignInMethods | null} methods */
function choices(methods) {
  if (link.offered) {
    const onclick = () => signInWithLink(link.offered);
    return h(
      "div.card.stack",
      h("p", "This link is personal, and works once."),
      button("Sign in", { class: "primary", onclick }),
    );
  }
  const withoutSlack = [methods?.oidc && singleSignOn(methods.oidc), methods && linkForm(methods)];
  return h(
    "div.card.stack",
    session.ended && banner("info", "info", "Your session has ended.", "Sign in to continue."),
    formError(link.error),
    link.retry && button("Try the link again", { onclick: () => signInWithLink(link.retry) }),
    withoutSlack.map((view) => view && [view, h("div.divider", "or")]),
    h(
      "p",
      methods?.slack === false
        ? "An operator can make you a personal link with "
        : [
            "In Slack, type ",
            h("code", "/ir web"),
            " and open your personal link. If Slack is down, an operator can make you one with ",
          ],
      h("code", "muster sign-ins link"),
      ".",
    ),
    h("div.divider", "or"),
    h(
      "form.stack.tight",
      { onsubmit: token.submit(signInWithToken) },
      field("Access token", h("input.input", { ...token.input, type: "password", required: true })),
      formError(token.error),
      button("Sign in", { type: "submit", "aria-disabled": token.busy }),
    ),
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

/**
 * @param {AbortSignal} signal
 * @returns {import("../router.js").Page}
 */
export function signInPage(signal) {
  /** @type {Resource<SignInMethods>} */
  const methods = resourceAt(signal, "/sign-in");
  methods.poll(METHODS_POLL_MS);
  const answered = () => methods.data ?? methods.error;
  const ready = () => (session.known || link.error) && !link.busy && answered();
  const view = () =>
    h(
      "main.sign-in",
      { tabindex: -1 },
      h("img", { src: "logo.svg", alt: "" }),
      h("h1", "Sign in to Muster"),
      ready() ? choices(methods.data) : waiting(),
    );
  return { title: "Sign in", view };
}
