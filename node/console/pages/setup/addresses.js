// Reads a pasted list of people, such as the recipients of an e-mail or a spreadsheet's columns.

import { capitalized } from "../../ui/format.js";

/** @typedef {{email: string, name: string}} Address */

const CANDIDATE = /[^\s,;<>()"]+@[^\s,;<>()"]*/g;
const ADDRESS = /^[^@]+@[^@.]+(\.[^@.]+)*$/;

/**
 * Turns "ann.lee+ops@example.com" into "Ann Lee".
 * @param {string} email
 */
function guessName(email) {
  const words = email.split(/[+@]/)[0].split(/[._]+/).filter(Boolean);
  return words.map(capitalized).join(" ") || email;
}

/** @param {string} text */
const trimmed = (text) => text.replace(/^[\s,;<>()*•-]+|[\s,;:<>(-]+$/g, "").replace(/\s+/g, " ");

/**
 * Splits the text before an address into its name, which is last, and whatever precedes that.
 * @param {string} text
 */
function partsBefore(text) {
  const parts = text.match(/"[^"]*"|[^,;"]+/g) ?? [];
  return parts.map((part) => trimmed(part.replaceAll('"', ""))).filter(Boolean);
}

/**
 * Returns each address once, in the order of the text. `unread` has the parts without an address,
 * so that nobody is left out unnoticed.
 * @param {string} text
 */
export function parseAddresses(text) {
  /** @type {Map<string, Address>} */
  const found = new Map();
  /** @type {string[]} */
  const unread = [];
  for (const line of text.split(/[\r\n]+/)) {
    let position = 0;
    const candidates = [...line.matchAll(CANDIDATE)];
    for (const { 0: candidate, index } of candidates) {
      const email = candidate.toLowerCase().replace(/^mailto:|^'|['.]+$/g, "");
      const gap = line.slice(position, index);
      const before = partsBefore(gap);
      // In "a@x, bob, c@x", "bob" lacks an address. In "Bob,b@x" from a CSV file, it is a name.
      if (/[,;][\s<]*$/.test(gap) && candidates.length > 1) unread.push(...before.splice(0));
      const name = before.pop() ?? found.get(email)?.name ?? guessName(email);
      position = index + candidate.length;
      unread.push(...before);
      if (ADDRESS.test(email)) found.set(email, { email, name });
      else unread.push(candidate);
    }
    unread.push(...partsBefore(line.slice(position)));
  }
  return { addresses: [...found.values()], unread };
}
