// The people, teams, schedules, policies and services, and what the user may do with them.

import { session } from "./session.js";

/** @import { Directory, Owned } from "./types.js" */

/** @param {Directory} directory */
export const ownTeams = ({ teams }) =>
  teams.filter(({ members }) => members.includes(session.current?.user.id ?? ""));

/** @param {Directory} directory */
export const managedTeams = ({ teams }) =>
  teams.filter(
    ({ managers }) =>
      session.isOperator ||
      (!session.current?.from_page && managers.includes(session.current?.user.id ?? "")),
  );

/** @param {Directory} directory */
export const mayAdd = (directory) => session.isOperator || managedTeams(directory).length > 0;

/**
 * @param {Directory} directory
 * @param {Pick<Owned, "team">} item
 */
export const mayEdit = (directory, { team }) =>
  session.isOperator || managedTeams(directory).some(({ name }) => name === team);

/**
 * @param {Directory} directory
 * @param {string} reference An id, or the name of an entry.
 */
export const memberOf = ({ people }, reference) =>
  people.find(({ id, entry }) => [id, entry, `P-${entry}`].includes(reference));

/**
 * @param {Directory} directory
 * @param {string | null} team
 */
export const titleOfTeam = ({ teams }, team) =>
  teams.find(({ name }) => name === team)?.title ?? "";
