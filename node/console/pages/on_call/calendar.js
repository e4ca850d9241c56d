// Days, and who is on a shift.

import { memberOf } from "../../api/directory.js";
import { h } from "../../ui/dom.js";
import { dateTime, nameList } from "../../ui/format.js";

/** @import { CurrentShift, Directory, Names, Shift } from "../../api/types.js" */
/** @typedef {{start: string, end: string}} Period */

const COLORS = 7; // The classes turn-0 to turn-6.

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

/** @param {CurrentShift} shift */
export const peopleOn = ({ person, people }) => people ?? (person ? [person] : []);

/**
 * @param {Names} names
 * @param {CurrentShift} shift
 */
export const namesOn = (names, shift) =>
  nameList(peopleOn(shift).map((id) => nameIn(names, id))) || "Nobody";

/**
 * Names the people of a shift that is running.
 * @param {CurrentShift} shift
 * @param {Directory} directory
 */
export const holdersText = (shift, directory) =>
  nameList(peopleOn(shift).map((id) => memberOf(directory, id)?.name ?? id));

/**
 * @param {string[]} people Those of the schedule.
 * @param {CurrentShift} shift
 */
export const toneOf = (people, { person }) =>
  person ? `turn-${Math.max(0, people.indexOf(person)) % COLORS}` : "danger";

/**
 * @param {Period} a
 * @param {Period} b
 */
export const overlap = (a, b) =>
  Date.parse(a.start) < Date.parse(b.end) && Date.parse(b.start) < Date.parse(a.end);

/** @param {Period} period */
export const isOver = ({ end }) => Date.parse(end) <= Date.now();

/**
 * Allows for a browser whose clock is a little behind the peer's.
 * @param {Period} period
 */
export const isRunning = (period) =>
  Date.parse(period.start) < Date.now() + 5000 && !isOver(period);

/** @param {Period} period */
export const periodText = (period) =>
  `${isRunning(period) ? "Now" : dateTime(period.start)} to ${dateTime(period.end)}`;

/**
 * A list of shifts that cannot be pressed, as in a preview.
 * @param {string} label
 * @param {Shift[]} shifts
 * @param {Names} names
 * @param {(shift: Shift) => string} describe Returns its time.
 */
export const shiftList = (label, shifts, names, describe = periodText) =>
  shifts.length > 0 &&
  h(
    "div.lane",
    h("h3", label),
    h(
      "ol",
      { "aria-label": label },
      shifts.map((shift) =>
        h(
          "li",
          h(
            "div.shift",
            { class: toneOf(Object.keys(names), shift) },
            h("bdi", namesOn(names, shift)),
            h("span.when", describe(shift)),
          ),
        ),
      ),
    ),
  );
