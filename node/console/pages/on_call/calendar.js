// Two weeks of a schedule's shifts, by day in the browser's time zone.

import { h } from "../../ui/dom.js";
import { clock } from "../../ui/format.js";

/** @import { CurrentShift, Names, Schedule, Shift } from "../../api/types.js" */

export const DAYS_SHOWN = 14;
const TONES = ["accent", "success", "info", "warning"];
const LIST = new Intl.ListFormat("en");
const WEEKDAY = new Intl.DateTimeFormat(undefined, {
  weekday: "short",
  month: "short",
  day: "numeric",
});

/**
 * Returns the local midnight that begins a day.
 * @param {number} offset Days from today.
 */
export function dayStart(offset) {
  const now = new Date();
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() + offset);
}

/**
 * @param {Names} names
 * @param {string | null} id
 */
export const nameIn = (names, id) => (id ? (names[id] ?? id) : "Nobody");

/** @param {CurrentShift} duty */
export const peopleOn = ({ person, people }) => people ?? (person ? [person] : []);

/**
 * @param {Names} names
 * @param {CurrentShift} duty
 */
export const namesOn = (names, duty) =>
  LIST.format(peopleOn(duty).map((id) => nameIn(names, id))) || "Nobody";

/**
 * @param {string[]} people Those of the schedule.
 * @param {CurrentShift} duty
 */
export const toneOf = (people, { person }) =>
  person ? TONES[people.indexOf(person) % TONES.length] : "danger";

/**
 * @param {Pick<Schedule, "people" | "names" | "shifts">} schedule
 * @param {Shift} shift
 * @param {Date} day
 */
function shiftView({ people, names }, shift, day) {
  const { start } = shift;
  return h(
    "li.shift",
    { class: toneOf(people, shift) },
    new Date(start) > day && `${clock(start)} `,
    h("bdi", namesOn(names, shift)),
  );
}

/**
 * @param {Pick<Schedule, "people" | "names" | "shifts">} schedule
 * @param {number} firstDay Days from today.
 */
export function calendarView(schedule, firstDay) {
  const days = Array.from({ length: DAYS_SHOWN }, (_, index) => {
    const day = dayStart(firstDay + index);
    const next = dayStart(firstDay + index + 1);
    const shifts = schedule.shifts.filter(
      ({ start, end }) => new Date(start) < next && new Date(end) > day,
    );
    return h(
      "li",
      { "aria-current": firstDay + index === 0 ? "date" : null },
      h("h3", WEEKDAY.format(day)),
      h(
        "ul",
        shifts.map((shift) => shiftView(schedule, shift, day)),
      ),
    );
  });
  return h("ol.calendar", { "aria-label": "Calendar" }, days);
}
