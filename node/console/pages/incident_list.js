// The live list of incidents, with search, filters and paging.

import { request } from "../api/client.js";
import { nameLookup } from "../api/names.js";
import { Resource } from "../api/resource.js";
import { session } from "../api/session.js";
import { replaceAddress } from "../router.js";
import { h } from "../ui/dom.js";
import { titleOf } from "../ui/format.js";
import { Pager } from "../ui/pager.js";
import { TeamChoice } from "../ui/team_choice.js";
import {
  banner,
  button,
  empty,
  loaded,
  pageHead,
  searchBox,
  segments,
  select,
} from "../ui/widgets.js";
import { declareButton, openDeclareForm } from "./declare.js";
import { factFilters } from "./incident/facts.js";
import { indexingNotice, loadSettings } from "./incident/labels.js";
import { LINKED_FILTERS, linkedFiltersView } from "./incident_search.js";
import { incidentTable } from "./incident_table.js";

/** @import { IncidentList, Summary } from "../api/types.js" */
/** @import { Child } from "../ui/dom.js" */

const PAGE_SIZE = 25;
const SEARCH_DELAY_MS = 150;
const TOOLBAR_FILTERS = ["q", "state", "severity", "phase", "service", "label", "mine", "days"];
const FILTERS = [...TOOLBAR_FILTERS, ...LINKED_FILTERS];
const STATES = [
  ["", "All"],
  ["open", "Open"],
  ["resolved", "Resolved"],
];
const PEOPLE = [
  ["", "Anyone"],
  ["lead", "Led by me"],
  ["participant", "Involving me"],
];
const PERIODS = [
  ["", "Any time"],
  ["1", "Last 24 hours"],
  ["7", "Last 7 days"],
  ["30", "Last 30 days"],
];

export class IncidentListPage {
  title = "Incidents";
  #pager = new Pager();
  #team = new TeamChoice();
  #searchTimer = 0;
  #filters;
  #settings;
  #list;
  #nameOf;

  /**
   * @param {AbortSignal} signal
   * @param {URLSearchParams} query
   */
  constructor(signal, query) {
    this.#filters = Object.fromEntries(FILTERS.map((name) => [name, query.get(name) ?? ""]));
    this.#settings = loadSettings(signal);
    this.#nameOf = nameLookup(signal);
    /** @type {Resource<IncidentList>} */
    const list = new Resource(signal, async () => {
      const team = await this.#team.load();
      const parameters = { ...this.#query(), team, postmortems: "true" };
      return request("GET", "/incidents", { query: parameters, signal });
    });
    this.#list = list.follow(async ({ partial, version }) => (partial ? null : { version }));
    signal.addEventListener("abort", () => clearTimeout(this.#searchTimer));
  }

  view() {
    const failure = this.#list.data && !session.outage && this.#list.error;
    return [
      pageHead(
        this.title,
        "Open incidents first, then the most recent.",
        declareButton(this.#settings),
      ),
      this.#toolbar(),
      failure && banner("warning", "alert", "This list may be out of date.", failure.message),
      this.#list.data?.partial && indexingNotice(),
      linkedFiltersView(this.#filters, this.#nameOf, () => this.#clear()),
      h(
        "div.card",
        loaded(this.#list, ({ incidents }) => this.#rows(incidents)),
      ),
      this.#pager.view(this.#list),
    ];
  }

  #query() {
    const { q, mine, days, ...rest } = this.#filters;
    const since = new Date(Date.now() - Number(days) * 86_400_000);
    return {
      ...rest,
      q: q.trim(),
      lead: mine === "lead" ? "me" : "",
      participant: mine === "participant" ? "me" : "",
      since: days && since.getTime() > 0 ? since.toISOString().replace(/\.\d+/, "") : rest.since,
      limit: PAGE_SIZE,
      after: this.#pager.after,
    };
  }

  /** @param {Record<string, string>} changes */
  #filter(changes, delayMs = 0) {
    Object.assign(this.#filters, changes);
    this.#pager.reset();
    clearTimeout(this.#searchTimer);
    this.#searchTimer = setTimeout(() => {
      replaceAddress("/incidents", this.#filters);
      void this.#list.load();
    }, delayMs);
  }

  #clear() {
    if (this.#team.value) this.#team.set("");
    this.#filter(Object.fromEntries(FILTERS.map((name) => [name, ""])));
  }

  #toolbar() {
    const { severities = [], phases = [] } = this.#settings.data ?? {};
    /** @type {(name: string, label: string, options: string[][]) => Child} */
    const menu = (name, label, options) =>
      select(options, this.#filters[name], (value) => this.#filter({ [name]: value }), {
        "aria-label": label,
      });
    return h(
      "div.toolbar",
      { role: "search" },
      searchBox("Search incidents", this.#filters.q, (q) => this.#filter({ q }, SEARCH_DELAY_MS)),
      segments("State", STATES, this.#filters.state, (state) => this.#filter({ state })),
      menu("severity", "Severity", [
        ["", "Any severity"],
        ...severities.map(({ name, label }) => [name, label]),
      ]),
      menu("phase", "Phase", [["", "Any phase"], ...phases.map((name) => [name, titleOf(name)])]),
      factFilters(this.#settings.data, this.#filters, (change) => this.#filter(change)),
      this.#team.view(() => this.#filter({})),
      menu("mine", "People", PEOPLE),
      menu("days", "Started", PERIODS),
    );
  }

  /** @param {Summary[]} incidents */
  #rows(incidents) {
    if (incidents.length > 0) return incidentTable(incidents, this.#settings.data, this.#filters.q);
    if (!this.#team.value && !Object.values(this.#filters).some(Boolean)) {
      return empty(
        "ok",
        "No incidents",
        "Incidents appear here when someone declares one or an alert fires.",
        session.canWrite &&
          button("Declare one", { onclick: () => openDeclareForm(this.#settings, false) }),
        "success",
      );
    }
    return empty(
      "search",
      "No incidents match",
      "Try other words or fewer filters.",
      button("Clear filters", { onclick: () => this.#clear() }),
    );
  }
}
