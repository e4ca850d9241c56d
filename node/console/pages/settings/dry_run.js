// Shows what the alert rules and a source's mapping would do with an alert.

import { asApiError, request } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { labelLines, labelObject } from "../../ui/label_lines.js";
import { banner, button, card, field, formError, select } from "../../ui/widgets.js";
import { inPlainWords } from "./editor.js";
import { parseObject } from "./senders.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Monitor } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { SectionEditor, Value } from "./editor.js" */
/** @typedef {{action: string, service?: string, alerts: Value[]}} Outcome */

/** @type {Record<string, string | undefined>} */
const ACTIONS = {
  opened: "This alert would open an incident.",
  capped: "This alert would go to the summary of an alert storm.",
  ignored: "This alert would be ignored.",
  unmatched: "This would resolve or acknowledge an alert.",
};

/**
 * @param {Outcome} outcome
 * @param {(id: string) => string} nameOf
 * @param {boolean} showsAlert Adds the name and the labels that Muster has read.
 */
function outcomeView({ action, service, alerts: [alert] }, nameOf, showsAlert) {
  const title =
    service && action !== "ignored" && alert?.status === "firing"
      ? "This alert would go to its service, without an incident."
      : (ACTIONS[action] ?? "");
  if (!alert) return banner("info", "info", title);
  const effects = [
    alert.severity && `Severity: ${alert.severity}.`,
    alert.service && `Service: ${alert.service}.`,
    alert.service && (alert.urgent ? "It is urgent." : "It is not urgent."),
    alert.page ? `Pages: ${alert.page}.` : "Nobody is paged.",
    ...(alert.problems ?? []).map((/** @type {string} */ problem) => `${problem}.`),
    alert.lead && `Lead: ${nameOf(alert.lead)}.`,
    alert.playbook && `Playbook: ${alert.playbook}.`,
    alert.private && "The channel is private.",
  ];
  const rule = alert.rule === null ? "No rule matches." : `It takes rule ${alert.rule + 1}.`;
  const facts = [rule, ...(alert.ignore || alert.status === "resolved" ? [] : effects)];
  const read = showsAlert && h("pre.prose.mono", `${alert.name}\n${labelLines(alert.labels)}`);
  return banner("info", "info", title, facts.filter(Boolean).join(" "), read);
}

/**
 * @param {object} form
 * @param {string} form.name Identifies the draft.
 * @param {string} form.label Of the text area.
 * @param {string} form.placeholder
 * @param {() => Child} form.head What precedes the text area.
 * @param {(text: string) => {query?: {source: string}, body: object}} form.requestOf May throw an
 *   ApiError.
 * @param {(outcome: Outcome) => Child} form.view
 */
function dryRunCard({ name, label, placeholder, head, requestOf, view }) {
  const draft = draftOf(name);
  /** @type {Outcome | null} */
  let outcome = null;

  /** @param {Event} event */
  async function run(event) {
    event.preventDefault();
    [outcome, draft.error] = [null, ""];
    try {
      outcome = await request("POST", "/alert-rules/test", requestOf(draft.text));
    } catch (caught) {
      draft.error = inPlainWords(asApiError(caught).message);
    }
  }

  const control = { rows: 3, required: true, placeholder };
  return () =>
    card(
      "Dry run",
      null,
      h(
        "form.card-body.stack.tight",
        { onsubmit: run },
        head(),
        field(label, h("textarea.input.mono", { ...draft.input, ...control })),
        formError(draft.error),
        h("div", { role: "status" }, outcome && view(outcome)),
        h("div.row.end", button("Try this alert", { type: "submit" })),
      ),
    );
}

/**
 * @param {SectionEditor<Value[]>} editor Of the alert rules.
 * @param {(id: string) => string} nameOf
 */
export const rulesDryRun = (editor, nameOf) =>
  dryRunCard({
    name: "settings dry run",
    label: "The labels of an alert",
    placeholder: "alertname=DiskFull\nseverity=critical",
    head: () =>
      h("p.muted", "Tries the rules as they are above, saved or not. Nothing is stored or sent."),
    requestOf(text) {
      const alert = { labels: labelObject(text, "the alert"), startsAt: new Date().toISOString() };
      return { body: { groupKey: "dry run", alerts: [alert], try: editor.value } };
    },
    view: (outcome) => outcomeView(outcome, nameOf, false),
  });

/**
 * @param {SectionEditor<Value[]>} editor Of the sources.
 * @param {(id: string) => string} nameOf
 * @param {Resource<{monitors: Monitor[]}>} known
 */
export function sourceDryRun(editor, nameOf, known) {
  let chosen = "";
  const builtIn = () => ["generic", ...(known.data?.monitors ?? []).map(({ name }) => name)];
  const names = () => [...new Set([...Object.keys(editor.saved), ...builtIn()])];
  const source = () => (names().includes(chosen) ? chosen : names()[0]);
  const options = () => names().map((name) => [name, name]);
  return dryRunCard({
    name: "settings source dry run",
    label: "The body that it sends",
    placeholder: '{"title": "Disk full"}',
    head: () => [
      h("p.muted", "Tries the saved mapping and rules. Nothing is stored or sent."),
      field(
        "Monitor",
        select(options(), source(), (name) => (chosen = name)),
      ),
    ],
    requestOf: (text) => ({ query: { source: source() }, body: parseObject(text, "the body") }),
    view: (outcome) => outcomeView(outcome, nameOf, true),
  });
}
