// The forms that correct an incident's record: its key times, its mark and its notes.

import { ApiError, request } from "../../api/client.js";
import { ask, editText, openForm } from "../../ui/dialog.js";
import { h, redraw } from "../../ui/dom.js";
import { date, localInputText } from "../../ui/format.js";
import { pick } from "../../ui/picker.js";
import { field, iconButton } from "../../ui/widgets.js";
import { MARK_NAMES } from "./labels.js";

/** @import { Incident, IncidentList, Summary } from "../../api/types.js" */
/** @import { IncidentStore } from "./store.js" */

const DAY_MS = 86_400_000;
const PLAUSIBLE_DAYS = 30;

/**
 * Asks about a time long before the declaration, and throws an ApiError unless the user keeps it.
 * The usual cause is a mistyped year.
 * @param {IncidentStore} store
 * @param {Date} time
 */
export async function confirmDistantTime(store, time) {
  const declared = Date.parse(store.live.data?.declared_at ?? "") || Date.now();
  const days = Math.floor((declared - time.getTime()) / DAY_MS);
  if (days < PLAUSIBLE_DAYS) return;
  const text = `${date(time)} is ${days} days before this incident was declared.`;
  if (!(await ask({ title: "Is the date right?", text, yes: "Use that time anyway" }))) {
    throw new ApiError(400, "Nothing has been saved. Correct the date.");
  }
}

/**
 * @param {IncidentStore} store
 * @param {string} label
 * @param {"started_at" | "detected_at" | "resolved_at"} key
 * @param {string} time The value to start from.
 */
export function editTime(store, label, key, time) {
  const draft = store.draft(key);
  draft.text = localInputText(new Date(time), { seconds: true });
  const control = { type: "datetime-local", step: 1, required: true, autofocus: true };
  openForm({
    title: "Correct the time",
    action: "Save",
    draft,
    fields: () =>
      field(`${label}, in your time zone`, h("input.input", { ...draft.input, ...control })),
    send: async (text) => {
      await confirmDistantTime(store, new Date(text));
      await store.send("PATCH", "", { [key]: new Date(text).toISOString() });
    },
  });
}

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
function chooseOriginal(store, incident) {
  const draft = store.draft("original");
  /** @type {Summary[]} */
  let others = [];
  // Without the suggestions, the user can still paste an address.
  request("GET", "/incidents").then(
    (/** @type {IncidentList} */ { incidents }) => {
      others = incidents.filter(({ id }) => id !== incident.id);
      redraw();
    },
    () => {},
  );
  openForm({
    title: "Resolve as a duplicate",
    action: "Mark as duplicate",
    draft,
    fields: () => [
      field(
        "The other incident's id or address",
        h("input.input", { ...draft.input, list: "originals", autofocus: true }),
      ),
      h(
        "datalist",
        { id: "originals" },
        others.map(({ id, title }) => h("option", { value: id }, title)),
      ),
    ],
    send: (text) =>
      store.send("PATCH", "", { duplicate_of: text.replace(/^.*#\/incidents\/|\?.*$/g, "") }),
  });
}

/**
 * @param {Event} event
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
export function pickMark(event, store, incident) {
  const choices = [...MARK_NAMES].map(([mark, label]) => ({
    key: label,
    label,
    chosen: mark === incident.mark,
    choose: () =>
      mark === "duplicate" ? chooseOriginal(store, incident) : store.attempt("PATCH", "", { mark }),
  }));
  pick(event, "Kind", choices);
}

/**
 * @param {IncidentStore} store
 * @param {{id: string, text: string}} note
 */
export function noteButtons(store, { id, text }) {
  const route = `/timeline/${id}`;
  const edit = () =>
    editText({
      name: store.draftName(route),
      title: "Edit the note",
      label: "Text",
      value: text,
      send: (edited) => store.send("PATCH", route, { text: edited }),
    });
  const remove = async () =>
    (await ask({ title: "Remove this note?", text, yes: "Remove" })) &&
    store.attempt("DELETE", route);
  return [
    iconButton("edit", "Edit note", { onclick: edit }),
    iconButton("close", "Remove note", { onclick: remove }),
  ];
}
