// The form for alert rules.

import { ApiError } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { labelLines, parseMatch } from "../../ui/label_lines.js";
import { pickPerson } from "../../ui/picker.js";
import { button, checkbox } from "../../ui/widgets.js";
import { editableList, linesField, menu, setKey, textField } from "./controls.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Settings } from "../../api/types.js" */
/** @import { Layout, Value } from "./editor.js" */

/** @param {Value} rule */
const readRule = ({ match, service, ...rest }) => ({
  ...rest,
  ...(service?.label ? { serviceLabel: service.label } : { service }),
  match: labelLines(match),
});

/**
 * @param {Value} rule
 * @param {number} index
 */
function writeRule({ match = "", serviceLabel, ...rest }, index) {
  if (serviceLabel && rest.service) {
    throw new ApiError(400, `rule ${index + 1}: name a service or a label for it, not both`);
  }
  if (serviceLabel) rest.service = { label: serviceLabel };
  const tests = parseMatch(match, `rule ${index + 1}`);
  return Object.keys(tests).length > 0 ? { ...rest, match: tests } : rest;
}

/**
 * @param {Value} rule
 * @param {(id: string) => string} nameOf
 */
function leadField(rule, nameOf) {
  const { lead } = rule;
  const name = lead?.schedule ? `On call for ${lead.schedule}` : lead ? nameOf(lead) : "Nobody";
  /** @param {Event} event */
  const onclick = (event) =>
    pickPerson(event, {
      label: "Lead",
      chosen: lead ? [{ id: lead.schedule ? "" : lead, name }] : [],
      none: "Nobody",
      choose: (who) => who?.id !== "" && setKey(rule, "lead", who?.id),
    });
  return h(
    "div.field",
    h("span", "Lead"),
    button([h("span.grow", name), icon("down")], {
      class: "chooser",
      "aria-label": `Lead: ${name}`,
      "aria-haspopup": "dialog",
      onclick,
    }),
  );
}

/**
 * @param {Value} rule
 * @param {Settings | null} settings
 * @param {(id: string) => string} nameOf
 */
function ruleView(rule, settings, nameOf) {
  const severities = (settings?.severities ?? []).map(({ name, label }) => [name, label]);
  const playbooks = (settings?.playbooks ?? []).map((name) => [name, name]);
  const kept = ["roles", "workspace"].filter((key) => rule[key]).join(" and ");
  return h(
    "div.stack.tight",
    linesField("Labels to match", rule, "match", { placeholder: "Every alert" }),
    h(
      "div.fields",
      textField("Service", rule, "service"),
      textField("Or the label that names it", rule, "serviceLabel"),
    ),
    h(
      "div.fields",
      menu("Severity", rule, "severity", [["", "From the alert"], ...severities]),
      textField("Policy to page", rule, "page"),
      menu("Playbook", rule, "playbook", [["", "None"], ...playbooks]),
      leadField(rule, nameOf),
    ),
    h(
      "div.row.choices-row",
      checkbox("Ignore these alerts", Boolean(rule.ignore), (on) => setKey(rule, "ignore", on)),
      checkbox("Page nobody", rule.notify === false, (on) => {
        if (on) rule.notify = false;
        else delete rule.notify;
      }),
      checkbox("Private channel", Boolean(rule.private), (on) => setKey(rule, "private", on)),
    ),
    kept && h("p.muted.small", `This rule also sets ${kept}, which saving keeps.`),
  );
}

/**
 * @param {Resource<Settings>} settings
 * @param {(id: string) => string} nameOf
 * @returns {Layout<Value[]>}
 */
export const alertRulesLayout = (settings, nameOf) => ({
  section: "alerts",
  title: "Alert rules",
  read: (stored) => (stored.rules ?? []).map(readRule),
  write: (rules, stored) => ({ ...stored, rules: rules.map(writeRule) }),
  view: (rules) => [
    h(
      "p.muted",
      "An alert takes the first rule that matches. Write one label on each line, such as ",
      h("code", "service=db-*"),
      ". Repeat a label for alternatives. ",
      h("code", "!="),
      " negates, and ",
      h("code", "=~"),
      " and ",
      h("code", "!~"),
      " take a regular expression.",
    ),
    editableList("rule", rules, (rule) => ruleView(rule, settings.data, nameOf)),
  ],
});
