// The form for a new maintenance window.

import { ApiError, request, write } from "../../api/client.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { Draft, draftOf } from "../../ui/draft.js";
import { localInputText, plural } from "../../ui/format.js";
import { parseLabels } from "../../ui/label_lines.js";
import { checkbox, field, select } from "../../ui/widgets.js";

/** @import { Directory } from "../../api/types.js" */

const COUNT_DELAY_MS = 300;
const EXACT = { autocapitalize: "off", spellcheck: "false" };

/** The alerts that the window holds. */
class Scope {
  labels = draftOf("maintenance labels");
  #all = false;
  #service;
  #counted = "";
  #timer = 0;
  /** @type {Resource<Directory>} */
  #directory;
  /** @type {Resource<{firing: number}>} */
  #count;

  /**
   * @param {AbortSignal} signal
   * @param {string} service
   */
  constructor(signal, service) {
    this.#service = service;
    this.#directory = resourceAt(signal, "/directory");
    void this.#directory.load();
    this.#count = new Resource(signal, async () =>
      request("POST", "/maintenance/preview", { body: { ...this.value, duration: "1h" }, signal }),
    );
  }

  /** Throws an ApiError. An empty match holds every page, which the user must choose explicitly. */
  get value() {
    if (this.#all) return { match: {} };
    const labels = parseLabels(this.labels.text, "labels");
    if (!this.#service && labels.length === 0) {
      throw new ApiError(400, "enter a label, such as env=staging, or choose a service");
    }
    return {
      match: Object.fromEntries(labels),
      ...(this.#service && { services: [this.#service] }),
    };
  }

  #countView() {
    const state = JSON.stringify([this.#all, this.#service, this.labels.text]);
    if (state !== this.#counted) {
      this.#counted = state;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#count.load(), COUNT_DELAY_MS);
    }
    const { data, error } = this.#count;
    const text = data && !error && `It matches ${plural(data.firing, "firing alert")} now.`;
    return h("p.muted.small", { role: "status" }, text);
  }

  view() {
    const services = this.#directory.data?.services ?? [];
    const options = [["", "Any"], ...services.map(({ name, title = name }) => [name, title])];
    const placeholder = "One on each line, such as env=staging or host=db-*";
    const lines = { ...this.labels.input, ...EXACT, rows: 3, placeholder };
    const choose = (/** @type {string} */ name) => (this.#service = name);
    return [
      !this.#all && [
        field("Service", select(options, this.#service, choose)),
        field("Labels to match", h("textarea.input.mono", lines)),
      ],
      checkbox("Hold the pages of all alerts", this.#all, (checked) => (this.#all = checked)),
      this.#countView(),
    ];
  }
}

/**
 * @param {() => Promise<unknown>} reload
 * @param {{title: string, start: Date, end: Date}} [announced] Work that is on the status page.
 * @param {string} [service] The one that is chosen at first.
 */
export function openWindowForm(reload, announced, service = "") {
  const closed = new AbortController();
  const scope = new Scope(closed.signal, service);
  const [length, comment] = ["length", "comment"].map((part) =>
    announced ? new Draft() : draftOf(`maintenance ${part}`),
  );
  length.text ||= "1h";
  let start = "";
  if (announced) {
    const from = Math.max(Number(announced.start), Date.now());
    start = from > Date.now() ? localInputText(announced.start) : "";
    length.text = `${Math.ceil((Number(announced.end) - from) / 60_000)}m`;
    comment.text = announced.title;
  }
  /** @param {{target: HTMLInputElement}} event */
  const oninput = (event) => (start = event.target.value);
  const fields = () => [
    announced && h("p", "Announcing work does not stop its alerts from paging. Hold them too?"),
    h("p.muted", "Alerts still open incidents. Those that are firing at the end page then."),
    scope.view(),
    field(
      "Duration, such as 30m or 2h",
      h("input.input", { ...length.input, ...EXACT, required: true }),
    ),
    field("Start, if not now", h("input.input", { type: "datetime-local", value: start, oninput })),
    field("Comment", h("input.input", { ...comment.input, placeholder: "Optional" })),
  ];
  /** @param {string} duration */
  const send = async (duration) => {
    await write("POST", "/maintenance", {
      ...scope.value,
      duration,
      start: start ? new Date(start).toISOString() : undefined,
      comment: comment.text.trim(),
    });
    scope.labels.text = comment.text = "";
    await reload();
  };
  const form = { title: "Maintenance window", action: "Hold pages", draft: length, fields, send };
  openForm(form).addEventListener("close", () => closed.abort());
}
