// The form that publishes an update. It shows the peer's preview before anything is public.

import { request, write } from "../../api/client.js";
import { openDialog } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { localInputText, titleOf } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, field, formError, select } from "../../ui/widgets.js";
import { holdAction } from "./hold.js";
import { INCIDENT_STATUSES, MAINTENANCE_STATUSES, STATES, publicIncidentView } from "./view.js";

/** @import { PublicIncident, StatusPage } from "../../api/types.js" */
/**
 * @typedef {object} Subject
 * @property {StatusPage} page
 * @property {() => Promise<unknown>} reload
 * @property {PublicIncident} [current] Absent for a first update.
 * @property {string} [source] The internal incident that a first update reports.
 * @property {string} [status] To start from.
 */

/** @param {string[]} names */
const optionsOf = (names) => names.map((name) => [name, titleOf(name)]);

/** @param {string | null | undefined} time */
const inputTime = (time) => (time ? localInputText(new Date(time)) : "");

class PublishForm {
  #subject;
  #title;
  #body;
  #status;
  /** @type {Record<string, string>} */
  #components;
  #times;
  /** @type {PublicIncident | null} */
  #preview = null;

  /** @param {Subject} subject */
  constructor(subject) {
    const { current, source, status } = subject;
    this.#subject = subject;
    const name = `publish ${current?.id ?? source ?? status}`;
    this.#title = draftOf(`${name} title`);
    this.#title.text = current?.title ?? this.#title.text;
    this.#body = draftOf(`${name} body`);
    this.#body.error = "";
    this.#status = status ?? current?.status ?? "investigating";
    // A maintenance that has begun by itself must also end by itself.
    if (current?.updates[0].status === "scheduled") this.#status = "scheduled";
    this.#components = { ...current?.components };
    this.#times = {
      scheduled_for: inputTime(current?.scheduled_for),
      scheduled_until: inputTime(current?.scheduled_until),
    };
  }

  get #isMaintenance() {
    return MAINTENANCE_STATUSES.includes(this.#status);
  }

  get heading() {
    if (this.#subject.current) return "Publish an update";
    return this.#isMaintenance ? "Announce maintenance" : "Publish an incident";
  }

  /** @param {string} body */
  #request(body) {
    const { current, source, page } = this.#subject;
    const chosen = page.components.filter(({ id }) => this.#components[id]);
    const times = this.#isMaintenance ? Object.entries(this.#times) : [];
    return {
      path: current ? `/status/incidents/${current.id}/updates` : "/status/incidents",
      fields: {
        title: this.#title.text,
        status: this.#status,
        body,
        components: Object.fromEntries(chosen.map(({ id }) => [id, this.#components[id]])),
        source: current ? undefined : source,
        ...Object.fromEntries(times.map(([key, time]) => [key, new Date(time).toISOString()])),
      },
    };
  }

  /** @param {() => void} close */
  view(close) {
    const preview = this.#preview;
    return preview ? this.#previewView(preview, close) : this.#editView(close);
  }

  /**
   * @param {string} label
   * @param {"scheduled_for" | "scheduled_until"} key
   */
  #timeField(label, key) {
    /** @param {{target: HTMLInputElement}} event */
    const oninput = (event) => (this.#times[key] = event.target.value);
    const props = { type: "datetime-local", required: true, value: this.#times[key], oninput };
    return field(`${label}, in your time zone`, h("input.input", props));
  }

  #componentFields() {
    if (["resolved", "postmortem", "completed"].includes(this.#status)) return null;
    const { page, current } = this.#subject;
    const states = optionsOf(this.#isMaintenance ? ["under_maintenance", ...STATES] : STATES);
    const fields = page.components.map(({ id, name }) =>
      field(
        name,
        select(
          current?.components[id] ? states : [["", "Not affected"], ...states],
          this.#components[id] ?? "",
          (state) => (this.#components[id] = state),
          { "aria-label": name },
        ),
      ),
    );
    return fields.length > 0 && [h("h3", "What is affected?"), h("div.field-pair", fields)];
  }

  /** Warns before an open incident is published beside components that all look well. */
  #unaffectedWarning() {
    const isWell = Object.values(this.#components).every(
      (state) => !state || state === "operational",
    );
    const isOpen = ["investigating", "identified"].includes(this.#status);
    if (!isWell || !isOpen || this.#subject.page.components.length === 0) return null;
    const choose = button("Choose what is affected", {
      class: "compact",
      onclick: () => (this.#preview = null),
    });
    const text = "This incident leaves every component as it is. Is nothing affected?";
    return banner("warning", "alert", "No component is marked.", text, h("div", choose));
  }

  /**
   * @param {string} text
   * @returns {Promise<PublicIncident>}
   */
  async #loadPreview(text) {
    const { path, fields } = this.#request(text);
    const { incident } = await request("POST", path, { body: { ...fields, preview: true } });
    this.#preview = incident;
    return incident;
  }

  /** @param {() => void} close */
  #editView(close) {
    const showPreview = this.#body.submit((text) => this.#loadPreview(text), { keepsText: true });
    const statuses = optionsOf(this.#isMaintenance ? MAINTENANCE_STATUSES : INCIDENT_STATUSES);
    const title = { ...this.#title.input, required: true, maxlength: 150 };
    return h(
      "form.stack",
      { key: "edit", onsubmit: showPreview },
      h("h2", this.heading),
      field("Public title", h("input.input", title)),
      field(
        "Status",
        select(statuses, this.#status, (name) => (this.#status = name), { "aria-label": "Status" }),
      ),
      this.#isMaintenance && [
        this.#timeField("Start", "scheduled_for"),
        this.#timeField("End", "scheduled_until"),
      ],
      field("Message for customers", h("textarea.input", { ...this.#body.input, rows: 4 })),
      this.#componentFields(),
      formError(this.#body.error),
      h(
        "div.row.end",
        button("Cancel", { onclick: close }),
        button("Preview", { type: "submit", class: "primary", "aria-disabled": this.#body.busy }),
      ),
    );
  }

  /**
   * @param {PublicIncident} preview
   * @param {() => void} close
   */
  #previewView(preview, close) {
    const { page, reload, current } = this.#subject;
    /** @param {PublicIncident} incident */
    const earlier = ({ updates }) =>
      updates
        .slice(1)
        .map(({ id }) => id)
        .join();
    const publish = this.#body.submit(
      async (text) => {
        if (earlier(await this.#loadPreview(text)) !== earlier(preview)) {
          this.#body.error = "The page has changed since your preview. Please read it again.";
          return;
        }
        const { path, fields } = this.#request(text);
        await write("POST", path, fields);
        this.#title.text = this.#body.text = "";
        close();
        toast("Published on the status page.");
        if (!current) holdAction(preview)?.();
        await reload();
      },
      { keepsText: true },
    );
    const back = () => (this.#preview = null);
    return h(
      "form.stack",
      { key: "preview", onsubmit: publish },
      h("h2", "Preview"),
      banner("info", "globe", "This is not public yet.", `Anyone can read ${page.url}.`),
      this.#unaffectedWarning(),
      h("div.card.card-body", publicIncidentView(page, preview)),
      formError(this.#body.error),
      h(
        "div.row.end",
        button("Publish", { type: "submit", class: "primary", "aria-disabled": this.#body.busy }),
        // It takes the place of Preview, so that a double click publishes nothing.
        button("Go back", { onclick: back }),
      ),
    );
  }
}

/** @param {Subject} subject */
export function openPublishForm(subject) {
  const form = new PublishForm(subject);
  openDialog(form.heading, (close) => form.view(close));
}
