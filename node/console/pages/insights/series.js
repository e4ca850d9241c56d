// Turns a read model's rows, however they are grouped, into the series of a chart.

import { duration, shortDay, titleOf } from "../../ui/format.js";

/** @import { ModelResult, Row } from "../../api/types.js" */
/** @typedef {(field: string, value: Row[string]) => string} Labeler */
/**
 * `omitted` says that the chart leaves out some of the rows.
 * @typedef {{kind: "columns" | "lines" | "bars", stacked: boolean, seconds: boolean,
 *   labels: string[], omitted: boolean,
 *   series: {name: string, values: (number | null)[], color?: string}[]}} Plot
 */

const SERIES_MAX = 8; // The number of colors.
const CATEGORIES_MAX = 12;
const PERIODS_MAX = 365;
const TIME_FIELDS = ["day", "week", "month", "hour"];
const OTHER = "(other)"; // The last row of a truncated result.

/** @param {string} column */
const isSeconds = (column) => /^(sum|min|max|mean|median|p\d+)_/.test(column);

/** @param {string} column */
const isAdditive = (column) => !/^(distinct|min|max|mean|median|p\d+)_/.test(column);

/** @param {string} column */
export function columnTitle(column) {
  return titleOf(
    column
      .replace(/_(acknowledge|resolve)$/, "_time_to_$1")
      .replace(/since_(declared|started)/, "time_$&"),
  ).replace("follow ups", "follow-ups");
}

/**
 * @param {string} column
 * @param {Row[string]} value
 */
export function measureText(column, value) {
  if (typeof value !== "number") return "–";
  return isSeconds(column) ? duration(value) : value.toLocaleString();
}

/** @param {ModelResult} result */
export function columnsOf({ built_in, definition, columns }) {
  const count = built_in ? 1 : [definition?.group_by ?? []].flat().length;
  return { groups: columns.slice(0, count), measures: columns.slice(count) };
}

/**
 * Returns the periods from the first to the last of `present`, including those without events.
 * @param {string} field
 * @param {string[]} present
 */
function periodsOf(field, present) {
  if (field === "hour") return Array.from({ length: 24 }, (_, hour) => `${hour}`);
  const sorted = present.filter((period) => /^\d{4}-\d\d/.test(period)).sort();
  if (sorted.length === 0) return [];
  const periods = [];
  const time = new Date(`${sorted.at(-1)}`);
  while (time >= new Date(sorted[0]) && periods.length < PERIODS_MAX) {
    periods.unshift(time.toISOString().slice(0, sorted[0].length));
    if (field === "month") time.setUTCMonth(time.getUTCMonth() - 1);
    else time.setUTCDate(time.getUTCDate() - (field === "week" ? 7 : 1));
  }
  return periods;
}

/**
 * Returns the keys with the largest totals, in their original order.
 * @param {Row[]} rows
 * @param {(row: Row) => string} keyOf
 * @param {string} measure
 * @param {number} count
 */
function largest(rows, keyOf, measure, count) {
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const row of rows) {
    totals.set(keyOf(row), (totals.get(keyOf(row)) ?? 0) + Number(row[measure]));
  }
  const top = [...totals]
    .sort((a, b) => b[1] - a[1])
    .slice(0, count)
    .map(([key]) => key);
  return [...totals.keys()].filter((key) => top.includes(key));
}

/**
 * The axis is the model's time field, or else its first field. Each combination of the other fields
 * is one series.
 * @param {ModelResult} result Has at least one group.
 * @param {string} measure
 * @param {Labeler} label
 * @returns {Plot}
 */
export function plotOf(result, measure, label) {
  const { groups } = columnsOf(result);
  const timeField = TIME_FIELDS.find((field) => groups.includes(field));
  const axis = timeField ?? groups[0];
  const others = groups.filter((field) => field !== axis);
  const rows = result.rows.filter((row) => row[groups[0]] !== OTHER);
  /** @param {Row} row */
  const pointOf = (row) => `${(axis === "hour" ? Number(row[axis]) : row[axis]) ?? ""}`;
  /** @param {Row} row */
  const seriesOf = (row) => JSON.stringify(others.map((field) => row[field]));
  const points = timeField
    ? periodsOf(timeField, rows.map(pointOf))
    : largest(rows, pointOf, measure, CATEGORIES_MAX);
  const keys = largest(rows, seriesOf, measure, SERIES_MAX).sort();
  const cells = new Map(rows.map((row) => [seriesOf(row) + pointOf(row), row[measure]]));
  const series = keys.map((key) => ({
    name:
      others.map((field, index) => label(field, JSON.parse(key)[index])).join(" · ") ||
      columnTitle(measure),
    values: points.map((point) => /** @type {number | null} */ (cells.get(key + point) ?? null)),
  }));
  const withinYear = axis === "day" || (axis === "week" && points.length <= 52);
  const stacked = isAdditive(measure);
  return {
    kind: timeField ? (stacked ? "columns" : "lines") : "bars",
    stacked,
    seconds: isSeconds(measure),
    labels: points.map((point) => (withinYear ? shortDay(point) : label(axis, point))),
    series,
    omitted:
      rows.length < result.rows.length ||
      rows.some((row) => !keys.includes(seriesOf(row)) || !points.includes(pointOf(row))),
  };
}
