// An alert's labels as text, with one NAME=VALUE on each line.

import { ApiError } from "../api/client.js";

/**
 * Reads lines such as "team=db", and returns each name with its values. Throws an ApiError.
 * @param {string} text
 * @param {string} subject Names the text in an error.
 */
export function parseLabels(text, subject) {
  /** @type {Map<string, string[]>} */
  const labels = new Map();
  for (const line of text.split("\n").filter((each) => each.trim())) {
    const [name, ...rest] = line.split("=");
    const [label, value] = [name.trim(), rest.join("=").trim()];
    if (!label || rest.length === 0 || label.endsWith("!") || value.startsWith("~")) {
      throw new ApiError(400, `${subject}: expected NAME=VALUE, not “${line.trim()}”`);
    }
    labels.set(label, [...(labels.get(label) ?? []), value.replace(/^"(.*)"$/, "$1")]);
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
 * Quotes a value that parseLabels() would otherwise change or refuse.
 * @param {unknown} value
 */
const valueText = (value) => (/^[\s~"]|\s$/.test(`${value}`) ? `"${value}"` : value);

/** @param {Record<string, unknown>} [labels] Each is a value or a list of values. */
export const labelLines = (labels) =>
  Object.entries(labels ?? {})
    .flatMap(([name, values]) => [values].flat().map((value) => `${name}=${valueText(value)}`))
    .join("\n");
