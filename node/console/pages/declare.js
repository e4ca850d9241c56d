// The form that declares an incident and pages for it.

import { incidentPath, write } from "../api/client.js";
import { resourceAt } from "../api/resource.js";
import { session } from "../api/session.js";
import { openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { draftOf } from "../ui/draft.js";
import { icon } from "../ui/icons.js";
import { pickPerson } from "../ui/picker.js";
import { toast } from "../ui/toasts.js";
import { button, checkbox, field, person, select } from "../ui/widgets.js";
import { WakePreview, namesOf, targetMenu } from "./page_targets.js";
import { menu, textField } from "./settings/controls.js";

/** @import { Resource } from "../api/resource.js" */
/** @import { DeclarationPreview, Directory, Person, Result, Settings } from "../api/types.js" */
/** @import { Child } from "../ui/dom.js" */

const NOT_SET = ["", "Not set"];

const noChoices = () => ({
  service: "",
  severity: "",
  /** @type {Record<string, string>} */
  labels: {},
  wake: true,
  page: "",
  /** @type {Person | null} */
  lead: null,
  private: false,
});

// Kept with the title, so that a reopened form repeats the same request.
let choices = noChoices();

/** What decides whom the incident wakes. */
function chosenFacts() {
  const labels = Object.entries(choices.labels).map(([name, value]) => [name, value.trim()]);
  return {
    service: choices.service || undefined,
    severity: choices.severity || undefined,
    labels: Object.fromEntries(labels.filter(([, value]) => value)),
  };
}

/** @param {string} title */
async function declare(title) {
  /** @type {Result} */
  const result = await write("POST", "/incidents", {
    title,
    ...chosenFacts(),
    wake: choices.wake,
    page: choices.page || undefined,
    lead: choices.lead?.id,
    private: choices.private,
  });
  result.remarks.forEach((remark) => toast(remark, { isMarkup: true }));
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

/** @param {Settings | null} settings */
function factFields(settings) {
  const { services = [], severities = [], fields = [] } = settings ?? {};
  /** @type {(label: string, key: "service" | "severity", all: typeof services) => Child} */
  const named = (label, key, all) => {
    const options = [NOT_SET, ...all.map((each) => [each.name, each.label])];
    return field(
      label,
      select(options, choices[key], (name) => (choices[key] = name)),
    );
  };
  return h(
    "div.field-pair",
    services.length > 0 && named("Service", "service", services),
    named("Severity", "severity", severities),
    fields.map(({ name, label, choices: values }) =>
      values.length > 0
        ? menu(label, choices.labels, name, [NOT_SET, ...values.map((value) => [value, value])])
        : textField(label, choices.labels, name, { maxlength: 200 }),
    ),
    h("div.field", h("span", "Lead"), leadButton()),
  );
}

/** @param {DeclarationPreview["pages"]} pages */
function wakeChoice(pages) {
  const names = namesOf(pages.flatMap(({ people }) => people));
  const reasons = pages.map(({ reason, people }) => {
    if (people.length === 0) return `Nobody is on call for ${reason}.`;
    return pages.length > 1 ? `${namesOf(people)} for ${reason}.` : `For ${reason}.`;
  });
  const label = names ? `Page ${names} now` : "Page anyway";
  return [
    checkbox(label, choices.wake, (checked) => (choices.wake = checked)),
    h("p.small.prose", choices.wake || choices.page ? reasons.join("\n") : "Nobody will be paged."),
  ];
}

/**
 * @param {Resource<DeclarationPreview>} preview
 * @param {boolean} hasServices
 */
function wakeView({ data, error }, hasServices) {
  const { pages = [], playbooks = [], invited = [] } = data ?? {};
  const advice = hasServices && !choices.service && " Choose a service to page who is on call.";
  const unknown = () => [
    checkbox("Page who is on call", choices.wake, (checked) => (choices.wake = checked)),
    h("p.small", error ? `Muster cannot say who that is. ${error.message}` : "Looking up who…"),
  ];
  const nobody = () => !choices.page && h("p", h("strong", "Nobody will be paged."), advice);
  const wakes = choices.wake && pages.some(({ people }) => people.length > 0);
  return h(
    "div.banner.wake",
    { class: wakes ? "warning" : "neutral", role: "status" },
    data ? (pages.length > 0 ? wakeChoice(pages) : nobody()) : unknown(),
    playbooks.length > 0 && h("p.small", `Playbooks that will run: ${playbooks.join(", ")}.`),
    invited.length > 0 && h("p.small", `They invite ${namesOf(invited)}.`),
  );
}

/**
 * @param {Resource<Settings>} settings
 * @param {boolean} mustPage Refuses to declare without a page.
 */
export function openDeclareForm(settings, mustPage) {
  const draft = draftOf("declare");
  if (!draft.text) choices = noChoices();
  const closed = new AbortController();
  const preview = new WakePreview(closed.signal);
  /** @type {Resource<Directory>} A guest may not read it. */
  const directory = resourceAt(closed.signal, "/directory");
  void directory.load();
  const wakes = () => choices.wake && Boolean(preview.of(chosenFacts()).data?.pages.length);
  const title = { required: true, autofocus: true, placeholder: "What is going wrong?" };
  const fields = () => [
    field("Title", h("input.input", { ...draft.input, ...title })),
    factFields(settings.data),
    wakeView(preview.of(chosenFacts()), Boolean(settings.data?.services?.length)),
    directory.data &&
      field(
        wakes() ? "Also page" : "Whom to page",
        targetMenu(directory.data, choices, wakes() ? "Nobody else" : "Nobody", {
          required: mustPage && !wakes(),
        }),
      ),
    checkbox(
      "Private: only operators, and people who are invited, paged or given work can see it",
      choices.private,
      (checked) => (choices.private = checked),
    ),
    session.hasSlack &&
      h("p.muted.small", "Muster creates the Slack channel as soon as Slack is reachable."),
  ];
  openForm({
    title: mustPage ? "Page someone" : "Declare an incident",
    action: () => (mustPage || choices.page || wakes() ? "Declare and page" : "Declare"),
    draft,
    fields,
    send: declare,
  }).addEventListener("close", () => closed.abort());
}

/** @param {Resource<Settings>} settings */
export const declareButton = (settings, isMain = true) =>
  session.canWrite &&
  button([icon("plus"), "Declare incident"], {
    class: isMain && "primary",
    "aria-keyshortcuts": "n",
    onclick: () => openDeclareForm(settings, false),
  });

/** @param {Resource<Settings>} settings */
export const pageSomeoneButton = (settings) =>
  session.canWrite &&
  button([icon("bell"), "Page"], {
    "aria-haspopup": "dialog",
    onclick: () => openDeclareForm(settings, true),
  });
