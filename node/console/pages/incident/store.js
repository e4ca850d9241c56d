// One incident's live data, its past states, and the changes that the user makes to it.

import { ApiError, asApiError, incidentPath, request, write } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { replaceAddress } from "../../router.js";
import { ask } from "../../ui/dialog.js";
import { draftOf } from "../../ui/draft.js";
import { toast } from "../../ui/toasts.js";
import { choicesOf } from "../alerts/commands.js";
import { loadSettings } from "./labels.js";

/** @import { CommandButton } from "../../api/client.js" */
/** @import { Incident, TimelineEntry } from "../../api/types.js" */
/** @typedef {Record<string, unknown>} Body */

/** @param {Body} [body] */
function resolves({ phase, mark, duplicate_of, resolved_at } = {}) {
  return phase === "resolved" || mark === "false_alarm" || Boolean(duplicate_of || resolved_at);
}

export class IncidentStore {
  #id;
  #openedId;
  /** @type {Set<string>} The changes that attempt() is sending. */
  #sending = new Set();
  /** @type {Resource<any>[]} Further data of the page, which is loaded after each change. */
  parts = [];

  /**
   * @param {AbortSignal} signal
   * @param {string} id
   * @param {string | null} at
   * @param {string} [subpage] What follows the incident's path in the page's address.
   */
  constructor(signal, id, at, subpage = "") {
    this.#id = this.#openedId = id;
    /** The time that the page shows, or null for the present. */
    this.at = at && !Number.isNaN(Date.parse(at)) ? at : null;
    this.settings = loadSettings(signal);
    /** @type {Resource<{timeline: TimelineEntry[]}>} */
    this.timeline = new Resource(signal, () => request("GET", `${this.path}/timeline`, { signal }));
    /** @type {Resource<Incident>} */
    this.past = new Resource(signal, () =>
      request("GET", this.path, { query: { at: this.at }, signal }),
    );
    /** @type {Resource<Incident>} */
    this.live = new Resource(signal, () => request("GET", this.path, { signal }));
    this.live.follow(async (incident) => {
      if (signal.aborted) return null;
      this.#id = incident.id; // It differs after a merge.
      replaceAddress(this.path + subpage, { at: this.at });
      // Loaded second, so that they are at least as new as the version that is watched.
      const parts = [this.timeline, ...this.parts, ...(this.at ? [this.past] : [])];
      await Promise.all(parts.map((part) => part.load()));
      if (parts.some(({ error }) => error?.transient)) return null;
      return { incident: incident.id, version: incident.version };
    });
  }

  get path() {
    return incidentPath(this.#id);
  }

  get participants() {
    return this.live.data?.participants ?? [];
  }

  get editable() {
    return session.canWrite && !this.at;
  }

  /** @param {string} name */
  draftName(name) {
    return `${this.#openedId} ${name}`;
  }

  /** @param {string} name */
  draft(name) {
    return draftOf(this.draftName(name));
  }

  /** @param {string | null} at Null returns to the present. */
  async travel(at) {
    if (!this.at) this.past.data = this.live.data; // Avoids a blank page while the past loads.
    this.at = at;
    replaceAddress(this.path, { at });
    if (at) await this.past.load();
  }

  /**
   * Sends a change, and throws an ApiError if it fails. If the change names the versions that the
   * user saw and somebody else was faster, the user decides which value stays.
   * @param {string} method
   * @param {string} route Below the incident's path.
   * @param {Body} [body]
   * @returns {Promise<void>}
   */
  async send(method, route, body) {
    const confirmed = await this.#confirm(body);
    if (confirmed === null) throw new ApiError(400, "The incident stays open.");
    return this.#write(method, route, confirmed);
  }

  /**
   * Asks first if the change would resolve an incident whose alerts still fire. Returns the body to
   * send, or null if the user declines.
   * @param {Body} [body]
   */
  async #confirm(body) {
    const { state, storm, firing_alerts: count = 0 } = this.live.data ?? {};
    if (state !== "open" || count === 0 || !resolves(body)) return body;
    const agrees = await ask({
      title: count === 1 ? "1 alert is still firing" : `${count} alerts are still firing`,
      text: storm
        ? "Resolving a storm closes only the alerts that are answered or have paged you."
        : "Resolving the incident stops the paging, until the monitor reports an alert again.",
      yes: "Resolve anyway",
    });
    return agrees ? { ...body, confirm: true } : null;
  }

  /** @param {CommandButton[]} [buttons] */
  #choices(buttons) {
    return choicesOf(
      buttons,
      (text) => this.command(text),
      () => this.live.load(),
    );
  }

  /**
   * @param {string} method
   * @param {string} route
   * @param {Body} [body]
   * @returns {Promise<void>}
   */
  async #write(method, route, body) {
    try {
      /** @type {{remarks?: string[], reply?: string, buttons?: CommandButton[]}} */
      const { remarks = [], reply, buttons } = await write(method, this.path + route, body);
      const text = reply ?? remarks.join("\n");
      if (text) toast(text, { topic: "reply", isMarkup: true, choices: this.#choices(buttons) });
    } catch (caught) {
      const { status, message } = asApiError(caught);
      if (status !== 409 || !body?.versions) throw caught;
      const title = "Someone else changed this first";
      if (await ask({ title, text: message, yes: "Use mine", no: "Keep theirs" })) {
        return this.#write(method, route, { ...body, versions: undefined });
      }
    }
    await this.live.load();
  }

  /**
   * @param {string} text What would follow /ir in Slack.
   * @returns {Promise<boolean>}
   */
  command(text) {
    return this.attempt("POST", "/commands", { text });
  }

  /**
   * Like send(), for a control without a form: it ignores a double click, and reports a failure in
   * a toast. Returns whether the request succeeded.
   * @param {string} method
   * @param {string} route
   * @param {Body} [body]
   * @returns {Promise<boolean>}
   */
  async attempt(method, route, body) {
    const change = JSON.stringify([method, route, body]);
    if (this.#sending.has(change)) return false;
    this.#sending.add(change);
    try {
      const confirmed = await this.#confirm(body);
      if (confirmed === null) return false;
      await this.#write(method, route, confirmed);
      return true;
    } catch (caught) {
      const { message, transient, buttons } = asApiError(caught);
      const retry = { label: "Try again", run: () => this.attempt(method, route, body) };
      const action = transient ? retry : undefined;
      toast(message, { failed: true, action, choices: this.#choices(buttons) });
      return false;
    } finally {
      this.#sending.delete(change);
    }
  }
}
