// The form of a schedule, and its shifts while it is edited.

import { managedTeams } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { dateTime, localInputText, nameList } from "../../ui/format.js";
import { banner, checkbox, field, select } from "../../ui/widgets.js";
import { dayStart, nameIn, namesOn, peopleOn, shiftList } from "../on_call/calendar.js";
import { fold } from "../on_call/fold.js";
import { timeWithin } from "../on_call/lanes.js";
import { editableList, setKey, textField } from "../settings/controls.js";
import { DAYS, browserZone, hoursFields, peopleField, teamField, zoneField } from "./controls.js";

/** @import { Directory, SchedulePreview, Shift } from "../../api/types.js" */
/** @import { Value } from "../settings/editor.js" */
/** @import { Form, Kind } from "./editor.js" */

const UNITS = ["hours", "days", "weeks", "months"].map((unit) => [unit, unit]);
const WORKING_HOURS = { days: DAYS.slice(0, 5), from: "09:00", to: "17:00" };
// A key of the form's layers. Several can have the same start, and the user can reorder them.
const STORED_PLACE = "stored_place";

/**
 * A manager's new entry must belong to their team.
 * @param {Directory} directory
 */
export const defaultOwner = (directory) =>
  session.isOperator ? {} : { team: managedTeams(directory)[0]?.name };

// It has begun already, so that someone is on call at once.
function blankLayer() {
  const start = dayStart(new Date().getHours() < 9 ? -1 : 0);
  start.setHours(9);
  return { start: localInputText(start), period: { weeks: 1 }, participants: [] };
}

/**
 * Returns the object whose `participants` take the next turns.
 * @param {Value} layer
 * @returns {Value}
 */
function rotationOf(layer) {
  /** @type {Value[]} */
  const edits = layer.edits ?? [];
  const past = edits.filter(({ at }) => Date.parse(at) <= Date.now());
  return past.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at)).at(-1) ?? layer;
}

/**
 * @param {Value} layer
 * @param {Directory} directory
 * @param {boolean} isFirst
 */
function layerView(layer, directory, isFirst) {
  const others = ["effective_from", "end", "lasts", "zone"].filter((key) => layer[key]);
  const [unit] = Object.keys(layer.period);
  const start = `${layer.start ?? ""}`.replace(" ", "T").replace(/^.{10}$/, "$&T00:00");
  /** @param {{target: HTMLInputElement}} event */
  const count = ({ target }) => (layer.period = { [unit]: target.valueAsNumber || "" });
  const number = { type: "number", min: 1, required: true, value: `${layer.period[unit]}` };
  const setUnit = (/** @type {string} */ next) => (layer.period = { [next]: layer.period[unit] });
  const planned = layer.edits?.some((/** @type {Value} */ { at }) => Date.parse(at) > Date.now());
  return h(
    "div.stack.tight",
    peopleField("Take turns, in this order", rotationOf(layer), "participants", directory, {
      add: "Add a person",
      ordered: true,
    }),
    planned && h("p.muted.small", "A later change of the people is planned, which saving keeps."),
    h(
      "div.fields.wide",
      field("Handoff every", h("input.input", { ...number, oninput: count })),
      field("Unit", select(UNITS, unit, setUnit)),
      textField("First turn begins", layer, "start", { type: "datetime-local", value: start }),
    ),
    !isFirst &&
      checkbox("On call together with the rotation above", Boolean(layer.with_previous), (isOn) =>
        setKey(layer, "with_previous", isOn),
      ),
    others.length > 0 && h("p.muted.small", `Saving keeps its ${others.join(", ")} from the file.`),
    checkbox("Only at certain hours", Boolean(layer.restrictions?.length), (checked) =>
      setKey(layer, "restrictions", checked && [structuredClone(WORKING_HOURS)]),
    ),
    layer.restrictions?.length > 0 &&
      editableList("period", layer.restrictions, hoursFields, {
        ordered: false,
        blank: WORKING_HOURS,
      }),
  );
}

/**
 * Returns the schedule with each rotation's new people as an edit, which keeps the running turn.
 * @param {Value} value
 * @param {Form} form
 * @returns {Value}
 */
function keepingRunningTurn(value, { before, isNew }) {
  const at = new Date().toISOString().replace(/\.\d+/, "");
  const kept = structuredClone(value);
  for (const layer of kept.layers) {
    const { participants } = rotationOf(layer);
    const old = before.layers[layer[STORED_PLACE]];
    delete layer[STORED_PLACE];
    if (isNew || !old || old.start !== layer.start) continue;
    if (JSON.stringify(participants) === JSON.stringify(rotationOf(old).participants)) continue;
    rotationOf(layer).participants = rotationOf(old).participants;
    layer.edits = [...(layer.edits ?? []), { at, participants }];
  }
  return kept;
}

/** @param {SchedulePreview} preview */
function changeView({ on_call: duty, on_call_before: before, names }) {
  const { person, until } = duty;
  const name = namesOn(names, duty);
  const s = peopleOn(duty).length > 1 ? "" : "s";
  const end = until ? ` until ${dateTime(until)}` : "";
  if (!before || `${peopleOn(before).toSorted()}` === `${peopleOn(duty).toSorted()}`) {
    const text = `${name} ${before ? `stay${s}` : "will be"} on call${end}.`;
    return banner(person ? "info" : "warning", person ? "info" : "alert", "", text);
  }
  const text = `${name} take${s} over from ${namesOn(names, before)}${end}.`;
  return banner("warning", "alert", "Saving changes who is on call now.", text);
}

/** @param {SchedulePreview} preview */
function previewView(preview) {
  const { shifts, backup = [], unreachable = [], names } = preview;
  const loaded = { start: new Date(0).toJSON(), end: shifts[shifts.length - 1].end };
  /** @param {Shift} shift */
  const describe = (shift) => timeWithin(shift, loaded);
  const lost = nameList(unreachable.map((id) => nameIn(names, id)));
  const remedy = "They need a contact to which Muster can send.";
  return [
    h(
      "div.card-body.stack.tight",
      { role: "status" },
      changeView(preview),
      lost && banner("danger", "alert", `${lost} cannot be paged.`, remedy),
    ),
    h(
      "div.lanes.cycle",
      { role: "group", "aria-label": "A whole cycle", tabindex: 0 },
      shiftList("On call", shifts, names, describe),
      shiftList("Backup", backup, names, describe),
    ),
  ];
}

/** @type {Kind} */
export const SCHEDULE = {
  section: "schedules",
  noun: "schedule",
  blank: (directory) => ({
    ...defaultOwner(directory),
    zone: browserZone(),
    layers: [blankLayer()],
  }),
  fields: ({ value, before }, directory) => [
    h("div.fields.wide", teamField(value, directory), zoneField(value)),
    editableList(
      "rotation",
      value.layers,
      (layer) => layerView(layer, directory, layer === value.layers[0]),
      { blank: blankLayer() },
    ),
    value.layers.length > 1 && h("p.muted.small", "Where rotations overlap, the later one wins."),
    session.hasSlack &&
      session.isOperator &&
      fold(
        "More settings",
        before.slack_group,
        textField("Slack user group that follows it", value, "slack_group", {
          placeholder: "None",
        }),
      ),
  ],
  read: (stored) => ({
    ...stored,
    layers: stored.layers.map((/** @type {Value} */ layer, /** @type {number} */ place) => ({
      ...layer,
      [STORED_PLACE]: place,
    })),
  }),
  write: keepingRunningTurn,
  preview: previewView,
  saved: async (_, name) => `/on-call?schedule=${name}`,
};
