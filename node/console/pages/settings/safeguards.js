// The form for what happens when the usual route of an alert fails.

import { h } from "../../ui/dom.js";
import { menu, textField } from "./controls.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory } from "../../api/types.js" */
/** @import { Layout, Value } from "./editor.js" */

/** @param {Directory | null} directory */
function fallbackOptions(directory) {
  const targets = directory ? [...directory.policies, ...directory.schedules] : [];
  const names = [...new Set(targets.map(({ name }) => name))];
  return [["", "None"], ...names.map((name) => [name, name])];
}

/**
 * @param {Resource<Directory>} directory
 * @returns {Layout<Value>}
 */
export const safeguardsLayout = (directory) => ({
  section: "safeguards",
  title: "Safeguards",
  read: (stored) => stored,
  write: (form) => form,
  view: (form) => [
    h(
      "p.muted",
      "The fallback is a policy or a schedule. It is paged when nobody answers an urgent alert, " +
        "or the alert has no route. Choose one with other people, such as the whole team.",
    ),
    menu("Fallback", form, "fallback", fallbackOptions(directory.data)),
    h(
      "div.fields",
      textField("Repeat an unanswered policy after", form, "repeat_after", { placeholder: "1h" }),
      textField("End an acknowledgement after", form, "ack_timeout", { placeholder: "24h" }),
    ),
    h("p.muted.small", "Enter a duration or ", h("code", "never"), "."),
    h(
      "div.fields",
      textField("Mute a closed alert for", form, "mute_after_resolve", { placeholder: "10m" }),
      textField("Keep ended alerts for", form, "keep_ended", { placeholder: "30d" }),
      textField("New alerts per token and hour", form, "alerts_per_hour", {
        type: "number",
        min: 1,
        placeholder: "50000",
      }),
    ),
  ],
});
