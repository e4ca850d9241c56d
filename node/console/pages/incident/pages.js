// The pages of an incident: starting one, those that wait or are held, and the latest answer.

import { asApiError, request } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { pick } from "../../ui/picker.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, timeAgo } from "../../ui/widgets.js";

/** @import { Incident, IncidentPage } from "../../api/types.js" */
/** @import { IncidentStore } from "./store.js" */

/** Returns the names of the policies and schedules, each with its label. */
async function loadTargets() {
  /** @type {Record<string, {name: string}[]>[]} */
  const [{ policies }, { schedules }] = await Promise.all(
    ["/policies", "/schedules"].map((path) => request("GET", path)),
  );
  return new Map([
    ...schedules.map(({ name }) => /** @type {const} */ ([name, `On call for ${name}`])),
    ...policies.map(({ name }) => /** @type {const} */ ([name, `The policy ${name}`])),
  ]);
}

/** @param {IncidentStore} store */
export function pageButton(store) {
  /** @param {Event} event */
  const onclick = async ({ currentTarget }) => {
    try {
      const choices = [...(await loadTargets())].map(([key, label]) => ({
        key,
        label,
        choose: () => store.attempt("POST", "/commands", { text: `page ${key}` }),
      }));
      if (choices.length > 0) pick({ currentTarget }, "Whom to page", choices);
      else toast("There is no escalation policy or schedule yet.");
    } catch (caught) {
      toast(asApiError(caught).message, { failed: true });
    }
  };
  const look = { class: "quiet compact", "aria-haspopup": "dialog" };
  return button([icon("bell"), "Page"], { ...look, onclick });
}

/**
 * @param {IncidentStore} store
 * @param {string} look
 */
function acknowledgeButton(store, look) {
  const onclick = () => store.attempt("POST", "/commands", { text: "ack" });
  return store.editable && button("Acknowledge", { class: look, onclick });
}

/**
 * A page can be acknowledged only if it notified someone before it was held.
 * @param {IncidentStore} store
 * @param {IncidentPage[]} held
 */
function heldView(store, held) {
  return h(
    "div.banner.warning.paging",
    h(
      "p.grow",
      h("strong", "Maintenance is holding the page."),
      " If the alert still fires when the ",
      h("a", { href: "#/on-call" }, "window"),
      " ends and this incident is open, Muster pages then.",
    ),
    held.some(({ people }) => people.length > 0) && acknowledgeButton(store, ""),
  );
}

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
export function pagesView(store, { pages = [], state }) {
  const held = pages.filter((page) => page.state === "held");
  const waiting = pages.filter((page) => ["escalating", "unanswered"].includes(page.state));
  if (waiting.length === 0) {
    if (held.length > 0) return heldView(store, held);
    const answer = state === "open" && pages.at(-1)?.acknowledgements[0];
    return (
      answer &&
      banner("success", "check", `${answer.by.name} acknowledged the page`, timeAgo(answer.at))
    );
  }
  const names = new Set(waiting.flatMap((page) => page.people.map(({ name }) => name)));
  const over = waiting.every((page) => page.state === "unanswered");
  return h(
    "div.banner.danger.paging",
    { role: "alert" },
    h(
      "p.grow",
      h("strong", over ? "Nobody has answered the page." : "Paging."),
      names.size > 0 && ` Notified so far: ${[...names].join(", ")}.`,
    ),
    acknowledgeButton(store, "primary"),
  );
}
