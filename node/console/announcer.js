// Announces new incidents and pages in the tab's title and with browser notifications.

import { asApiError, incidentPath, request } from "./api/client.js";
import { session } from "./api/session.js";
import { sleep } from "./api/timing.js";
import { redraw } from "./ui/dom.js";

/** @import { IncidentList, Summary } from "./api/types.js" */

const POLL_MS = 4000;
const INCIDENTS_READ = 100;
const SEEN_MAX = 5000;
const NOTIFICATIONS_AT_ONCE = 3;

const sessionChange = () =>
  new Promise((resolve) => session.addEventListener("change", resolve, { once: true }));

/** @param {Summary} incident */
const pagesUser = ({ paging = [] }) => paging.some(({ id }) => id === session.current?.user.id);

/** @param {Summary} incident */
export const isShown = ({ id }) => location.hash.split("?")[0] === `#${incidentPath(id)}`;

/**
 * Returns what there is to announce about an incident, the most urgent first.
 * @param {Summary} incident
 */
function newsOf(incident) {
  const { id, severity, paging = [], paging_since: since } = incident;
  const news = [{ key: id, text: severity ? `New ${severity.label} incident` : "New incident" }];
  const names = paging.map(({ name }) => name).join(", ");
  if (since) news.unshift({ key: `${id} ${since}`, text: `Paging ${names}` });
  if (pagesUser(incident)) news.unshift({ key: `${id} ${since} me`, text: "You are being paged" });
  return news;
}

/**
 * @param {string} text
 * @param {Summary} incident
 */
function notify(text, incident) {
  if (window.Notification?.permission !== "granted") return;
  try {
    // The tag makes several tabs show one notification.
    const notification = new Notification(text, {
      body: incident.title,
      tag: `${incident.id} ${text}`,
      requireInteraction: pagesUser(incident),
    });
    notification.onclick = () => {
      window.focus();
      location.hash = incidentPath(incident.id);
      notification.close();
    };
  } catch {
    // Browsers on phones allow notifications only from a service worker.
  }
}

class Announcer {
  /** @type {Summary[]} The incidents whose pages wait for the user. */
  paging = [];
  /** @type {Set<string> | null} Null until the first list, which is not news. */
  #seen = null;
  #latest = "";
  #unread = 0;

  /** The tab's title until the user has looked, or "". */
  get headline() {
    if (this.#unread > 0) return `(${this.#unread}) ${this.#latest}`;
    return this.paging.length > 0 ? `You are being paged: ${this.paging[0].title}` : "";
  }

  get canAskPermission() {
    return window.isSecureContext && window.Notification?.permission === "default";
  }

  reset() {
    this.paging = [];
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
      await this.#check().catch(asApiError);
      await (session.current ? sleep(POLL_MS) : sessionChange());
    }
  }

  async #check() {
    const user = session.current?.user.id;
    if (!user) return this.reset();
    /** @type {IncidentList} */
    const { incidents, partial } = await request("GET", "/incidents", {
      query: { state: "open", limit: INCIDENTS_READ },
    });
    if (user !== session.current?.user.id || (partial && !this.#seen)) return;
    const seen = this.#seen ?? new Set(incidents.flatMap(newsOf).map(({ key }) => key));
    const fresh = incidents.filter((incident) => !seen.has(newsOf(incident)[0].key));
    const missed = fresh.filter((incident) => !document.hasFocus() || !isShown(incident));
    missed.sort((a, b) => Number(pagesUser(b)) - Number(pagesUser(a)));
    for (const each of missed.slice(0, NOTIFICATIONS_AT_ONCE)) notify(newsOf(each)[0].text, each);
    if (missed.length > 0) this.#latest = `${newsOf(missed[0])[0].text}: ${missed[0].title}`;
    this.#unread += missed.length;
    const keys = fresh.flatMap(newsOf).map(({ key }) => key);
    this.#seen = new Set([...seen, ...keys].slice(-SEEN_MAX));
    this.paging = incidents.filter(pagesUser);
    redraw();
  }
}

export const announcer = new Announcer();
