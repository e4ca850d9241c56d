// The form that declares an incident.

import { incidentPath, write } from "../api/client.js";
import { session } from "../api/session.js";
import { openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { draftOf } from "../ui/draft.js";
import { icon } from "../ui/icons.js";
import { pickPerson } from "../ui/picker.js";
import { toast } from "../ui/toasts.js";
import { button, checkbox, field, person, select } from "../ui/widgets.js";

/** @import { Resource } from "../api/resource.js" */
/** @import { Person, Result, Settings } from "../api/types.js" */

/** @returns {{severity: string, lead: Person | null, private: boolean}} */
const noChoices = () => ({ severity: "", lead: null, private: false });

// Kept with the title, so that a reopened form repeats the same request.
let choices = noChoices();

/** @param {string} title */
async function declare(title) {
  /** @type {Result} */
  const result = await write("POST", "/incidents", {
    title,
    severity: choices.severity || undefined,
    lead: choices.lead?.id,
    private: choices.private,
  });
  result.remarks.forEach((remark) => toast(remark));
  location.hash = incidentPath(result.incident.id);
}

function leadButton() {
  const { lead } = choices;
  return button([h("span.grow", lead ? person(lead) : "Nobody yet"), icon("down")], {
    class: "chooser",
    "aria-label": `Lead: ${lead?.name ?? "Nobody yet"}`,
    "aria-haspopup": "dialog",
    onclick: (/** @type {Event} */ event) =>
      pickPerson(event, {
        label: "Lead",
        chosen: lead ? [lead] : [],
        none: "Nobody yet",
        choose: (who) => (choices.lead = who),
      }),
  });
}

/** @param {Resource<Settings>} settings */
function openDeclareForm(settings) {
  const draft = draftOf("declare");
  if (!draft.text) choices = noChoices();
  const severities = () =>
    (settings.data?.severities ?? []).map(({ name, label }) => [name, label]);
  const fields = () => [
    field(
      "Title",
      h("input.input", {
        ...draft.input,
        required: true,
        autofocus: true,
        placeholder: "What is going wrong?",
      }),
    ),
    h(
      "div.field-pair",
      field(
        "Severity",
        select(
          [["", "Not set"], ...severities()],
          choices.severity,
          (name) => (choices.severity = name),
        ),
      ),
      h("div.field", h("span", "Lead"), leadButton()),
    ),
    checkbox(
      "Private: only its channel's members, task and role holders, and operators can see it",
      choices.private,
      (checked) => (choices.private = checked),
    ),
    session.hasSlack &&
      h("p.muted.small", "Muster creates the Slack channel as soon as Slack is reachable."),
  ];
  openForm({ title: "Declare an incident", action: "Declare", draft, fields, send: declare });
}

/** @param {Resource<Settings>} settings */
export const declareButton = (settings) =>
  session.canWrite &&
  button([icon("plus"), "Declare incident"], {
    class: "primary",
    "aria-keyshortcuts": "n",
    onclick: () => openDeclareForm(settings),
  });
