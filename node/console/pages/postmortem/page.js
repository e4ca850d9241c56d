// An incident's postmortem: its sections, key times, chosen timeline entries and follow-ups.

import { apiUrl, request, write } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { hasGuardedText } from "../../ui/draft.js";
import { dateTime, duration, secondsBetween } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { toast } from "../../ui/toasts.js";
import {
  badge,
  banner,
  button,
  card,
  loaded,
  person,
  property,
  prose,
  segments,
} from "../../ui/widgets.js";
import { recordProperties } from "../incident/details.js";
import { factBadges } from "../incident/facts.js";
import { notFoundView, phaseLabel, severityBadge } from "../incident/labels.js";
import { IncidentStore } from "../incident/store.js";
import { TaskList } from "../incident/tasks.js";
import { SectionCard } from "./section.js";

/** @import { Incident, Postmortem, TimelineEntry } from "../../api/types.js" */

const ROUTE = "/postmortem";
const PROMPTS = Object.entries({
  summary: "What happened, in a few sentences?",
  impact: "Who was affected, how badly, and for how long?",
  cause: "What caused it, and what let it happen?",
  lessons: "What went well, what did not, and what will change?",
});
const STATES = [
  ["draft", "Draft"],
  ["in_review", "In review"],
  ["published", "Published"],
];

export class PostmortemPage {
  #store;
  #postmortem;
  #sections;
  #tasks;
  /** @type {boolean | null} Until the user says, it is whether no entry had been chosen. */
  #choosing = null;
  /** @type {Set<string>} A task that is finished on this page stays in the list. */
  #followUps = new Set();

  /**
   * @param {AbortSignal} signal
   * @param {string} id
   */
  constructor(signal, id) {
    const store = (this.#store = new IncidentStore(signal, id, null, ROUTE));
    const options = { query: { format: "sections" }, signal };
    /** @type {Resource<Postmortem>} */
    const postmortem = new Resource(signal, () => request("GET", store.path + ROUTE, options));
    this.#postmortem = postmortem;
    store.parts.push(postmortem);
    /** @param {object} body */
    const save = (body) => write("PATCH", store.path + ROUTE, body).then(() => postmortem.load());
    this.#sections = PROMPTS.map(([name, prompt]) => new SectionCard(store, name, prompt, save));
    this.#tasks = new TaskList(store, "Follow-ups");
  }

  get title() {
    return `Postmortem: ${this.#store.live.data?.title ?? "Incident"}`;
  }

  view() {
    const { live, path } = this.#store;
    const incident = live.data;
    return [
      h("a.back", { href: `#${path}` }, icon("left"), "Incident"),
      incident
        ? [this.#head(incident), loaded(this.#postmortem, (data) => this.#body(incident, data))]
        : [
            h("h1.visually-hidden", this.title),
            h("div.card", live.error?.status === 404 ? notFoundView() : loaded(live, () => null)),
          ],
    ];
  }

  /** @param {Incident} incident */
  #editable(incident) {
    return this.#store.editable && incident.state !== "undeclared";
  }

  /** @param {Incident} incident */
  #head(incident) {
    const store = this.#store;
    const shown = incident.postmortem?.state ?? "draft";
    const setState = (/** @type {string} */ state) => store.attempt("PATCH", ROUTE, { state });
    const file = apiUrl(store.path + ROUTE, { format: "md" });
    const onclick = () => {
      if (hasGuardedText()) toast("The file leaves out the text that you have not saved.");
    };
    return h(
      "div.page-head",
      h(
        "div.grow.stack.tight",
        h("h1.prose", this.title),
        h(
          "div.facts",
          severityBadge(incident.severity, store.settings.data),
          phaseLabel(incident.phase),
          factBadges(incident, store.settings.data),
        ),
      ),
      h(
        "div.row",
        this.#editable(incident)
          ? segments("State", STATES, shown, setState)
          : badge("neutral", STATES.find(([name]) => name === shown)?.[1]),
        h("a.button", { href: file, download: true, onclick }, icon("download"), "Download"),
      ),
    );
  }

  /**
   * @param {Incident} incident
   * @param {Postmortem} postmortem
   */
  #body(incident, { sections }) {
    const editable = this.#editable(incident);
    for (const task of incident.tasks) if (!task.finished) this.#followUps.add(task.id);
    const tasks = incident.tasks.filter(({ id, removed }) => this.#followUps.has(id) && !removed);
    const { lead, started_at, resolved_at } = incident;
    return h(
      "div.incident-columns.postmortem",
      h(
        "div.stack",
        incident.state === "undeclared" &&
          banner("info", "info", "", "Declare the incident to write its postmortem."),
        this.#sections.map((section) => section.view(sections[section.name], editable)),
        this.#tasks.view({ tasks }),
      ),
      h(
        "div.stack",
        card(
          "Key times",
          null,
          h(
            "dl.properties",
            recordProperties(this.#store, incident),
            resolved_at && property("Duration", duration(secondsBetween(started_at, resolved_at))),
            lead && property("Lead", person(lead)),
          ),
        ),
        this.#keyEvents(editable),
      ),
    );
  }

  /** @param {boolean} editable */
  #keyEvents(editable) {
    const entries = this.#store.timeline.data?.timeline;
    if (entries && editable) this.#choosing ??= !entries.some(({ key_event }) => key_event);
    /** @param {{timeline: TimelineEntry[]}} data */
    const list = ({ timeline }) => {
      const shown = timeline.filter(({ key_event }) => key_event || this.#choosing);
      if (shown.length === 0) return h("p.card-body.muted", "No timeline entry is chosen.");
      return [
        this.#choosing &&
          h("p.key-events-hint.muted.small", "This is the timeline. Tick what mattered."),
        h(
          "ol.items.key-events",
          shown.map((entry) => this.#entry(entry)),
        ),
      ];
    };
    const toggle = button(this.#choosing ? "Finish choosing" : "Choose entries", {
      class: "compact",
      onclick: () => (this.#choosing = !this.#choosing),
    });
    return card("Key events", editable && toggle, loaded(this.#store.timeline, list));
  }

  /** @param {TimelineEntry} entry */
  #entry({ id, key_event, at, text }) {
    const change = { [key_event ? "remove_key_events" : "add_key_events"]: [id] };
    const onclick = async () => {
      await this.#store.attempt("PATCH", ROUTE, change);
      await this.#store.timeline.load();
    };
    const box = { type: "button", role: "checkbox", "aria-checked": key_event, "aria-label": text };
    return h(
      "li",
      { key: id },
      this.#choosing && h("button.tick", { ...box, onclick }, icon("check")),
      h("div.grow", h("time.muted.small", { datetime: at }, dateTime(at)), h("p", prose(text))),
    );
  }
}
