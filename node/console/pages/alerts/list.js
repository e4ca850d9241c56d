// The firing alerts, with those that need someone first.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { answerButtons, firstClick } from "../../ui/answers.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { TeamChoice } from "../../ui/team_choice.js";
import { banner, button, checkbox, empty, loaded, pageHead, searchBox } from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { alertButtons, alertPath, runCommand, runOnEach } from "./commands.js";
import { alertTabs } from "./past.js";
import { attentionView, byNeed, factsView, needsSomeone, waitsForUser } from "./status.js";

/** @import { Query } from "../../api/client.js" */
/** @import { Alert } from "../../api/types.js" */

const POLL_MS_MIN = 2000;
const POLL_MS_PER_ALERT = 3; // The peer assesses every alert for every list.
const ALERTS_PER_REQUEST = 1000; // The peer does nothing else during one.
const ROWS_PER_STEP = 50;

/**
 * The API lists alerts by id, so the most pressing one may be the last.
 * @param {Query} filter
 * @param {AbortSignal} signal
 */
async function loadAll(filter, signal) {
  /** @type {Alert[]} */
  const all = [];
  let after = "";
  do {
    const query = { ...filter, limit: ALERTS_PER_REQUEST, after };
    /** @type {{alerts: Alert[], next: string | null}} */
    const { alerts, next } = await request("GET", "/alerts", { query, signal });
    all.push(...alerts);
    after = next ?? "";
  } while (after);
  return all;
}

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
      return loadAll(filter, signal);
    });
    this.#alerts.poll(() => POLL_MS_MIN + POLL_MS_PER_ALERT * (this.#alerts.data?.length ?? 0));
  }

  view() {
    const { data, error } = this.#alerts;
    const failure = data && !session.outage && error;
    const pressing = data?.filter(needsSomeone).length.toLocaleString();
    const counts = data
      ? `Firing: ${data.length.toLocaleString()}. Need someone: ${pressing}.`
      : "";
    return [
      pageHead(this.#scope ? `Alerts of ${this.#scope}` : "Alerts", counts),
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

  /** @param {Alert[]} alerts */
  #ownPages(alerts) {
    const count = alerts.filter(waitsForUser).length;
    if (count === 0 || !session.canWrite) return null;
    const onclick = firstClick(() => runCommand("/people/me", "ack", this.#reload));
    return h(
      "div.banner.paging",
      { class: alerts.some((one) => waitsForUser(one) && one.urgent) ? "danger" : "info" },
      h("p.grow", { role: "status" }, h("strong", `You were paged for ${plural(count, "alert")}.`)),
      button("Acknowledge all my pages", { onclick }),
    );
  }

  /** @param {Alert[]} alerts */
  #list(alerts) {
    if (alerts.length === 0) {
      return empty("ok", "No alert is firing", "This page updates by itself.", null, "success");
    }
    const words = this.#search.toLowerCase().split(/\s+/);
    const found = alerts.filter((alert) => {
      const text = `${alert.title} ${alert.service ?? ""}`.toLowerCase();
      return this.#concernsTeam(alert) && words.every((word) => text.includes(word));
    });
    if (found.length === 0) {
      const hint = this.#team.value ? "Other teams have alerts." : "It reads titles and services.";
      return empty("search", "No alert matches", hint);
    }
    const rows = byNeed(found, this.#settings.data).slice(0, this.#shown);
    const rest = found.length - rows.length;
    const onclick = () => (this.#shown += ROWS_PER_STEP);
    return [
      session.canWrite && found.length > 1 && this.#bulkActions(found),
      h(
        "ul.items",
        rows.map((alert) => this.#row(alert)),
      ),
      rest > 0 && h("div.card-body", button(`Show more (${rest.toLocaleString()})`, { onclick })),
    ];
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

  /** @param {Alert[]} alerts */
  #bulkActions(alerts) {
    const chosen = alerts.filter(({ id }) => this.#selected.has(id));
    /** @param {Alert[]} some */
    const select = (some) => (this.#selected = new Set(some.map(({ id }) => id)));
    /** @param {string} text */
    const run = async (text) => {
      select([]);
      select(await runOnEach(chosen, text));
      await this.#reload();
    };
    const close = async () => {
      const title = `Close ${plural(chosen.length, "alert")}?`;
      const text = "They page nobody until their monitors report them again.";
      if (await ask({ title, text, yes: "Close them" })) await run("resolve");
    };
    const all = `Select all ${alerts.length.toLocaleString()}`;
    return h(
      "div.card-head.alert-row",
      { role: "group", "aria-label": "Selected alerts" },
      checkbox(all, chosen.length === alerts.length, (on) => select(on ? alerts : [])),
      h("span.grow.muted", chosen.length > 0 && `${chosen.length.toLocaleString()} selected`),
      chosen.length > 0 && [
        answerButtons(["ack", "snooze"], run),
        button("Close", { onclick: close }),
      ],
    );
  }

  /** @param {Alert} alert */
  #row(alert) {
    const selector = {
      type: "checkbox",
      "aria-label": `Select ${alert.title}`,
      checked: this.#selected.has(alert.id),
      onclick: () => this.#selected.delete(alert.id) || this.#selected.add(alert.id),
    };
    const link = { href: `#${alertPath(alert.id)}`, "data-row": true };
    return h(
      "li.alert-row",
      { key: alert.id, tabindex: -1, "aria-label": alert.title },
      h(
        "div.grow.stack.tight",
        h(
          "div.row.entry-row",
          session.canWrite && h("label.check", h("input", selector)),
          h("h2", h("a.prose", link, alert.title)),
        ),
        factsView(alert, this.#settings.data),
        attentionView(alert),
      ),
      alertButtons(alert, this.#reload),
    );
  }
}
