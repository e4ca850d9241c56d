// Numbers, times and names as text.

/** @type {[string, number][]} */
const UNITS = [
  ["d", 86_400],
  ["h", 3600],
  ["m", 60],
  ["s", 1],
];

// Intl's names and their order differ between browsers, and from those in mails.
const WEEKDAYS = "Sun Mon Tue Wed Thu Fri Sat".split(" ");
const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

/** A time that the server has written without knowing the reader. See shown_time.h. */
const ABSOLUTE_TIME = new RegExp(
  `(?:${WEEKDAYS.join("|")}) \\d\\d? (?:${MONTHS.join("|")}) \\d{4} ` +
    `\\d\\d:\\d\\d(:\\d\\d)? UTC(?![+-]\\d)`,
  "g",
);

const NAMES = new Intl.ListFormat("en-GB");

/**
 * "Mon 4 Jan", with the year if it is not this one.
 * @param {string | Date} time
 */
export function date(time) {
  const day = new Date(time);
  const year = day.getFullYear() === new Date().getFullYear() ? "" : ` ${day.getFullYear()}`;
  return `${WEEKDAYS[day.getDay()]} ${day.getDate()} ${MONTHS[day.getMonth()]}${year}`;
}

/**
 * "11:54", for where the day is shown already.
 * @param {string | Date} time
 */
export const clock = (time, { seconds = false } = {}) =>
  new Date(time).toTimeString().slice(0, seconds ? 8 : 5);

/**
 * "Mon 4 Jan 11:54", in the browser's zone. Mails and the command line use the same form.
 * @param {string | Date} time
 */
export const dateTime = (time, { seconds = false } = {}) =>
  `${date(time)} ${clock(time, { seconds })}`;

/**
 * "4 Mar", for a day that is the same in every zone.
 * @param {string} day Such as "2026-03-04".
 */
export function shortDay(day) {
  const utc = new Date(day);
  return `${utc.getUTCDate()} ${MONTHS[utc.getUTCMonth()]}`;
}

/** @param {string} text One of the server's sentences. */
export const withLocalTimes = (text) =>
  text.replace(ABSOLUTE_TIME, (time, seconds) =>
    Number.isNaN(Date.parse(time)) ? time : dateTime(time, { seconds: Boolean(seconds) }),
  );

/**
 * "you, Ann Lee and Priya Nair".
 * @param {string[]} names
 */
export const nameList = (names) => NAMES.format(names);

/**
 * Returns the two largest units, as in "2h 5m".
 * @param {number} seconds
 */
export function duration(seconds) {
  const total = Math.max(0, Math.round(seconds));
  const index = UNITS.findIndex(([, size]) => total >= size);
  if (index < 0) return "0s";
  const [name, size] = UNITS[index];
  const [nextName, nextSize] = UNITS[index + 1] ?? ["", 1];
  const rest = Math.floor((total % size) / nextSize);
  return `${Math.floor(total / size)}${name}${rest ? ` ${rest}${nextName}` : ""}`;
}

/**
 * @param {string} from
 * @param {string | null} to Null stands for now.
 */
export const secondsBetween = (from, to) =>
  ((to ? Date.parse(to) : Date.now()) - Date.parse(from)) / 1000;

/** @param {string} time */
export function ago(time) {
  const seconds = secondsBetween(time, null);
  if (seconds < 60) return "just now";
  return seconds < 7 * 86_400 ? `${duration(seconds).split(" ")[0]} ago` : date(time);
}

/**
 * @param {number} count
 * @param {string} noun
 */
export const plural = (count, noun) => `${count.toLocaleString()} ${noun}${count === 1 ? "" : "s"}`;

/** @param {number} count */
export function bytes(count) {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const index = Math.min(Math.floor(Math.log2(Math.max(count, 1)) / 10), units.length - 1);
  return `${Number((count / 1024 ** index).toFixed(1))} ${units[index]}`;
}

/** @param {string} text */
export const capitalized = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** @param {string} text One of the server's messages, which start in lower case. */
export const sentence = (text) => capitalized(text) + (/(^|[.?!])$/.test(text) ? "" : ".");

/**
 * Turns "time-to_resolve" into "Time to resolve".
 * @param {string} name
 */
export const titleOf = (name) => capitalized(name.replace(/[-_]/g, " "));

/**
 * The value of a datetime-local input.
 * @param {Date} time
 */
export function localInputText(time, { seconds = false } = {}) {
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, seconds ? 19 : 16);
}
