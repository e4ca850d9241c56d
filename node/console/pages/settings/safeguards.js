// The form for what happens when the usual route of an alert fails.

import { h } from "../../ui/dom.js";
import { fold } from "../on_call/fold.js";
import { everyoneIn, wholeTeamPolicy } from "../setup/team_file.js";
import { menu, textField } from "./controls.js";
import { saveSettings } from "./saving.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory } from "../../api/types.js" */
/** @import { Layout, Value } from "./editor.js" */

const WHOLE_TEAM = "team:"; // No name has a colon.

/**
 * A team is offered until a policy pages all of it.
 * @param {Directory | null} directory
 */
function fallbackOptions(directory) {
  const { teams = [], policies = [], schedules = [] } = directory ?? {};
  const options = new Map([["", "The operators"]]);
  for (const { name, title } of teams) {
    const own = policies.find((one) => one.team === name && one.title === everyoneIn(title));
    options.set(own?.name ?? WHOLE_TEAM + name, everyoneIn(title));
  }
  for (const { name, title = name } of policies) {
    if (!options.has(name)) options.set(name, `The policy ${title}`);
  }
  for (const { name, title = name } of schedules) {
    if (!options.has(name)) options.set(name, `Whoever is on call for ${title}`);
  }
  return [...options, ["never", "None"]];
}

/**
 * Replaces a chosen team with a new policy that pages it. Throws an ApiError.
 * @param {Value} form
 * @param {Resource<Directory>} directory
 */
async function addTeamPolicy(form, directory) {
  const team = directory.data?.teams.find(({ name }) => WHOLE_TEAM + name === form.fallback);
  if (!team || !directory.data) return;
  const [name, policy] = wholeTeamPolicy(team, directory.data);
  await saveSettings({ policies: { [name]: policy } }, { if_version: "none" });
  await directory.load();
  form.fallback = name;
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
  prepare: (form) => addTeamPolicy(form, directory),
  view: (form) => [
    h(
      "p.muted",
      "The fallback is paged when nobody answers an urgent alert, or the alert has no route. " +
        "Choose one with other people, such as the whole team.",
    ),
    menu("Fallback", form, "fallback", fallbackOptions(directory.data)),
    fold(
      "Timeouts and limits",
      false,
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
    ),
  ],
});
