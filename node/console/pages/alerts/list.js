// The firing alerts, with those that need someone first.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { firstClick } from "../../ui/answers.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { banner, button, empty, loaded, pageHead, searchBox } from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { alertButtons, alertPath, runCommand } from "./commands.js";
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
    this.#alerts = new Resource(signal, () => loadAll(filter, signal));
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
      failure && banner("warning", "alert", "This page may be out of date.", failure.message),
      this.#ownPages(data ?? []),
      h(
        "div.toolbar",
        searchBox("Search alerts", this.#search, (text) => (this.#search = text)),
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
    const found = alerts.filter(({ title, service }) => {
      const text = `${title} ${service ?? ""}`.toLowerCase();
      return words.every((word) => text.includes(word));
    });
    if (found.length === 0) {
      return empty("search", "No alert matches", "The search reads titles and services.");
    }
    const rows = byNeed(found, this.#settings.data).slice(0, this.#shown);
    const rest = found.length - rows.length;
    const onclick = () => (this.#shown += ROWS_PER_STEP);
    return [
      h(
        "ul.items",
        rows.map((alert) => this.#row(alert)),
      ),
      rest > 0 && h("div.card-body", button(`Show more (${rest.toLocaleString()})`, { onclick })),
    ];
  }

  /** @param {Alert} alert */
  #row(alert) {
    const link = { href: `#${alertPath(alert.id)}`, "data-row": true };
    return h(
      "li.alert-row",
      { key: alert.id, tabindex: -1, "aria-label": alert.title },
      h(
        "div.grow.stack.tight",
        h("h2", h("a.prose", link, alert.title)),
        factsView(alert, this.#settings.data),
        attentionView(alert),
      ),
      alertButtons(alert, this.#reload),
    );
  }
}
