// What was merged after a partition, and what was ended while someone worked on it.

import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { button } from "../../ui/widgets.js";

/** @import { Incident, MergeItem } from "../../api/types.js" */
/** @import { IncidentStore } from "./store.js" */

/**
 * @param {IncidentStore} store
 * @param {MergeItem} item
 */
function itemView(store, { id, text, choices }) {
  const buttons = choices.map((choice) =>
    button(choice, { onclick: () => store.attempt("POST", "/merge-report", { id, choice }) }),
  );
  return h(
    "div.stack.tight",
    { key: id },
    h("p.prose", text),
    store.editable && buttons.length > 0 && h("div.row", buttons),
  );
}

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
export function mergeReportView(store, { merge_report: items = [] }) {
  const needsDecision = items.some(({ choices }) => choices.length > 0);
  return (
    items.length > 0 &&
    h(
      "section.card",
      { class: needsDecision && "conflicts warning", "aria-label": "Merged changes" },
      h(
        "div.card-head",
        h("h2.row", icon("conflict"), "Merged changes"),
        h("p.small", "These were made on peers that were out of touch."),
      ),
      h(
        "div.card-body.stack",
        items.map((item) => itemView(store, item)),
      ),
    )
  );
}
