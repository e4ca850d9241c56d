// Fields that were set to different values on two sides of a partition.

import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, button, person, timeAgo, verbatim } from "../../ui/widgets.js";

/** @import { Conflict, Incident } from "../../api/types.js" */
/** @import { IncidentStore } from "./store.js" */

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 * @param {Conflict} conflict
 */
function conflictView(store, incident, { field, label, task, version, values }) {
  const taskText = incident.tasks.find(({ id }) => id === task)?.text;
  return h(
    "div.stack.tight",
    { key: field, role: "group", "aria-label": label },
    h("h3", label, taskText && h("span.muted.prose", ` · ${taskText}`)),
    h(
      "ul.conflict-values",
      values.map(({ choice, text, by, at, shown }) =>
        h(
          "li",
          { key: choice },
          h(
            "div.grow.stack.tight",
            h("div.row", h("strong", verbatim(text)), shown && badge("neutral", "Shown now")),
            h("div.row.muted.small", person(by), timeAgo(at)),
          ),
          store.editable &&
            button("Keep this", {
              "aria-label": `Keep this: ${text}`,
              onclick: () => store.attempt("POST", "/conflicts", { field, choice, version }),
            }),
        ),
      ),
    ),
  );
}

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
export function conflictsView(store, incident) {
  const { conflicts } = incident;
  return (
    conflicts.length > 0 &&
    h(
      "section.card.conflicts.warning",
      { "aria-label": "Conflicts", tabindex: -1 },
      h(
        "div.card-head",
        h("h2.row", icon("conflict"), `${plural(conflicts.length, "conflict")} to settle`),
        h("p.small", "People set different values without seeing each other's change."),
      ),
      h(
        "div.card-body.stack",
        conflicts.map((each) => conflictView(store, incident, each)),
      ),
    )
  );
}
