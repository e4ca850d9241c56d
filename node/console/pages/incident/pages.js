// The pages of an incident: those that wait for an answer, or else the latest answer.

import { h } from "../../ui/dom.js";
import { banner, button, timeAgo } from "../../ui/widgets.js";

/** @import { Incident } from "../../api/types.js" */
/** @import { IncidentStore } from "./store.js" */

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
