// An incident's severity, phase, service, labels, people and times.

import { incidentPath } from "../../api/client.js";
import { editText, openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { dateTime, titleOf } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { pick, pickPerson } from "../../ui/picker.js";
import { button, card, field, person, property } from "../../ui/widgets.js";
import { editTime, pickMark } from "./corrections.js";
import { factProperties } from "./fact_properties.js";
import { MARK_NAMES, phaseLabel, severityBadge } from "./labels.js";

/** @import { Incident, Person } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { IncidentStore } from "./store.js" */

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
function mainProperties(store, incident) {
  const { severity, phase, lead } = incident;
  const settings = store.settings.data;
  /** @type {(name: "severity" | "phase" | "lead", value: string | null) => unknown} */
  const set = (name, value) =>
    store.attempt("PATCH", "", { [name]: value, versions: { [name]: incident.versions[name] } });
  const severities = (settings?.severities ?? []).map((each) => ({
    key: each.name,
    label: severityBadge(each, settings),
    chosen: each.name === severity?.name,
    choose: () => set("severity", each.name),
  }));
  const phases = (settings?.phases ?? []).map((each) => ({
    key: each,
    label: phaseLabel(each),
    chosen: each === phase,
    choose: () => set("phase", each),
  }));
  const editable = store.editable && settings !== null;
  return [
    property(
      "Severity",
      severityBadge(severity, settings),
      editable && ((event) => pick(event, "Severity", severities)),
    ),
    property("Phase", phaseLabel(phase), editable && ((event) => pick(event, "Phase", phases))),
    property(
      "Lead",
      lead && person(lead),
      editable &&
        ((event) =>
          pickPerson(event, {
            label: "Lead",
            chosen: lead ? [lead] : [],
            nearby: store.participants,
            none: "No lead",
            choose: (who) => set("lead", who?.id ?? null),
          })),
    ),
  ];
}

/**
 * @param {IncidentStore} store
 * @param {{name: string, person: Person}} role
 */
function roleProperty(store, { name, person: holder }) {
  const label = `${titleOf(name)} role`;
  return property(
    label,
    person(holder),
    store.editable &&
      ((event) =>
        pickPerson(event, {
          label,
          chosen: [holder],
          nearby: store.participants,
          none: "Remove the role",
          choose: (who) => store.attempt("PATCH", "", { roles: { [name]: who?.id ?? null } }),
        })),
  );
}

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
function callProperty(store, { call_url: url }) {
  const edit = () => {
    const draft = store.draft("call");
    draft.text = url ?? "";
    const control = { type: "url", autofocus: true };
    openForm({
      title: "The incident's call",
      action: "Save",
      draft,
      mayBeEmpty: true,
      fields: () => field("Link, or nothing", h("input.input", { ...draft.input, ...control })),
      send: (text) => store.send("PATCH", "", { call_url: text || null }),
    });
  };
  return property("Call", url ? url.split("/")[2] : null, store.editable && edit);
}

/** @param {IncidentStore} store */
function addRoleButton(store) {
  /** @param {Person | null} who */
  const choose = (who) =>
    who &&
    editText({
      name: store.draftName("role"),
      title: `Give ${who.name} a role`,
      label: "Role, such as comms or scribe",
      value: "",
      send: (name) => store.send("PATCH", "", { roles: { [name]: who.id } }),
    });
  return button([icon("plus"), "Add role"], {
    class: "quiet compact",
    onclick: (/** @type {Event} */ event) =>
      pickPerson(event, { label: "Role holder", chosen: [], nearby: store.participants, choose }),
  });
}

/** @param {string} time */
const moment = (time) => h("time", { datetime: time }, dateTime(time));

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
export function recordProperties(store, incident) {
  const { started_at, resolved_at, declared_at, duplicate_of, mark = null } = incident;
  const editable = store.editable && Boolean(declared_at);
  /** @type {(label: string, key: "started_at" | "detected_at" | "resolved_at") => Child} */
  const time = (label, key) => {
    const value = incident[key];
    const edit = () => editTime(store, label, key, value ?? started_at);
    return property(label, value ? moment(value) : null, editable && edit);
  };
  return [
    time("Started", "started_at"),
    declared_at && time("Detected", "detected_at"),
    resolved_at && time("Resolved", "resolved_at"),
    declared_at &&
      property(
        "Kind",
        MARK_NAMES.get(mark),
        editable && ((event) => pickMark(event, store, incident)),
      ),
    duplicate_of &&
      property("Duplicate of", h("a", { href: `#${incidentPath(duplicate_of)}` }, duplicate_of)),
  ];
}

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
export function detailsView(store, incident) {
  const { declared_by, participants, invited = [] } = incident;
  return h(
    "div.details",
    card(
      "Details",
      store.editable && addRoleButton(store),
      h(
        "dl.properties",
        mainProperties(store, incident),
        callProperty(store, incident),
        incident.roles
          .filter(({ name }) => name !== "lead")
          .map((role) => roleProperty(store, role)),
      ),
      h("dl.properties", factProperties(store, incident)),
      h(
        "dl.properties",
        recordProperties(store, incident),
        declared_by && property("Declared by", person(declared_by)),
        participants.length > 0 && property("Participants", h("div.row", participants.map(person))),
        invited.length > 0 && property("Invited", h("div.row", invited.map(person))),
      ),
    ),
  );
}
