// The firing alerts, with those that need someone first.

import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { answerButtons, firstClick } from "../../ui/answers.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { TeamChoice } from "../../ui/team_choice.js";
import { banner, button, empty, loaded, pageHead, searchBox } from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { mayClose, runCommand, runOnEach } from "./commands.js";
import { groupsOf, loadFiring, pollMsFor } from "./groups.js";
import { alertTabs } from "./past.js";
import { tableView } from "./rows.js";
import { byNeed, needsSomeone, serviceLabel, waitsForUser } from "./status.js";
import { groupRow, selectorView } from "./table.js";

/** @import { Alert } from "../../api/types.js" */

const POLL_MS = 2000;
const ROWS_PER_STEP = 50;

export class AlertListPage {
  title = "Alerts";
  #scope;
  #settings;
  /** @type {Resource<Alert[]>} */
  #alerts;
  #search = "";
  #team = new TeamChoice();
  /** @type {Set<string>} Ids. */
  #selected = new Set();
  #shown = ROWS_PER_STEP;
  #reload = () => this.#alerts.load();

  /**
   * @param {AbortSignal} signal
   * @param {URLSearchParams} query
   */
  constructor(signal, query) {
    const filter = { service: query.get("service"), incident: query.get("incident") };
    this.#scope = filter.incident ? "one incident" : filter.service;
    this.#settings = loadSettings(signal);
    this.#alerts = new Resource(signal, async () => {
      if (!this.#scope) await this.#team.load();
      return loadFiring(filter, signal);
    });
    this.#alerts.poll(() => pollMsFor(POLL_MS, this.#alerts.data));
  }

  view() {
    const { data, error } = this.#alerts;
    const failure = data && !session.outage && error;
    const scope = this.#scope && serviceLabel(this.#scope, this.#settings.data);
    const pressing = data?.filter(needsSomeone).length.toLocaleString();
    const counts = data
      ? `Firing: ${data.length.toLocaleString()}. Need someone: ${pressing}.`
      : "";
    return [
      pageHead(scope ? `Alerts of ${scope}` : "Alerts", counts),
      alertTabs("/alerts"),
      failure && banner("warning", "alert", "This page may be out of date.", failure.message),
      this.#ownPages(data ?? []),
      h(
        "div.toolbar",
        searchBox("Search alerts", this.#search, (text) => (this.#search = text)),
        this.#team.view(),
        this.#scope && h("a.button", { href: "#/alerts" }, "Show all alerts"),
      ),
      h(
        "section.card",
        { "aria-label": "Firing alerts", tabindex: -1 },
        loaded(this.#alerts, (alerts) => this.#list(alerts)),
      ),
    ];
  }

  /**
   * One page needs no second button.
   * @param {Alert[]} alerts
   */
  #ownPages(alerts) {
    const own = alerts.filter(waitsForUser);
    const count = groupsOf(own).length;
    if (count < 2 || !session.canWrite) return null;
    const onclick = firstClick(() => runCommand("/people/me", "ack", this.#reload));
    return h(
      "div.banner.own-pages",
      { class: own.some(({ urgent }) => urgent) ? "danger" : "info" },
      h("p.grow", { role: "status" }, h("strong", `${count} pages wait for you.`)),
      button("Acknowledge all my pages", { onclick }),
    );
  }

  /** @param {Alert[]} alerts */
  #list(alerts) {
    const settings = this.#settings.data;
    const found = groupsOf(byNeed(alerts, settings)).filter((group) =>
      group.some((alert) => this.#concernsTeam(alert) && this.#matches(alert)),
    );
    const all = found.flat();
    const chosen = all.filter(({ id }) => this.#selected.has(id));
    this.#selected = new Set(chosen.map(({ id }) => id));
    if (found.length === 0) return this.#nothing(alerts.length > 0);
    const selected = session.canWrite ? this.#selected : undefined;
    const options = { settings, reload: this.#reload, selected };
    const rows = found.slice(0, this.#shown).map((group) => groupRow(group, options));
    const rest = found.length - rows.length;
    const onclick = () => (this.#shown += ROWS_PER_STEP);
    const selector =
      selected && selectorView(`Select all ${all.length.toLocaleString()}`, all, selected);
    return [
      tableView("Alerts", rows, { selector }),
      rest > 0 && h("div.card-foot", button(`Show more (${rest.toLocaleString()})`, { onclick })),
      chosen.length > 0 && this.#bulkActions(chosen),
    ];
  }

  /** @param {boolean} isFiltered */
  #nothing(isFiltered) {
    if (!isFiltered) {
      const past = h("a.button", { href: "#/alerts/past" }, "See past alerts");
      return empty("ok", "No alert is firing", "This page updates by itself.", past, "success");
    }
    const onclick = () => {
      this.#search = "";
      if (this.#team.value) this.#team.set("");
    };
    const hint = this.#team.value
      ? "Other teams have alerts."
      : "The search reads titles, summaries and services.";
    return empty("search", "No alert matches", hint, button("Clear filters", { onclick }));
  }

  /** @param {Alert} alert */
  #matches({ title, summary, service }) {
    if (!this.#search) return true;
    const label = service && serviceLabel(service, this.#settings.data);
    const text = [title, summary, service, label].join(" ").toLowerCase();
    return this.#search
      .toLowerCase()
      .split(/\s+/)
      .every((word) => text.includes(word));
  }

  /**
   * An alert that no team owns is everyone's, and so is one that nobody has answered.
   * @param {Alert} alert
   */
  #concernsTeam(alert) {
    const { teams = [], attention } = alert;
    const isForAll = teams.length === 0 || attention === "unattended" || waitsForUser(alert);
    return !this.#team.value || isForAll || teams.includes(this.#team.value);
  }

  /** @param {Alert[]} chosen */
  #bulkActions(chosen) {
    /** @param {string} text */
    const run = async (text) => {
      this.#selected = new Set();
      this.#selected = new Set((await runOnEach(chosen, text)).map(({ id }) => id));
      await this.#reload();
    };
    const close = async () => (await mayClose(chosen)) && run("resolve");
    return h(
      "div.card-foot.selection",
      { role: "group", "aria-label": "Selected alerts" },
      h("strong", { role: "status" }, `${plural(chosen.length, "alert")} selected`),
      answerButtons(["ack", "snooze"], run, undefined, button("Close", { onclick: close })),
    );
  }
}
