// The alerts of the paging workload: when each fired, whom it paged, and who answered.

import { h } from "../../../node/console/ui/dom.js";
import { card, table } from "../../../node/console/ui/widgets.js";
import { timeText } from "./describe.js";
import { run } from "./run.js";

/** @import { Contact } from "./run.js" */

/** @param {Contact[]} contacts */
const contactsText = (contacts) =>
  contacts.map(({ at_us, person }) => `${person} at ${timeText(at_us, 1)}`).join(", ") || "None";

export function alertsCard() {
  if (run.alerts.length === 0) return null;
  const rows = run.alerts.map(({ title, fired_us, time_to_page_us, pages, answers }) => ({
    key: title,
    cells: [
      title,
      fired_us === null ? "When its beats stop" : timeText(fired_us, 3),
      time_to_page_us === null ? "" : `${(time_to_page_us / 1e6).toFixed(3)} s`,
      contactsText(pages),
      contactsText(answers),
    ],
  }));
  return card(
    "Alerts",
    null,
    h("p.card-body.muted", { id: "alerts" }, run.alert_summary),
    table("Alerts", ["Alert", "Fired", "Time to page", "Pages", "Answers"], rows),
  );
}
