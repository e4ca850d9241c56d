// Announces new incidents and pages in the tab's title and with browser notifications.

import { asApiError, incidentPath, request } from "./api/client.js";
import { session } from "./api/session.js";
import { sleep } from "./api/timing.js";
import { redraw } from "./ui/dom.js";
import { nameList } from "./ui/format.js";

/** @import { IncidentList, OwnAlerts, Summary } from "./api/types.js" */
/** @typedef {{path: string, title: string}} Subject */
/** @typedef {Subject & {key: string, text: string}} News */

const POLL_MS = 4000;
const INCIDENTS_READ = 100;
const ALERTS_READ = 10;
const SEEN_MAX = 5000;
const NOTIFICATIONS_AT_ONCE = 3;
const PAGED = "You are being paged";
/** @type {OwnAlerts} */
const NO_ALERTS = { alerts: [], total: 0 };

const sessionChange = () =>
  new Promise((resolve) => session.addEventListener("change", resolve, { once: true }));

/** @param {Summary} incident */
const pagesUser = ({ paging = [] }) => paging.some(({ id }) => id === session.current?.user.id);

/**
 * @param {OwnAlerts["alerts"][number]} alert
 * @returns {Subject}
 */
const subjectOf = ({ id, title, page_title }) => ({
  path: `/alerts/${id}`,
  title: page_title ?? title,
});

/** @param {OwnAlerts["alerts"][number]} alert */
const pageOf = ({ id, page }) => page ?? id;

/**
 * Returns one alert of each page: the one that is open, or else the first.
 * @param {OwnAlerts["alerts"]} alerts
 */
function onePerPage(alerts) {
  /** @type {Map<string, OwnAlerts["alerts"][number]>} */
  const chosen = new Map();
  for (const alert of alerts) {
    if (!chosen.has(pageOf(alert)) || isShown(subjectOf(alert))) chosen.set(pageOf(alert), alert);
  }
  return [...chosen.values()];
}

/** @param {Subject} subject */
export const isShown = ({ path }) => location.hash.split("?")[0] === `#${path}`;

/**
 * Returns what there is to announce about an incident, the most urgent first.
 * @param {Summary} incident
 */
function newsOf(incident) {
  const { id, severity, paging = [], paging_since: since } = incident;
  const news = [{ key: id, text: severity ? `New ${severity.label} incident` : "New incident" }];
  const names = nameList(paging.map(({ name }) => name));
  if (since) news.unshift({ key: `${id} ${since}`, text: `Paging ${names}` });
  if (pagesUser(incident)) news.unshift({ key: `${id} ${since} me`, text: PAGED });
  return news.map((one) => ({ ...one, path: incidentPath(id), title: incident.title }));
}

/** @param {News} news */
function notify({ text, title, path }) {
  if (window.Notification?.permission !== "granted") return;
  try {
    // The tag makes several tabs show one notification.
    const notification = new Notification(text, {
      body: title,
      tag: `${path} ${text}`,
      requireInteraction: text === PAGED,
    });
    notification.onclick = () => {
      window.focus();
      location.hash = path;
      notification.close();
    };
  } catch {
    // Browsers on phones allow notifications only from a service worker.
  }
}

class Announcer {
  /** @type {Summary[]} The incidents whose pages wait for the user. */
  paging = [];
  /** The first of the alerts that wait for the user, including quiet ones. */
  alerts = NO_ALERTS;
  #started = 0;
  #applied = 0;
  /** @type {Set<string> | null} Null until the first list, which is not news. */
  #seen = null;
  #latest = "";
  #unread = 0;

  /** @returns {Subject[]} What rings the user. */
  get pages() {
    const incidents = this.paging.map(({ id, title }) => ({ path: incidentPath(id), title }));
    const alerts = onePerPage(this.alerts.alerts).filter(
      ({ urgent, incident }) => urgent && !this.paging.some(({ id }) => id === incident),
    );
    return [...incidents, ...alerts.map(subjectOf)];
  }

  /** The tab's title while a page waits, or until the user has looked. Otherwise "". */
  get headline() {
    const [page] = this.pages;
    const paged = page ? `${PAGED}: ${page.title}` : "";
    return this.#unread > 0 ? `(${this.#unread}) ${paged || this.#latest}` : paged;
  }

  get canAskPermission() {
    return window.isSecureContext && window.Notification?.permission === "default";
  }

  reset() {
    this.paging = [];
    this.alerts = NO_ALERTS;
    this.#seen = null;
    this.#unread = 0;
  }

  /**
   * Polls, also in a hidden tab. A long poll would hold one of the browser's six connections for
   * each tab.
   */
  async watch() {
    for (const name of ["focus", "pointerdown", "keydown"]) {
      window.addEventListener(name, () => {
        if (this.#unread > 0) redraw();
        this.#unread = 0;
      });
    }
    for (;;) {
      await this.check();
      await (session.current ? sleep(POLL_MS) : sessionChange());
    }
  }

  /** If a request fails, what it said last stays. */
  async check() {
    const user = session.current?.user.id;
    if (!user) return this.reset();
    const number = ++this.#started;
    /** @type {(path: string, query: import("./api/client.js").Query) => Promise<any>} */
    const read = (path, query) =>
      request("GET", path, { query }).catch((error) => asApiError(error) && null);
    /** @type {[IncidentList | null, OwnAlerts | null]} */
    const [list, alerts] = await Promise.all([
      read("/incidents", { state: "open", limit: INCIDENTS_READ }),
      session.isPerson ? read("/alerts", { mine: "pages", limit: ALERTS_READ }) : NO_ALERTS,
    ]);
    if (user !== session.current?.user.id || number < this.#applied) return;
    this.#applied = number;
    const before = this.alerts.alerts.filter(({ urgent }) => urgent).map(pageOf);
    this.alerts = alerts ?? this.alerts;
    this.paging = list?.incidents.filter(pagesUser) ?? this.paging;
    const rung = onePerPage(this.alerts.alerts)
      .filter((one) => this.#seen && one.urgent && !one.incident && !before.includes(pageOf(one)))
      .map((alert) => ({ key: alert.id, text: PAGED, ...subjectOf(alert) }));
    this.#announce([...rung, ...(list ? this.#newsIn(list) : [])]);
    redraw();
  }

  /** @param {IncidentList} list */
  #newsIn({ incidents, partial }) {
    if (partial && !this.#seen) return [];
    const seen = this.#seen ?? new Set(incidents.flatMap(newsOf).map(({ key }) => key));
    const fresh = incidents.map(newsOf).filter(([first]) => !seen.has(first.key));
    this.#seen = new Set([...seen, ...fresh.flat().map(({ key }) => key)].slice(-SEEN_MAX));
    return fresh.map(([first]) => first);
  }

  /** @param {News[]} news */
  #announce(news) {
    const missed = news.filter((one) => !document.hasFocus() || !isShown(one));
    missed.sort((a, b) => Number(b.text === PAGED) - Number(a.text === PAGED));
    missed.slice(0, NOTIFICATIONS_AT_ONCE).forEach(notify);
    // The page may have ended by the time that this is the title.
    if (missed.length > 0)
      this.#latest = `${missed[0].text.replace(PAGED, "You were paged")}: ${missed[0].title}`;
    this.#unread += missed.length;
  }
}

export const announcer = new Announcer();
