// Reads a pasted list of people, such as the recipients of an e-mail or a spreadsheet's columns.

import { capitalized } from "../../ui/format.js";

/** @typedef {{email: string, name: string}} Address */

const CANDIDATE = /[^\s,;<>()"]+@[^\s,;<>()"]*/g;
const ADDRESS = /^(?=[!-~]+$)[^@]+@[^@.]+(\.[^@.]+)*$/; // Peers take only ASCII.

/**
 * Turns "ann.lee+ops@example.com" into "Ann Lee".
 * @param {string} email
 */
function guessName(email) {
  const words = email.split(/[+@]/)[0].split(/[._]+/).filter(Boolean);
  return words.map(capitalized).join(" ") || email;
}

/**
 * Removes punctuation, and what precedes the items of a list, such as "1.", "To:" or "and".
 * @param {string} text
 */
const trimmed = (text) =>
  text
    .replace(/^([\s,;<>()*•-]|\d+[.)]\s|(to|cc):|(and|&)\s)+/i, "")
    .replace(/[\s,;:<>()-]+$/, "")
    .replace(/\s+/g, " ");

/**
 * Splits the text beside the addresses of a line.
 * @param {string} text
 * @param {string} line
 */
function partsOf(text, line) {
  // Outlook writes "Lee, Ann <ann@example.com>; Ito, Bob <bob@example.com>".
  const part = />\s*;/.test(line) ? /"[^"]*"|[^;"]+/g : /"[^"]*"|[^,;"]+/g;
  return (text.match(part) ?? []).map((one) => trimmed(one.replaceAll('"', ""))).filter(Boolean);
}

/**
 * Returns a line's addresses, each with its name or "", and its other parts.
 * @param {string} line
 */
function parseLine(line) {
  const candidates = [...line.matchAll(CANDIDATE)];
  /** @type {Address[]} */
  const addresses = [];
  /** @type {string[]} */
  const unread = [];
  let position = 0;
  for (const { 0: candidate, index } of candidates) {
    const email = candidate.toLowerCase().replace(/^mailto:|^'|['.]+$/g, "");
    const gap = line.slice(position, index);
    const before = partsOf(gap, line);
    // In "a@x, bob, c@x", "bob" lacks an address. In "Bob,b@x" from a CSV file, it is a name.
    const name = /[,;][\s<]*$/.test(gap) && candidates.length > 1 ? "" : (before.pop() ?? "");
    position = index + candidate.length;
    unread.push(...before);
    if (ADDRESS.test(email)) addresses.push({ email, name });
    else unread.push(candidate);
  }
  const rest = line.slice(position);
  // A name can also follow a line's only address, as in "ann@example.com (Ann Lee)".
  const only = candidates.length === 1 && addresses[0];
  if (only && !only.name && !/[,;]/.test(rest)) only.name = partsOf(rest, line).join(" ");
  else unread.push(...partsOf(rest, line));
  return { addresses, unread };
}

/**
 * Returns each address once, in the order of the text. `unread` has the parts without an address,
 * so that nobody is left out unnoticed.
 * @param {string} text
 */
export function parseAddresses(text) {
  const lines = text.split(/[\r\n]+/).map(parseLine);
  /** @type {Map<string, Address>} */
  const found = new Map();
  for (const { email, name } of lines.flatMap(({ addresses }) => addresses)) {
    found.set(email, { email, name: name || (found.get(email)?.name ?? guessName(email)) });
  }
  return { addresses: [...found.values()], unread: lines.flatMap(({ unread }) => unread) };
}
