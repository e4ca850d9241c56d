// The ordinary entries that make up a new team, as a file for `muster apply`.

import { ApiError } from "../../api/client.js";
import { DAYS } from "./controls.js";
import { nameFrom } from "./editor.js";

/** @import { Directory } from "../../api/types.js" */
/** @import { Value } from "../settings/editor.js" */
/** @import { Address } from "./addresses.js" */
/** @typedef {Address & {entry: string, isNew: boolean, hasLeft: boolean}} Recruit */
/** @typedef {{days: string, weekday: string, time: string, zone: string}} Handoff */

const RESERVED_HANDLES = ["anyone", "lead", "me", "nobody"];
const STEM_CHARS_MAX = 27; // Leaves room for a number within the 30 of a handle.
const OWNED = /** @type {const} */ ([
  ["teams", "team"],
  ["schedules", "schedule"],
  ["policies", "policy"],
  ["services", "service"],
]);

/**
 * @param {string} stem
 * @param {string[]} taken
 */
function freeName(stem, taken) {
  let name = stem;
  for (let number = 2; taken.includes(name); ++number) {
    name = `${stem.slice(0, STEM_CHARS_MAX)}-${number}`;
  }
  return name;
}

/** @param {Directory} directory */
const ownedNames = (directory) =>
  OWNED.flatMap(([section]) => directory[section].map(({ name }) => name));

/**
 * Returns the short name of a team's entries. It cannot be a number or a duration.
 * @param {string} title
 * @param {Directory} directory
 */
export function teamNameOf(title, directory) {
  const name = nameFrom(title);
  if (!name) return freeName("team", ownedNames(directory));
  return /^[a-z]/.test(name) ? name : nameFrom(`team ${name}`);
}

/**
 * Returns why a team cannot have this title, or "".
 * @param {string} title
 * @param {Directory} directory
 */
export function whyTaken(title, directory) {
  const name = teamNameOf(title, directory);
  /** @param {{name: string, title?: string}} entry */
  const isSame = (entry) =>
    entry.name === name || entry.title?.toLowerCase() === title.trim().toLowerCase();
  for (const [section, noun] of OWNED) {
    const entry = directory[section].find(isSame);
    if (entry) return `There is already a ${noun} ${entry.title}. Choose another name.`;
  }
  const namesake = directory.people.find((who) => isSame({ name: who.entry, title: who.name }));
  return namesake ? `That is also the name of ${namesake.name}. Choose another name.` : "";
}

/**
 * Finds the people who have these addresses, and gives the others an unused handle.
 * @param {Address[]} addresses
 * @param {string} team
 * @param {Directory} directory
 * @returns {Recruit[]}
 */
export function recruitsOf(addresses, team, directory) {
  const entries = directory.people.map(({ entry }) => entry);
  const taken = [...RESERVED_HANDLES, team, ...ownedNames(directory), ...entries];
  return addresses.map(({ email, name }) => {
    const known = directory.people.find((who) => who.email?.toLowerCase() === email);
    if (known) {
      const { entry, deactivated } = known;
      return { email, name: known.name, entry, isNew: false, hasLeft: deactivated };
    }
    const stem = nameFrom(email.split(/[+@]/)[0], true) || nameFrom(name, true) || "person";
    const entry = freeName(stem, taken);
    taken.push(entry);
    return { email, name, entry, isNew: true, hasLeft: false };
  });
}

/**
 * Returns the local time of the latest handoff, so that the first person is on call at once.
 * Throws an ApiError.
 * @param {Handoff} handoff
 */
function latestHandoff({ days, weekday, time, zone }) {
  let now;
  try {
    // Swedish dates have the order of ISO 8601.
    now = new Date().toLocaleString("sv", { timeZone: zone }).replace(" ", "T");
  } catch {
    throw new ApiError(400, `the time zone ${zone} is unknown; enter one such as Europe/Berlin`);
  }
  const start = new Date(`${now.slice(0, 10)}T${time}Z`);
  const isHandoff = () => days === "1" || DAYS.at(start.getUTCDay() - 1) === weekday;
  while (start > new Date(`${now}Z`) || !isHandoff()) start.setUTCDate(start.getUTCDate() - 1);
  return start.toISOString().slice(0, 16);
}

/** @param {string} title A team's. */
export const everyoneIn = (title) => `Everyone in ${title}`.slice(0, 80);

/**
 * Returns the name and the entry of a new policy that pages a whole team at once.
 * @param {{name: string, title: string}} team
 * @param {Directory} directory
 * @returns {[string, Value]}
 */
export const wholeTeamPolicy = ({ name, title }, directory) => [
  freeName(`${name.slice(0, 21)}-everyone`, ownedNames(directory)),
  { name: everyoneIn(title), team: name, steps: [{ notify: [{ team: name }] }] },
];

/**
 * Throws an ApiError.
 * @param {{title: string, recruits: Recruit[], handoff: Handoff, own: string}} team `own` is the
 *   entry of the user, who manages the team and is an operator, or "".
 * @param {Value} safeguards The stored section.
 * @param {Directory} directory
 */
export function teamFile({ title, recruits, handoff, own }, safeguards, directory) {
  const team = teamNameOf(title, directory);
  const { zone } = handoff;
  const members = recruits.map(({ entry }) => entry);
  const people = recruits
    .filter(({ isNew }) => isNew)
    .map(({ entry, name, email }) => [
      entry,
      { name, email, zone, ...(entry === own && { operator: true }) },
    ]);
  const days = Number(handoff.days);
  const period = days === 1 ? { days } : { weeks: days / 7 };
  const layers = [{ start: latestHandoff(handoff), period, participants: members }];
  // The team's own people come before a fallback that belongs to others.
  const targets = [{ schedule: team }, { next: team }, ...(safeguards.fallback ? [{ team }] : [])];
  const steps = targets.map((target) => ({ notify: [target] }));
  /** @type {Value} */
  const file = {
    people: Object.fromEntries(people),
    teams: { [team]: { name: title, members, ...(own && { managers: [own] }) } },
    schedules: { [team]: { name: title, team, zone, layers } },
    policies: { [team]: { name: title, team, steps } },
    services: { [team]: { name: title, team, policy: team } },
  };
  if (!safeguards.fallback) {
    const [fallback, policy] = wholeTeamPolicy({ name: team, title }, directory);
    file.policies[fallback] = policy;
    file.safeguards = { ...safeguards, fallback };
  }
  return file;
}
