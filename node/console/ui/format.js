// Numbers, times and names as text.

/** @type {[string, number][]} */
const UNITS = [
  ["d", 86_400],
  ["h", 3600],
  ["m", 60],
  ["s", 1],
];

const DATE_TIME = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "medium" });
const SHIFT_TIME = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });
const DATE = new Intl.DateTimeFormat(undefined, { dateStyle: "medium" });
const DAY = new Intl.DateTimeFormat(undefined, { month: "short", day: "numeric", timeZone: "UTC" });
const CLOCK = new Intl.DateTimeFormat(undefined, { timeStyle: "short" });

/** @param {string} time */
export const dateTime = (time) => DATE_TIME.format(new Date(time));
/** @param {string} time */
export const shiftTime = (time) => SHIFT_TIME.format(new Date(time));
/** @param {string} time */
export const date = (time) => DATE.format(new Date(time));
/** @param {string} time */
export const clock = (time) => CLOCK.format(new Date(time));

/**
 * Leaves out the date if it is today's.
 * @param {string} time
 */
export const nearTime = (time) =>
  date(time) === DATE.format(new Date()) ? clock(time) : `${clock(time)} on ${date(time)}`;

/** @param {string} day Such as "2026-03-04". */
export const shortDay = (day) => DAY.format(new Date(day));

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
