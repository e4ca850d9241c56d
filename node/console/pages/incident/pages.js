// The pages of an incident: starting one, those that wait for an answer, and the latest answer.

import { asApiError, request } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { pick } from "../../ui/picker.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, timeAgo } from "../../ui/widgets.js";

/** @import { Incident } from "../../api/types.js" */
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
 * @param {Incident} incident
 */
export function pagesView(store, { pages = [], state }) {
  const waiting = pages.filter((page) => ["escalating", "unanswered"].includes(page.state));
  if (waiting.length === 0) {
    const answer = state === "open" && pages.at(-1)?.acknowledgements[0];
    return (
      answer &&
      banner("success", "check", `${answer.by.name} acknowledged the page`, timeAgo(answer.at))
    );
  }
  const names = new Set(waiting.flatMap((page) => page.people.map(({ name }) => name)));
  const over = waiting.every((page) => page.state === "unanswered");
  const onclick = () => store.attempt("POST", "/commands", { text: "ack" });
  return h(
    "div.banner.danger.paging",
    { role: "alert" },
    h(
      "p.grow",
      h("strong", over ? "Nobody has answered the page." : "Paging."),
      names.size > 0 && ` Notified so far: ${[...names].join(", ")}.`,
    ),
    store.editable && button("Acknowledge", { class: "primary", onclick }),
  );
}
