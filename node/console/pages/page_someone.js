// The form that pages a person, a team or a service, with a reason.
import { asApiError, incidentPath, request, write } from "../api/client.js";
import { session } from "../api/session.js";
import { openForm } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { draftOf } from "../ui/draft.js";
import { icon } from "../ui/icons.js";
import { toast } from "../ui/toasts.js";
import { button, field, select } from "../ui/widgets.js";

/** @import { Directory, Result } from "../api/types.js" */
/** @import { IncidentStore } from "./incident/store.js" */

/**
 * A name that several entries have is offered once, as what the API takes it for.
 * @param {Directory} directory
 */
function targetsIn({ people, teams, services, schedules, policies }) {
  /** @type {[string, {name: string, title?: string}[]][]} */
  const kinds = [
    ["team", teams],
    ["service", services],
    ["on call", schedules],
    ["policy", policies],
  ];
  /** @type {Map<string, string>} */
  const named = new Map();
  for (const [kind, entries] of kinds) {
    for (const { name, title } of entries) named.set(name, `${title ?? name} (${kind})`);
  }
  for (const { id, name, deactivated } of people) if (!deactivated) named.set(id, name);
  return [...named].toSorted((a, b) => a[1].localeCompare(b[1]));
}

/**
 * @param {string} page
 * @param {string} title
 */
async function declareAndPage(page, title) {
  /** @type {Result} */
  const result = await write("POST", "/incidents", { title, page });
  result.remarks.forEach((remark) => toast(remark));
  location.hash = incidentPath(result.incident.id);
}

/**
 * @param {Directory} directory
 * @param {IncidentStore} [store]
 */
function openPageForm(directory, store) {
  const draft = store?.draft("page") ?? draftOf("page");
  const options = [["", "Choose…"], ...targetsIn(directory)];
  let to = "";
  const fields = () => [
    field(
      "Whom",
      select(options, to, (value) => (to = value), { required: true, autofocus: true }),
    ),
    field(
      "Reason",
      h("input.input", { ...draft.input, required: !store, placeholder: "What is going wrong?" }),
    ),
    !store && h("p.muted.small", "This opens an incident, with the reason as its title."),
  ];
  /** @param {string} reason */
  const send = (reason) =>
    store
      ? store.send("POST", "/pages", { to, reason: reason || undefined })
      : declareAndPage(to, reason);
  openForm({ title: "Page someone", action: "Page now", draft, fields, send, mayBeEmpty: !!store });
}

/** @param {IncidentStore} [store] Without one, the page opens an incident. */
export function pageSomeoneButton(store) {
  const onclick = () =>
    request("GET", "/directory").then(
      (directory) => openPageForm(directory, store),
      (caught) => toast(asApiError(caught).message, { failed: true }),
    );
  const look = { class: store && "quiet compact", "aria-haspopup": "dialog" };
  return session.canWrite && button([icon("bell"), "Page"], { ...look, onclick });
}
