// The one view of schedules: who is on call, who is the backup, and who is away.

import { request } from "../../api/client.js";
import { mayAdd, mayEdit } from "../../api/directory.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { date, dateTime } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { button, iconButton, loaded, searchBox, segments } from "../../ui/widgets.js";
import { browserZone } from "../setup/controls.js";
import { NEW } from "../setup/editor.js";
import { nothingYet } from "../setup/lists.js";
import { openAwayForm } from "./away.js";
import { dayStart, isRunning, nameIn, namesOn, peopleOn } from "./calendar.js";
import { requestsCard } from "./cover.js";
import { openHandOver } from "./hand_over.js";
import { lanesView, timeWithin } from "./lanes.js";
import { Maintenance } from "./maintenance.js";
import { overridesView } from "./overrides.js";
import { followWarnings, warningsView } from "./warnings.js";

/** @import { Directory, Owned } from "../../api/types.js" */
/** @import { TeamChoice } from "../../ui/team_choice.js" */
/** @import { TitledSchedule } from "./cover.js" */
/** @import { Press, Range } from "./lanes.js" */
/** @typedef {{range: Range, schedules: (TitledSchedule & Owned)[], rest: number}} Loaded */

const POLL_MS = 10_000;
const SCHEDULES_PER_STEP = 10; // Each takes a request.
const SEARCH_FROM_SCHEDULES = 6;
const MARGIN_DAYS = 32; // Even a monthly shift is loaded with its real start and end.
const SPANS = [
  ["7", "Week"],
  ["14", "2 weeks"],
  ["28", "4 weeks"],
];

/** @param {TitledSchedule} schedule */
function presentView({ on_call: shift, backup = [], names }) {
  const next = backup.find(isRunning);
  const verb = peopleOn(shift).length > 1 ? "are" : "is";
  return h(
    "p",
    h("strong", { class: !shift.person && "nobody" }, h("bdi", namesOn(names, shift))),
    ` ${verb} on call${shift.until ? ` until ${dateTime(shift.until)}` : ""}.`,
    next?.person && [" The backup is ", h("bdi", namesOn(names, next)), "."],
  );
}

/** @param {Directory} directory */
function footView(directory) {
  const hasAny = directory.schedules.length > 0;
  return h(
    "div.row",
    hasAny && [
      session.isOperator && h("a.button", { href: "#/on-call/rehearsal" }, "Rehearse"),
      session.isOperator && h("a.button", { href: "#/on-call/start" }, "Set up a team"),
      mayAdd(directory) && h("a.button", { href: `#/on-call/schedules/${NEW}` }, "Add a schedule"),
    ],
    h(
      "p.row.small.footnote",
      hasAny && h("a", { href: "#/insights/on-call" }, "Last month's report"),
      h("a", { href: "#/on-call/services" }, "Maintenance and heartbeats"),
    ),
  );
}

export class SchedulesTab {
  #team;
  #directory;
  /** The only schedule to show, or "". */
  #chosen;
  #search = "";
  #firstDay = 0;
  #span = 14;
  #shown = SCHEDULES_PER_STEP;
  /** @type {Resource<Loaded>} */
  #loaded;
  #warnings;
  #maintenance;
  #reload = () => Promise.all([this.#loaded.load(), this.#warnings.load()]);

  /**
   * @param {AbortSignal} signal
   * @param {string} chosen
   * @param {TeamChoice} team
   * @param {Resource<Directory>} directory
   */
  constructor(signal, chosen, team, directory) {
    this.#chosen = chosen;
    this.#team = team;
    this.#directory = directory;
    this.#loaded = new Resource(signal, () => this.#load(signal)).poll(POLL_MS);
    this.#warnings = followWarnings(signal);
    this.#maintenance = new Maintenance(signal);
  }

  /**
   * A search looks beyond the chosen team. What no team owns is in every team's list.
   * @param {Owned[]} all
   */
  #select(all) {
    const chosen = all.filter(({ name }) => name === this.#chosen);
    if (chosen.length > 0) return chosen;
    const words = this.#search.trim().toLowerCase();
    if (words) return all.filter((one) => `${one.name} ${one.title}`.toLowerCase().includes(words));
    return all.filter(({ team }) => !this.#team.value || [this.#team.value, null].includes(team));
  }

  /** @param {AbortSignal} signal */
  async #load(signal) {
    const all = this.#select(
      (this.#directory.data ?? (await this.#directory.load()))?.schedules ?? [],
    );
    const first = this.#firstDay;
    const days = Array.from({ length: this.#span + 1 }, (_, index) => dayStart(first + index));
    const from = dayStart(first - MARGIN_DAYS).toJSON();
    const to = dayStart(first + this.#span + MARGIN_DAYS).toJSON();
    /** @param {Owned} one */
    const load = async ({ name, title = name, team }) => ({
      ...(await request("GET", `/schedules/${name}`, { query: { from, to }, signal })),
      ...{ title, team },
    });
    const schedules = await Promise.all(all.slice(0, this.#shown).map(load));
    const range = { days, loaded: { start: from, end: to } };
    return { range, schedules, rest: all.length - schedules.length };
  }

  /**
   * Returns a listener that loads the schedules after a change.
   * @template T
   * @param {(value: T) => unknown} change
   */
  #reloading(change) {
    return (/** @type {T} */ value) => {
      change(value);
      return this.#loaded.load();
    };
  }

  /** @param {Directory} directory */
  #toolbar(directory) {
    const isOne = directory.schedules.some(({ name }) => name === this.#chosen);
    const search = this.#reloading((/** @type {string} */ text) => (this.#search = text));
    const away = { class: "primary", onclick: () => openAwayForm(null, this.#reload) };
    const many = directory.schedules.length;
    return h(
      "div.toolbar.schedule-tools",
      isOne && many > 1 && h("a.button", { href: "#/on-call" }, icon("left"), "All schedules"),
      !isOne &&
        many >= SEARCH_FROM_SCHEDULES &&
        searchBox("Search schedules", this.#search, search),
      !isOne && directory.teams.length > 1 && this.#team.view(() => this.#loaded.load()),
      session.isPerson && button("I am away", away),
    );
  }

  /** @param {Range} range */
  #rangeView({ days }) {
    /** @param {number} steps */
    const move = (steps) => ({
      onclick: this.#reloading(
        () => (this.#firstDay = steps && this.#firstDay + steps * this.#span),
      ),
    });
    const setSpan = this.#reloading((/** @type {string} */ span) => (this.#span = Number(span)));
    return h(
      "div.row.range",
      iconButton("left", "Earlier", move(-1)),
      h("strong", { role: "status" }, `${date(days[0])} to ${date(days[days.length - 2])}`),
      iconButton("right", "Later", move(1)),
      this.#firstDay !== 0 && button("Today", { class: "compact", ...move(0) }),
      h("span.grow"),
      segments("Length", SPANS, `${this.#span}`, setSpan),
    );
  }

  /**
   * @param {TitledSchedule & Owned} schedule
   * @param {Loaded} all
   * @param {Directory} directory
   */
  #scheduleCard(schedule, { range, schedules }, directory) {
    const { name, title, names, people } = schedule;
    const personOf = (/** @type {string} */ id) => ({ id, name: nameIn(names, id) });
    /** @type {Press} */
    const press = (kind, shift) => {
      const [holders, colleagues] = [peopleOn(shift).map(personOf), people.map(personOf)];
      const time = { start: shift.start, end: shift.end, when: timeWithin(shift, range.loaded) };
      openHandOver({ schedule: name, title, kind, holders, colleagues, ...time }, this.#reload);
    };
    const isAlone = schedules.length === 1;
    const link = { href: `#/on-call?schedule=${name}` };
    const edit = { href: `#/on-call/schedules/${name}`, "aria-label": `Edit ${title}` };
    return h(
      "section.card.schedule",
      { key: name, "aria-label": title, tabindex: -1, class: !isAlone && "brief" },
      h(
        "div.card-head",
        h("div", h("h2", isAlone ? title : h("a", link, title)), presentView(schedule)),
        mayEdit(directory, schedule) && h("a.button.compact", edit, "Edit"),
      ),
      lanesView(schedule, range, press),
      !isAlone && h("p.card-foot.all-shifts", h("a.small", link, "All its shifts")),
      overridesView(schedule, isAlone, this.#reload),
    );
  }

  /**
   * @param {Loaded} all
   * @param {Directory} directory
   */
  #schedulesView(all, directory) {
    const { range, schedules, rest } = all;
    const more = { onclick: this.#reloading(() => (this.#shown += SCHEDULES_PER_STEP)) };
    const showAll = this.#reloading(() => this.#team.set((this.#search = "")));
    if (schedules.length === 0) {
      const all = button("Show all", { onclick: showAll });
      return h("div.card.empty", h("strong", "No schedule matches"), all);
    }
    return [
      requestsCard(schedules, this.#reload),
      this.#rangeView(range),
      schedules.map((schedule) => this.#scheduleCard(schedule, all, directory)),
      rest > 0 && h("div", button(`Show more (${rest.toLocaleString()})`, more)),
      h(
        "p.muted.small",
        schedules.some(({ may_override }) => may_override) &&
          "Press a shift to hand over all or part of it. ",
        `Times are in ${browserZone()}.`,
      ),
    ];
  }

  /** @param {Directory} directory */
  view(directory) {
    const warnings = this.#warnings.data?.warnings ?? [];
    const hasAny = directory.schedules.length > 0;
    return [
      this.#maintenance.notice(h("a.button", { href: "#/on-call/services" }, "Show")),
      warningsView(warnings.filter(({ code }) => code !== "in-maintenance")),
      hasAny && this.#toolbar(directory),
      hasAny
        ? loaded(this.#loaded, (all) => this.#schedulesView(all, directory))
        : nothingYet("schedules", "schedule", directory),
      footView(directory),
    ];
  }
}
