// The home screen: what needs the user now, their duties, and who is on call.

import { announcer } from "../../announcer.js";
import { incidentPath, request } from "../../api/client.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { firstClick } from "../../ui/answers.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { isPlainPress } from "../../ui/shortcuts.js";
import { banner, button, card, empty, loaded, pageHead, prose, timeAgo } from "../../ui/widgets.js";
import { runCommand } from "../alerts/commands.js";
import { groupsOf, pollMsFor } from "../alerts/groups.js";
import { PastTable, pastGroupsOf } from "../alerts/past_table.js";
import { placeView, rowView, tableView } from "../alerts/rows.js";
import { byNeed, peopleText } from "../alerts/status.js";
import { groupRow } from "../alerts/table.js";
import { declareButton, pageSomeoneButton } from "../declare.js";
import { loadSettings, severityBadge } from "../incident/labels.js";
import { incidentTable } from "../incident_table.js";
import { listView, moreLink, noneView, restView } from "./cards.js";
import { loadDuties, onCallNowView, ownDutiesView } from "./duties.js";

/** @import { Alert, Directory, Firings, IncidentList } from "../../api/types.js" */
/** @import { OwnAlerts, Summary, TaskPage } from "../../api/types.js" */
/** @import { OwnDuties } from "./duties.js" */
/**
 * The alerts whose pages wait for the user, and the others of their teams.
 * @typedef {{pages: OwnAlerts, teams: OwnAlerts}} HomeAlerts
 */

const POLL_MS = 4000;
const SETUP_POLL_MS = 60_000; // These requests read every schedule.
const ROWS = 6;
const ALERTS_READ = 200; // A row can have many.
const OWN_ALERTS_READ = 1000; // A row answers only those that it has.
const RECENT_ROWS = 3;
const RECENT_MS = 7 * 86_400_000;
const RECENT_POLL_MS = 30_000;

/** @param {TaskPage} page */
function tasksView({ tasks, total }) {
  const rows = tasks.map(({ text, number, incident }) =>
    h(
      "li",
      prose(text),
      h("p.small", moreLink(incidentPath(incident.id), incident.title), ` #${number}`),
    ),
  );
  return listView(rows, "No open task is assigned to you.", total);
}

const welcomeView = () =>
  h(
    "div.card",
    empty(
      "bell",
      "Nobody is on call yet",
      "Name a team and its people. Muster makes their schedule, and gives you the address for " +
        "your monitor.",
      h("a.button.primary", { href: "#/on-call/start" }, "Set up a team"),
      "accent",
    ),
  );

/**
 * @param {AbortSignal} signal
 * @returns {Promise<HomeAlerts>}
 */
async function loadAlerts(signal) {
  /** @type {(mine: string, limit: number) => Promise<OwnAlerts>} */
  const read = (mine, limit) => request("GET", "/alerts", { query: { mine, limit }, signal });
  const [pages, teams] = await Promise.all([
    session.isPerson ? read("pages", OWN_ALERTS_READ) : { alerts: [], total: 0 },
    read("teams", ALERTS_READ),
  ]);
  return { pages, teams };
}

export class HomePage {
  title = "Home";
  #settings;
  /** @type {Resource<HomeAlerts>} */
  #alerts;
  /** @type {Resource<IncidentList>} */
  #incidents;
  /** @type {Resource<TaskPage>} */
  #tasks;
  /** @type {Resource<Directory>} */
  #directory;
  /** @type {Resource<OwnDuties>} */
  #duties;
  /** @type {Resource<Firings>} */
  #recent;
  #recentTable;
  #reload = () => Promise.all([announcer.check(), this.#alerts.load()]);

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#settings = loadSettings(signal);
    this.#alerts = new Resource(signal, () => loadAlerts(signal));
    this.#incidents = resourceAt(signal, "/incidents", () => ({ state: "open", limit: ROWS }));
    this.#tasks = resourceAt(signal, "/tasks", () => ({ assignee: "me", limit: ROWS }));
    this.#directory = resourceAt(signal, "/directory");
    this.#duties = new Resource(signal, () => loadDuties(signal));
    this.#recent = resourceAt(signal, "/firings", () => ({
      person: "me",
      state: "ended",
      since: new Date(Date.now() - RECENT_MS).toJSON(),
      limit: ALERTS_READ,
    }));
    this.#recentTable = new PastTable(signal);
    this.#alerts.poll(() => pollMsFor(POLL_MS, this.#groups().flat(2)));
    this.#incidents.follow(async ({ partial, version }) => (partial ? null : { version }));
    this.#directory.poll(SETUP_POLL_MS);
    if (!session.isPerson) return;
    this.#tasks.poll(POLL_MS);
    this.#duties.poll(SETUP_POLL_MS);
    this.#recent.poll(RECENT_POLL_MS);
  }

  view() {
    const failure = this.#alerts.data && !session.outage && this.#alerts.error;
    const { schedules, policies } = this.#directory.data ?? {};
    const isNew = session.isOperator && schedules?.length === 0 && policies?.length === 0;
    const isGuest = this.#directory.error?.status === 403;
    const [own, others] = this.#groups();
    const pages = this.#pages(own);
    const declare = declareButton(this.#settings, !pages && !isNew);
    const away = h("a.button.compact", { href: "#/on-call/me?away=1" }, "I am away");
    return [
      pageHead(this.title, "", pageSomeoneButton(this.#settings), declare),
      failure && banner("warning", "alert", "This page may be out of date.", failure.message),
      pages,
      isNew && welcomeView(),
      card("Firing for your teams", moreLink("/alerts", "All alerts"), this.#firing(others, own)),
      card("Open incidents", moreLink("/incidents", "All incidents"), this.#open()),
      h(
        "div.card-grid.home",
        session.isPerson &&
          !isNew &&
          !isGuest &&
          card(
            "Your duties",
            [moreLink("/on-call/me", "All duties"), away],
            loaded(this.#duties, ownDutiesView),
          ),
        h(
          "div.stack",
          !isGuest &&
            !isNew &&
            card(
              "On call now",
              moreLink("/on-call", "All schedules"),
              loaded(this.#directory, onCallNowView),
            ),
          session.isPerson &&
            card("Your tasks", moreLink("/tasks", "All tasks"), loaded(this.#tasks, tasksView)),
        ),
      ),
      this.#recentPages(),
    ];
  }

  /** Returns the groups in which some alert waits for the user, and the others. */
  #groups() {
    const { pages, teams } = this.#alerts.data ?? {};
    const own = new Map(pages?.alerts.map((alert) => [alert.id, alert]));
    const all = [...own.values(), ...(teams?.alerts.filter(({ id }) => !own.has(id)) ?? [])];
    const groups = groupsOf(byNeed(all, this.#settings.data));
    /** @param {Alert[]} group */
    const isOwn = (group) => group.some(({ id }) => own.has(id));
    return [groups.filter(isOwn), groups.filter((group) => !isOwn(group))];
  }

  /** @param {Alert[]} group */
  #groupRow = (group) => groupRow(group, { settings: this.#settings.data, reload: this.#reload });

  /** @param {Alert[][]} groups */
  #pages(groups) {
    const { alerts = [], total = 0 } = this.#alerts.data?.pages ?? {};
    const incidents = announcer.paging.filter(
      ({ id }) => !alerts.some((one) => one.incident === id),
    );
    const shown = groups.slice(0, 2 * ROWS);
    const rows = [...incidents.map((one) => this.#incidentRow(one)), ...shown.map(this.#groupRow)];
    if (rows.length === 0) return null;
    const rest = total - alerts.length + groups.slice(shown.length).flat().length;
    const onclick = firstClick(() => runCommand("/people/me", "ack", this.#reload));
    const all = (rows.length > 1 || rest > 0) && button("Acknowledge all", { onclick });
    return card("Your pages", all, tableView("Your pages", rows), restView(rest));
  }

  #recentPages() {
    const firings = pastGroupsOf(this.#recent.data?.firings ?? [])
      .slice(0, RECENT_ROWS)
      .flat();
    const title = "Paged you lately";
    const all = moreLink("/alerts/past?person=me", "All your pages");
    const table = this.#recentTable.view(title, firings, this.#settings.data);
    return firings.length > 0 && card(title, all, table);
  }

  /**
   * @param {Alert[][]} groups
   * @param {Alert[][]} own
   */
  #firing(groups, own) {
    return loaded(this.#alerts, ({ teams: { alerts, total } }) => [
      groups.length > 0
        ? tableView("Firing for your teams", groups.slice(0, ROWS).map(this.#groupRow))
        : noneView(own.length > 0 ? "Nothing else is firing." : "Nothing is firing."),
      restView(total - alerts.length + groups.slice(ROWS).flat().length),
    ]);
  }

  #open() {
    return loaded(this.#incidents, ({ incidents, next }) => [
      incidents.length > 0
        ? incidentTable(incidents, this.#settings.data)
        : noneView("No incidents are open."),
      next && h("p.card-foot", moreLink("/incidents?state=open", "More open incidents")),
    ]);
  }

  /**
   * A page that a colleague has sent.
   * @param {Summary} incident
   */
  #incidentRow({ id, title, severity, service = null, paging, started_at }) {
    const acknowledge = () => runCommand(incidentPath(id), "ack", this.#reload);
    /** @param {KeyboardEvent} event */
    const onkeydown = (event) => isPlainPress(event) && event.key === "a" && acknowledge();
    return rowView({
      key: id,
      title,
      path: incidentPath(id),
      isPressing: true,
      details: [h("span", "Incident"), placeView({ service }, this.#settings.data)],
      severity: severityBadge(severity, this.#settings.data),
      state: h("p.attention.danger", icon("bell"), h("bdi", `Paging ${peopleText(paging)}.`)),
      time: timeAgo(started_at),
      actions: button("Acknowledge", { class: "primary", onclick: firstClick(acknowledge) }),
      onkeydown,
    });
  }
}
