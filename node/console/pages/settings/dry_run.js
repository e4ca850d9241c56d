// Shows what the alert rules in the form would do with an alert.

import { asApiError, request } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { banner, button, card, field, formError } from "../../ui/widgets.js";
import { parseLabels } from "./alert_rules.js";
import { inPlainWords } from "./editor.js";

/** @import { SectionEditor, Value } from "./editor.js" */
/** @typedef {{action: string, alerts: Value[]}} Outcome */

/** @type {Record<string, string | undefined>} */
const ACTIONS = {
  opened: "This alert would open an incident.",
  capped: "This alert would go to the summary of an alert storm.",
  ignored: "This alert would be ignored.",
};

/**
 * @param {Outcome} outcome
 * @param {(id: string) => string} nameOf
 */
function outcomeView({ action, alerts: [alert] }, nameOf) {
  const effects = [
    alert.severity && `Severity: ${alert.severity}.`,
    alert.page ? `Pages: ${alert.page}.` : "Nobody is paged.",
    alert.lead && `Lead: ${nameOf(alert.lead)}.`,
    alert.playbook && `Playbook: ${alert.playbook}.`,
    alert.private && "The channel is private.",
  ];
  const rule = alert.rule === null ? "No rule matches." : `It takes rule ${alert.rule + 1}.`;
  const facts = [rule, ...(alert.ignore ? [] : effects)].filter(Boolean);
  return banner("info", "info", ACTIONS[action] ?? "", facts.join(" "));
}

/**
 * @param {SectionEditor<Value[]>} editor
 * @param {(id: string) => string} nameOf
 */
export function dryRunSection(editor, nameOf) {
  const draft = draftOf("settings dry run");
  /** @type {Outcome | null} */
  let outcome = null;

  /** @param {Event} event */
  async function run(event) {
    event.preventDefault();
    [outcome, draft.error] = [null, ""];
    try {
      const labels = parseLabels(draft.text, "the alert").map(([name, all]) => [name, all.at(-1)]);
      const alerts = [{ labels: Object.fromEntries(labels), startsAt: new Date().toISOString() }];
      const body = { groupKey: "dry run", alerts, try: editor.value };
      outcome = await request("POST", "/alert-rules/test", { body });
    } catch (caught) {
      draft.error = inPlainWords(asApiError(caught).message);
    }
  }

  const control = { rows: 3, required: true, placeholder: "alertname=DiskFull\nseverity=critical" };
  return () =>
    card(
      "Dry run",
      null,
      h(
        "form.card-body.stack.tight",
        { onsubmit: run },
        h("p.muted", "Tries the rules as they are above, saved or not. Nothing is stored or sent."),
        field("The labels of an alert", h("textarea.input.mono", { ...draft.input, ...control })),
        formError(draft.error),
        h("div", { role: "status" }, outcome && outcomeView(outcome, nameOf)),
        h("div.row.end", button("Try this alert", { type: "submit" })),
      ),
    );
}
