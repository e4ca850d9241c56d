// An alert's history, with a form for notes.
import { write } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { dateTime } from "../../ui/format.js";
import { banner, button, card, formError, loaded, verbatim } from "../../ui/widgets.js";
import { alertPath } from "./commands.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Tone } from "../../ui/widgets.js" */

/**
 * @typedef {{type: string, time: string, text: string, subject?: string, value?: string}} Entry
 * @typedef {{events: Entry[], why: {time: string, text: string} | null}} History
 */

const POLL_MS = 3000;
const EVENTS_SHOWN = 40;
const NOTE_CHARS_MAX = 495;
const FAILURES_SHOWN = 3;
/** @type {Record<string, Tone>} */
const TONES = {
  "history.fired": "danger",
  "history.failed": "danger",
  "history.unattended": "danger",
  "history.step": "info",
  "history.silenced": "warning",
  "history.acknowledged": "success",
  "history.ended": "success",
};

/**
 * Returns the failures of the latest firing that no later message has made up for.
 * @param {Entry[]} events
 */
function openFailures(events) {
  /** @type {Map<string, Entry>} */
  const failures = new Map();
  for (const event of events) {
    const route = `${event.subject} ${event.value}`;
    if (event.type === "history.failed") failures.set(route, event);
    if (event.type === "history.sent") failures.delete(route);
    if (/fired|acknowledged|ended/.test(event.type)) failures.clear();
  }
  return [...failures.values()];
}

export class AlertHistory {
  #path;
  /** @type {Resource<History>} */
  #history;
  #showsAll = false;

  /**
   * @param {AbortSignal} signal
   * @param {string} id
   */
  constructor(signal, id) {
    this.#path = alertPath(id);
    this.#history = resourceAt(signal, `${this.#path}/history`);
    this.#history.poll(POLL_MS);
  }

  load() {
    return this.#history.load();
  }

  /** Says why the user was paged, and which messages have not arrived. */
  banners() {
    const { why, events = [] } = this.#history.data ?? {};
    const failures = openFailures(events).slice(-FAILURES_SHOWN);
    return [
      why && banner("info", "bell", `Why you were paged at ${dateTime(why.time)}:`, why.text),
      failures.length > 0 &&
        banner("danger", "alert", "", failures.map(({ text }) => text).join(" ")),
    ];
  }

  view() {
    return card(
      "History",
      null,
      loaded(this.#history, ({ events }) => this.#list(events)),
      session.canWrite && this.#noteForm(),
    );
  }

  /** @param {Entry[]} events */
  #list(events) {
    // At first, it has the latest firing, and the notes that people have left for it.
    const start = Math.max(
      events.findLastIndex(({ type }) => type === "history.fired"),
      events.length - EVENTS_SHOWN,
    );
    const shown = events.filter(
      ({ type }, index) => this.#showsAll || index >= start || type === "history.noted",
    );
    const earlier = events.length - shown.length;
    const onclick = () => (this.#showsAll = true);
    const rows = shown.map(({ type, time, text }) =>
      h(
        "li",
        { class: TONES[type] ?? "neutral", "data-start": type === "history.fired" },
        h("time.muted.small", { datetime: time }, dateTime(time)),
        verbatim(text),
      ),
    );
    return h(
      "div.card-body.stack",
      earlier > 0 && h("div", button(`Show earlier (${earlier.toLocaleString()})`, { onclick })),
      h("ol.alert-history", rows),
    );
  }

  #noteForm() {
    const draft = draftOf(`note ${this.#path}`);
    /** @param {string} text */
    const send = (text) =>
      write("POST", `${this.#path}/commands`, { text: `note ${text}` }).then(() => this.load());
    const input = {
      "aria-label": "Note",
      placeholder: "What you found or did",
      maxlength: NOTE_CHARS_MAX,
    };
    return h(
      "form.card-foot.stack.tight",
      { onsubmit: draft.submit(send) },
      h(
        "div.row",
        h("input.input.grow", { ...draft.input, ...input }),
        button("Add note", { type: "submit" }),
      ),
      formError(draft.error),
    );
  }
}
