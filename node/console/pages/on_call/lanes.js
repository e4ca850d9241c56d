// A schedule's shifts, backups and absences. They are bars under a row of days if there is room,
// and otherwise lists.

import { h } from "../../ui/dom.js";
import { date, dateTime } from "../../ui/format.js";
import { absenceText } from "./away.js";
import {
  isOver,
  isRunning,
  nameIn,
  namesOn,
  overlap,
  peopleOn,
  periodText,
  toneOf,
} from "./calendar.js";
import { openRequests } from "./cover.js";

/** @import { Schedule, Shift, Swap } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { Period } from "./calendar.js" */
/**
 * @typedef {object} Range
 * @property {Date[]} days Those that are shown. The last is the end.
 * @property {Period} loaded Shifts are cut off at its ends.
 */
/** @typedef {(kind: "shift" | "backup", shift: Shift) => void} Press */

/** @param {Range} range */
const shownIn = ({ days }) => ({ start: days[0].toJSON(), end: days[days.length - 1].toJSON() });

/**
 * Returns a hook that gives an element the place of a period among the days.
 * @param {Period} period
 * @param {Range} range
 */
function placeAt({ start, end }, range) {
  const [first, last] = Object.values(shownIn(range)).map(Date.parse);
  /** @param {string} time */
  const share = (time) => Math.min(1, Math.max(0, (Date.parse(time) - first) / (last - first)));
  return (/** @type {HTMLElement} */ { style }) => {
    style.setProperty("--from", `${100 * share(start)}%`);
    style.setProperty("--length", `${100 * (share(end) - share(start))}%`);
  };
}

/**
 * Leaves out an end that is only that of the request.
 * @param {Period} period
 * @param {Period} loaded
 */
export function timeWithin(period, loaded) {
  const isOpen = Date.parse(period.end) >= Date.parse(loaded.end);
  const isCut = Date.parse(period.start) <= Date.parse(loaded.start);
  if (isCut && !isRunning(period)) return isOpen ? "All the time" : `Until ${dateTime(period.end)}`;
  if (isOpen) return isRunning(period) ? "From now on" : `From ${dateTime(period.start)}`;
  return periodText(period);
}

/**
 * @param {Schedule} schedule
 * @param {Shift} shift
 */
function asksForCover(schedule, shift) {
  /** @param {Swap} swap */
  const concerns = (swap) =>
    !swap.away && peopleOn(shift).includes(swap.person) && overlap(swap, shift) && !isOver(swap);
  return !isOver(shift) && openRequests(schedule).some(concerns);
}

/**
 * @param {Schedule} schedule
 * @param {"shift" | "backup"} kind
 * @param {Shift} shift
 * @param {Range} range
 * @param {Press} press
 */
function shiftView(schedule, kind, shift, range, press) {
  const name = namesOn(schedule.names, shift);
  const when = timeWithin(shift, range.loaded);
  const remarks = asksForCover(schedule, shift) ? "asks for cover" : "";
  const title = `${name}${remarks && ` (${remarks})`}: ${when}`;
  const looks = [toneOf(schedule.people, shift), remarks && "doubtful", isOver(shift) && "over"];
  const props = { class: looks.filter(Boolean).join(" "), title };
  const content = [h("bdi", name), " ", remarks && h("em", remarks), " ", h("span.when", when)];
  // An override can only replace a backup, and not add one.
  const canPress = schedule.may_override && !isOver(shift) && (kind === "shift" || shift.person);
  const action = { type: "button", "aria-haspopup": "dialog", onclick: () => press(kind, shift) };
  return h(
    "li",
    { key: shift.start, hook: placeAt(shift, range) },
    canPress ? h("button.shift", { ...props, ...action }, content) : h("div.shift", props, content),
  );
}

/**
 * @param {string} label
 * @param {Child[]} items
 */
const laneView = (label, items, key = label) =>
  items.length > 0 &&
  h("div.lane", { key }, h("h3", label), h("ol", { "aria-label": label }, items));

/**
 * Each person has a lane, because absences can overlap.
 * @param {Schedule} schedule
 * @param {Range} range
 */
function awayLanes({ away = [], names }, range) {
  const shown = away.filter((absence) => overlap(absence, shownIn(range)));
  /** @param {typeof away[number]} absence */
  const view = (absence) => {
    const [name, when] = [nameIn(names, absence.person), absenceText(absence)];
    const bar = h("div.shift.neutral", { title: when }, h("bdi", name), h("span.when", when));
    return h("li", { hook: placeAt(absence, range) }, bar);
  };
  return [...new Set(shown.map(({ person }) => person))].map((id) =>
    laneView("Away", shown.filter(({ person }) => person === id).map(view), id),
  );
}

/** @param {Range} range */
function daysView(range) {
  const now = { start: new Date().toJSON(), end: new Date().toJSON() };
  /** @param {Date} day */
  const view = (day) => {
    const [weekday, number] = date(day).split(" ");
    const isToday = date(day) === date(new Date());
    return h("span", { class: isToday && "today" }, h("span.weekday", weekday), " ", number);
  };
  return h(
    "div.days",
    { "aria-hidden": true },
    range.days.slice(0, -1).map(view),
    overlap(now, shownIn(range)) && h("i.now", { hook: placeAt(now, range) }),
  );
}

/**
 * @param {Schedule} schedule
 * @param {Range} range
 * @param {Press} press
 */
export function lanesView(schedule, range, press) {
  /** @type {(kind: "shift" | "backup", shifts: Shift[]) => Child[]} */
  const views = (kind, shifts) =>
    shifts
      .filter((shift) => overlap(shift, shownIn(range)))
      .map((shift) => shiftView(schedule, kind, shift, range, press));
  return h(
    "div.lanes",
    daysView(range),
    laneView("On call", views("shift", schedule.shifts)),
    laneView("Backup", views("backup", schedule.backup ?? [])),
    awayLanes(schedule, range),
  );
}
