// The tabs that list services, policies, and people with their teams.

import { mayAdd, mayEdit, memberOf, titleOfTeam } from "../../api/directory.js";
import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { nameList } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, button, card, empty, loaded, person, searchBox, table } from "../../ui/widgets.js";
import { peopleOn } from "../on_call/calendar.js";
import { Heartbeats } from "../on_call/heartbeats.js";
import { Maintenance } from "../on_call/maintenance.js";
import { stepsView } from "../on_call/steps.js";
import { personAt } from "./controls.js";
import { NEW } from "./editor.js";
import { peopleTable, teamRows } from "./people.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory, Owned, Policies, Policy } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { TeamChoice } from "../../ui/team_choice.js" */

const ROWS_PER_STEP = 50;
const POLICIES_POLL_MS = 60_000; // The request reads every policy.

/**
 * @param {AbortSignal} signal
 * @returns {Resource<Policies>}
 */
const followPolicies = (signal) => resourceAt(signal, "/policies").poll(POLICIES_POLL_MS);

/**
 * The empty state of a section.
 * @param {string} section
 * @param {string} noun
 * @param {Directory} directory
 */
export function nothingYet(section, noun, directory) {
  const add = { href: `#/on-call/${section}/${NEW}`, class: !session.isOperator && "primary" };
  const text = session.isOperator
    ? "One form sets up a team with its people, schedule, policy and service."
    : "An operator or a team's manager can add one.";
  const actions = h(
    "div.row",
    session.isOperator && h("a.button.primary", { href: "#/on-call/start" }, "Set up a team"),
    mayAdd(directory) && h("a.button", add, `Add a ${noun}`),
    !mayAdd(directory) &&
      section !== "people" &&
      h("a.button", { href: "#/on-call/people" }, "See whom to ask"),
  );
  return h("div.card", empty("calendar", `There is no ${noun} yet`, text, actions));
}

/** The search and the team that narrow a list, and how much of it is shown. */
class Filter {
  #section;
  #noun;
  #team;
  #search = "";
  #shown = ROWS_PER_STEP;

  /**
   * @param {string} section
   * @param {string} noun
   * @param {TeamChoice} team
   */
  constructor(section, noun, team) {
    this.#section = section;
    this.#noun = noun;
    this.#team = team;
  }

  /**
   * A search looks beyond the chosen team. What has no team is in every team's list.
   * @param {string} text
   * @param {(string | null)[]} teams
   */
  matches(text, teams) {
    const words = this.#search.trim().toLowerCase();
    if (words) return text.toLowerCase().includes(words);
    return !this.#team.value || !teams[0] || teams.includes(this.#team.value);
  }

  /**
   * @template {Owned} T
   * @param {T[]} entries
   */
  owned(entries) {
    return entries.filter(({ name, title, team }) => this.matches(`${name} ${title}`, [team]));
  }

  /** @param {Directory} directory */
  toolbar(directory) {
    const add = { href: `#/on-call/${this.#section}/${NEW}` };
    return h(
      "div.toolbar",
      searchBox(`Search ${this.#section}`, this.#search, (text) => (this.#search = text)),
      directory.teams.length > 1 && this.#team.view(),
      mayAdd(directory) && h("a.button.primary", add, icon("plus"), `Add a ${this.#noun}`),
    );
  }

  /**
   * @template T
   * @param {T[]} items
   * @param {(shown: T[]) => Child} view
   */
  list(items, view) {
    const rest = items.length - this.#shown;
    const more = { onclick: () => (this.#shown += ROWS_PER_STEP) };
    const all = button("Show all", { onclick: () => this.#team.set((this.#search = "")) });
    return [
      items.length > 0
        ? view(items.slice(0, this.#shown))
        : empty("search", "None matches", "", all),
      rest > 0 && h("div.card-foot", button(`Show more (${rest.toLocaleString()})`, more)),
    ];
  }
}

/**
 * Returns who is on call in the first step that names a schedule.
 * @param {string} target A policy or a schedule.
 * @param {Policy[]} policies
 * @param {Directory} directory
 */
function onCallFor(target, policies, directory) {
  const steps = policies.find(({ name }) => name === target)?.steps ?? [{ schedules: [target] }];
  const named = steps.find(({ schedules }) => schedules.length > 0)?.schedules ?? [];
  const schedules = directory.schedules.filter(({ name }) => named.includes(name));
  const people = [...new Set(schedules.flatMap(peopleOn))];
  if (schedules.length === 0) return h("span.muted", "No schedule");
  const views = people.map((id) => [
    person(personAt(directory, id)),
    memberOf(directory, id)?.away && badge("warning", "Away"),
  ]);
  return people.length > 0 ? h("div.row", views) : badge("danger", "Nobody");
}

/**
 * @param {Directory["services"]} services
 * @param {Policies | null} all Null while they load.
 * @param {Directory} directory
 */
const servicesTable = (services, all, directory) =>
  table(
    "Services",
    ["Service", "On call now", "Team"],
    services.map(({ name, title = name, policy = "", team }) => ({
      key: name,
      cells: [
        h("a.calm", { href: `#/on-call/services/${name}`, "data-row": true }, title),
        all && onCallFor(policy, all.policies, directory),
        titleOfTeam(directory, team) || h("span.muted", "None"),
      ],
    })),
  );

/**
 * @param {AbortSignal} signal
 * @param {TeamChoice} team
 */
export function servicesTab(signal, team) {
  const filter = new Filter("services", "service", team);
  const policies = followPolicies(signal);
  const [maintenance, heartbeats] = [new Maintenance(signal), new Heartbeats(signal)];
  return (/** @type {Directory} */ directory) => [
    maintenance.notice(),
    directory.services.length === 0
      ? nothingYet("services", "service", directory)
      : [
          filter.toolbar(directory),
          h(
            "div.card",
            filter.list(filter.owned(directory.services), (shown) =>
              servicesTable(shown, policies.data, directory),
            ),
          ),
        ],
    h("div.card-grid.columns", maintenance.view(), heartbeats.view(directory)),
  ];
}

/**
 * @param {Owned} entry
 * @param {Policies} all
 * @param {Directory} directory
 */
function policyView(entry, { policies, names }, directory) {
  const { name, title = name } = entry;
  const policy = policies.find((each) => each.name === name);
  const users = directory.services.filter((service) => service.policy === name);
  const facts = [
    users.length > 0 && `For ${nameList(users.map((service) => service.title ?? service.name))}`,
    entry.team && `Team ${titleOfTeam(directory, entry.team)}`,
  ];
  const edit = { href: `#/on-call/policies/${name}`, "aria-label": `Edit ${title}` };
  return h(
    "li.stack.tight",
    { key: name },
    h(
      "div.row.entry-row",
      h(
        "div.grow",
        h(
          "div.row",
          h("h2.prose", title),
          directory.fallback === name && badge("info", "Fallback"),
        ),
        h("p.muted.small.prose", facts.filter(Boolean).join(" · ")),
      ),
      mayEdit(directory, entry) && h("a.button.compact", edit, "Edit"),
    ),
    policy && stepsView(policy, names, directory),
  );
}

/**
 * @param {AbortSignal} signal
 * @param {TeamChoice} team
 */
export function policiesTab(signal, team) {
  const filter = new Filter("policies", "policy", team);
  const steps = followPolicies(signal);
  return (/** @type {Directory} */ directory) => {
    if (directory.policies.length === 0) return nothingYet("policies", "policy", directory);
    /** @param {Policies} all */
    const listView = (all) =>
      filter.list(filter.owned(directory.policies), (entries) =>
        h(
          "ul.items",
          entries.map((entry) => policyView(entry, all, directory)),
        ),
      );
    const list = h("section.card", { "aria-label": "Policies" }, loaded(steps, listView));
    return [filter.toolbar(directory), list];
  };
}

/** @param {TeamChoice} team */
export function peopleTab(team) {
  const filter = new Filter("people", "person", team);
  return (/** @type {Directory} */ directory) => {
    const { people, teams } = directory;
    if (people.length + teams.length === 0) return nothingYet("people", "person", directory);
    /** @param {string} id */
    const teamsOf = (id) => teams.filter(({ members }) => members.includes(id));
    const found = people
      .filter(({ id, name, entry, email }) => {
        const text = [name, entry, email, ...teamsOf(id).map(({ title }) => title)].join(" ");
        return filter.matches(
          text,
          teamsOf(id).map((each) => each.name),
        );
      })
      .toSorted((a, b) => a.name.localeCompare(b.name));
    const ownTeams = teams.filter(({ name, title }) => filter.matches(`${name} ${title}`, [name]));
    const actions = session.isOperator && [
      h("a.button.quiet", { href: `#/on-call/teams/${NEW}` }, "Add an empty team"),
      h("a.button", { href: "#/on-call/start" }, "Set up a team"),
    ];
    return [
      filter.toolbar(directory),
      h(
        "div.people-and-teams",
        h(
          "div.card",
          filter.list(found, (shown) => peopleTable(shown, directory)),
        ),
        card(
          "Teams",
          null,
          ownTeams.length > 0
            ? filter.list(ownTeams, (shown) => h("ul.items", teamRows(shown, directory)))
            : h("p.card-body.muted", teams.length > 0 ? "None matches." : "There is none yet."),
          actions && h("div.card-foot.row.end", actions),
        ),
      ),
    ];
  };
}
