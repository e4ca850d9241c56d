// An alert's labels as text, with one NAME=VALUE on each line.

import { ApiError } from "../api/client.js";

/** The tests of a rule's `match`, by their signs. */
const TESTS = new Map([
  ["=", "is"],
  ["!=", "not"],
  ["=~", "regex"],
  ["!~", "not_regex"],
]);

/**
 * Reads lines such as "team=db", and returns the name, sign and value of each. Throws an ApiError.
 * @param {string} text
 * @param {string} subject Names the text in an error.
 * @param {string[]} signs
 */
function parseLines(text, subject, signs) {
  return text
    .split("\n")
    .filter((line) => line.trim())
    .map((line) => {
      const [, name, sign, value] = /^\s*(.*?)\s*(!=|=~|!~|=)\s*(.*?)\s*$/.exec(line) ?? [];
      if (!name || !signs.includes(sign) || /^[~=]/.test(value)) {
        throw new ApiError(400, `${subject}: expected NAME=VALUE, not “${line.trim()}”`);
      }
      return [name, sign, value.replace(/^"(.*)"$/, "$1")];
    });
}

/**
 * Returns each name with its values.
 * @param {string} text
 * @param {string} subject
 */
export function parseLabels(text, subject) {
  /** @type {Map<string, string[]>} */
  const labels = new Map();
  for (const [name, , value] of parseLines(text, subject, ["="])) {
    labels.set(name, [...(labels.get(name) ?? []), value]);
  }
  return [...labels];
}

/**
 * Like parseLabels(), but returns an object with the last value of each name.
 * @param {string} text
 * @param {string} subject
 */
export const labelObject = (text, subject) =>
  Object.fromEntries(parseLabels(text, subject).map(([name, all]) => [name, all.at(-1)]));

/**
 * Returns a rule's `match`. The lines can also have the other signs of Prometheus' matchers.
 * @param {string} text
 * @param {string} subject
 */
export function parseMatch(text, subject) {
  /** @type {Map<string, Record<string, string | string[]>>} */
  const labels = new Map();
  for (const [name, sign, value] of parseLines(text, subject, [...TESTS.keys()])) {
    const tests = labels.get(name) ?? {};
    const test = TESTS.get(sign) ?? "is";
    labels.set(name, { ...tests, [test]: test in tests ? [tests[test], value].flat() : value });
  }
  return Object.fromEntries(
    [...labels].map(([name, tests]) => [name, `${Object.keys(tests)}` === "is" ? tests.is : tests]),
  );
}

/**
 * Quotes a value that parseLabels() would otherwise change or refuse.
 * @param {unknown} value
 */
const valueText = (value) => (/^[\s~="]|\s$/.test(`${value}`) ? `"${value}"` : value);

/** @param {Record<string, any>} [labels] Each is a value, a list of values, or tests. */
export const labelLines = (labels) =>
  Object.entries(labels ?? {})
    .flatMap(([name, given]) => {
      const tests = given?.constructor === Object ? given : { is: given };
      return [...TESTS].flatMap(([sign, test]) =>
        [tests[test] ?? []].flat().map((value) => `${name}${sign}${valueText(value)}`),
      );
    })
    .join("\n");
