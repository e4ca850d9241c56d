// The lists of people, teams, schedules, policies and services.

import { mayAdd, mayEdit, titleOfTeam } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { capitalized, nearTime } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, button, empty, person, searchBox, table } from "../../ui/widgets.js";
import { peopleOn } from "../on_call/calendar.js";
import { personAt } from "./controls.js";
import { NEW } from "./editor.js";
import { peopleTable, teamsTable } from "./people.js";

/** @import { Directory, Owned } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { TeamChoice } from "../../ui/team_choice.js" */
/** @import { Kind } from "./editor.js" */
/** @typedef {{key: string, cells: Child[]}} Row */
/**
 * @typedef {(directory: Directory, team: string, matches: (text: string) => boolean) =>
 *   {rows: Row[], view: (rows: Row[]) => Child}} Table
 */

const ROWS_PER_STEP = 50;

/**
 * What no team owns is in every team's list.
 * @template {Owned} T
 * @param {"schedules" | "policies" | "services"} section
 * @param {string[]} headings
 * @param {(item: T, directory: Directory) => Child[]} cells
 * @returns {Table}
 */
const ownedTable = (section, headings, cells) => (directory, team, matches) => {
  const items = /** @type {T[]} */ (/** @type {Owned[]} */ (directory[section]));
  const rows = items
    .filter((item) => matches(`${item.name} ${item.title ?? ""}`))
    .filter((item) => !team || [team, null].includes(item.team))
    .map((item) => {
      const path = `#/on-call/${section}/${item.name}${section === "services" ? "/edit" : ""}`;
      const edit = { href: path, "aria-label": `Edit ${item.name}` };
      return {
        key: item.name,
        cells: [
          ...cells(item, directory),
          titleOfTeam(directory, item.team) || h("span.muted", "None"),
          mayEdit(directory, item) && h("a.button.compact", edit, "Edit"),
        ],
      };
    });
  return { rows, view: table.bind(null, capitalized(section), [...headings, "Team", "Actions"]) };
};

/**
 * @param {Directory["schedules"][number]} schedule
 * @param {Directory} directory
 */
const scheduleCells = ({ name, title = name, until, next, ...duty }, directory) => [
  h("a", { href: `#/on-call?schedule=${name}` }, title),
  duty.person
    ? h(
        "div.row",
        peopleOn(duty).map((id) => person(personAt(directory, id))),
      )
    : badge("danger", "Nobody"),
  until && `${nearTime(until)}, then ${next ? personAt(directory, next).name : "nobody"}`,
];

/**
 * @param {Owned} policy
 * @param {Directory} directory
 */
function policyCells({ name, title = name }, { services }) {
  const users = services.filter(({ policy }) => policy === name).map((service) => service.name);
  return [title, users.join(", ") || h("span.muted", "None")];
}

/** @param {Directory["services"][number]} service */
const serviceCells = ({ name, title = name, policy }) => [
  h("a", { href: `#/on-call/services/${name}` }, title),
  policy,
];

/** @type {Record<Kind["section"], Table>} */
const TABLES = {
  people: peopleTable,
  teams: teamsTable,
  schedules: ownedTable("schedules", ["Schedule", "On call now", "Until"], scheduleCells),
  policies: ownedTable("policies", ["Policy", "Services"], policyCells),
  services: ownedTable("services", ["Service", "Pages"], serviceCells),
};

/**
 * @param {Kind} kind
 * @param {TeamChoice} team
 */
export function entryList({ section, noun }, team) {
  let search = "";
  let shown = ROWS_PER_STEP;
  const matches = (/** @type {string} */ text) =>
    text.toLowerCase().includes(search.trim().toLowerCase());
  return (/** @type {Directory} */ directory) => {
    // A search looks beyond the chosen team.
    const { rows, view } = TABLES[section](directory, search.trim() ? "" : team.value, matches);
    const rest = rows.length - shown;
    const canAdd = section === "teams" ? session.isOperator : mayAdd(directory);
    const add = { href: `#/on-call/${section}/${NEW}` };
    const more = { onclick: () => (shown += ROWS_PER_STEP) };
    const none = search.trim() || team.value ? "None matches" : "There is none yet";
    return [
      h(
        "div.toolbar",
        searchBox(`Search ${section}`, search, (text) => (search = text)),
        section !== "teams" && team.view(),
        canAdd && h("a.button.primary", add, icon("plus"), `Add a ${noun}`),
      ),
      h(
        "div.card",
        rows.length > 0 ? view(rows.slice(0, shown)) : empty("search", none, ""),
        rest > 0 && h("div.card-body", button(`Show more (${rest.toLocaleString()})`, more)),
      ),
    ];
  };
}
