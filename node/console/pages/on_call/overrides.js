// A schedule's overrides, and the form that adds one.

import { asApiError, write } from "../../api/client.js";
import { session } from "../../api/session.js";
import { openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { localInputText, shiftTime } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { pickPerson } from "../../ui/picker.js";
import { toast } from "../../ui/toasts.js";
import { button, card, field, iconButton, person, select } from "../../ui/widgets.js";
import { nameIn, peopleOn } from "./calendar.js";

/** @import { Override, Person, Schedule } from "../../api/types.js" */

const DEFAULT_LENGTH_MS = 8 * 3_600_000;
const BESIDE = "+";

/**
 * @param {Schedule} schedule
 * @param {() => Promise<unknown>} reload
 */
function openOverrideForm({ name, people, names, on_call, shifts }, reload) {
  // Where several are on call, an override must not take the others off by default.
  const isShared = [on_call, ...shifts].some((duty) => peopleOn(duty).length > 1);
  let place = isShared ? BESIDE : "";
  const places = [
    ["", "Everyone who is on call"],
    [BESIDE, "Nobody; they join the others"],
    ...people.map((id) => [id, nameIn(names, id)]),
  ];
  const nearby = people.map((id) => ({ id, name: nameIn(names, id) }));
  const user = session.current?.user;
  /** @type {Person | null} */
  let who = user && !user.id.startsWith("@") ? user : (nearby[0] ?? null);
  let start = localInputText(new Date());
  const end = draftOf(`override ${name}`);
  end.text = localInputText(new Date(on_call.until ?? Date.now() + DEFAULT_LENGTH_MS));
  /** @param {Event} event */
  const onclick = (event) =>
    pickPerson(event, {
      label: "Person",
      chosen: who ? [who] : [],
      nearby,
      none: "Nobody",
      peopleOnly: true,
      choose: (chosen) => (who = chosen),
    });
  /** @param {{target: HTMLInputElement}} event */
  const oninput = (event) => (start = event.target.value);
  const time = { type: "datetime-local", required: true };
  const fields = () => [
    h(
      "div.field",
      h("span", "Person"),
      button([h("span.grow", who ? person(who) : "Nobody"), icon("down")], {
        class: "chooser",
        "aria-label": `Person: ${who?.name ?? "Nobody"}`,
        "aria-haspopup": "dialog",
        onclick,
      }),
    ),
    field(
      "In place of",
      select(places, place, (chosen) => (place = chosen)),
    ),
    field("From", h("input.input", { ...time, value: start, oninput })),
    field("Until", h("input.input", { ...time, ...end.input })),
  ];
  /** @param {string} until */
  const send = async (until) => {
    await write("POST", `/schedules/${name}/overrides`, {
      person: who?.id ?? null,
      start: new Date(start).toISOString(),
      end: new Date(until).toISOString(),
      ...(place === BESIDE ? { adds: true } : place && { replaces: place }),
    });
    await reload();
  };
  openForm({ title: `Override ${name}`, action: "Add override", draft: end, fields, send });
}

/**
 * @param {Schedule} schedule
 * @param {Override} override
 * @param {() => Promise<unknown>} reload
 */
function overrideView(schedule, { id, person: who, start, end, replaces, adds }, reload) {
  const name = nameIn(schedule.names, who);
  const onclick = () =>
    write("DELETE", `/schedules/${schedule.name}/overrides/${id}`).then(reload, (error) =>
      toast(asApiError(error).message, { failed: true }),
    );
  return h(
    "li.row",
    h(
      "div.grow",
      h("strong", h("bdi", name)),
      replaces && ` in place of ${nameIn(schedule.names, replaces)}`,
      adds && " as well",
      h("p.muted.small", `${shiftTime(start)} to ${shiftTime(end)}`),
    ),
    id && schedule.may_override && iconButton("trash", `End the override by ${name}`, { onclick }),
  );
}

/**
 * @param {Schedule} schedule
 * @param {() => Promise<unknown>} reload
 */
export function overridesView(schedule, reload) {
  const current = schedule.overrides.filter(({ end }) => Date.parse(end) > Date.now());
  const onclick = () => openOverrideForm(schedule, reload);
  return card(
    "Overrides",
    schedule.may_override && button([icon("plus"), "Take or give a shift"], { onclick }),
    current.length > 0
      ? h(
          "ul.items",
          current.map((each) => overrideView(schedule, each, reload)),
        )
      : h("p.card-body.muted", "None. The rotation decides who is on call."),
  );
}
