// Maintenance windows, which hold the pages of matching alerts.

import { ApiError, asApiError, write } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { ask, openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { capitalized, dateTime } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { parseLabels } from "../../ui/label_lines.js";
import { toast } from "../../ui/toasts.js";
import { badge, button, card, checkbox, field, loaded } from "../../ui/widgets.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { MaintenanceWindow, MaintenanceWindows } from "../../api/types.js" */

const POLL_MS = 5000;

/** @param {() => Promise<unknown>} reload */
function openWindowForm(reload) {
  const [labels, length, comment] = ["labels", "length", "comment"].map((part) =>
    draftOf(`maintenance ${part}`),
  );
  length.text ||= "1h";
  let all = false;
  let start = "";
  /** @param {{target: HTMLInputElement}} event */
  const oninput = (event) => (start = event.target.value);
  const exact = { required: true, autocapitalize: "off", spellcheck: "false" };
  const placeholder = "One on each line, such as service=shop or host=db-*";
  const lines = { ...exact, rows: 3, placeholder };
  const fields = () => [
    h("p.muted", "Alerts still open incidents. Those that are firing at the end page then."),
    !all && field("Labels to match", h("textarea.input.mono", { ...labels.input, ...lines })),
    checkbox("Hold the pages of all alerts", all, (checked) => (all = checked)),
    field("Duration, such as 30m or 2h", h("input.input", { ...length.input, ...exact })),
    field("Start, if not now", h("input.input", { type: "datetime-local", value: start, oninput })),
    field("Comment", h("input.input", { ...comment.input, placeholder: "Optional" })),
  ];
  /** @param {string} duration */
  const send = async (duration) => {
    const match = all ? [] : parseLabels(labels.text, "labels");
    // An empty match holds every page, which the user must choose explicitly.
    if (!all && match.length === 0) throw new ApiError(400, "enter a label, such as env=staging");
    await write("POST", "/maintenance", {
      match: Object.fromEntries(match),
      duration,
      start: start ? new Date(start).toISOString() : undefined,
      comment: comment.text.trim(),
    });
    labels.text = comment.text = "";
    await reload();
  };
  openForm({ title: "Maintenance window", action: "Hold pages", draft: length, fields, send });
}

export class Maintenance {
  /** @type {Resource<MaintenanceWindows>} */
  #list;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#list = resourceAt(signal, "/maintenance");
    this.#list.poll(POLL_MS);
  }

  /** Returns a banner if a window is active. */
  notice() {
    const active = this.#list.data?.windows.filter((each) => each.active) ?? [];
    if (active.length === 0) return null;
    const text =
      active.length === 1
        ? `It covers ${active[0].scope} until ${dateTime(active[0].end)}.`
        : `${active.length} windows are active.`;
    // On a phone, the card is below the whole calendar.
    const onclick = () => {
      const section = document.querySelector("section[aria-label=Maintenance]");
      if (section instanceof HTMLElement) section.focus();
    };
    return h(
      "div.banner.warning.paging",
      h("p.grow", h("strong", "Maintenance is holding pages."), " ", h("span.prose", text)),
      button("Show", { onclick }),
    );
  }

  view() {
    const onclick = () => openWindowForm(() => this.#list.load());
    return card(
      "Maintenance",
      this.#list.data?.may_change && button([icon("plus"), "Add a window"], { onclick }),
      loaded(this.#list, ({ windows, may_change }) =>
        windows.length > 0
          ? h(
              "ul.items",
              windows.map((each) => this.#row(each, may_change)),
            )
          : h("p.card-body.muted", "None. A window holds pages during planned work."),
      ),
    );
  }

  /** @param {MaintenanceWindow} window */
  async #end({ id, active, scope }) {
    const question = active
      ? { title: "End this window?", text: `Muster then pages for ${scope} that are still firing.` }
      : { title: "Remove this window?", text: `It would have held the pages of ${scope}.` };
    if (!(await ask({ ...question, yes: active ? "End it" : "Remove it" }))) return;
    await write("DELETE", `/maintenance/${id}`).catch((error) =>
      toast(asApiError(error).message, { failed: true }),
    );
    await this.#list.load();
  }

  /**
   * @param {MaintenanceWindow} window
   * @param {boolean} mayChange
   */
  #row(window, mayChange) {
    const { id, active, scope, start, end, comment, by } = window;
    const period = active ? `Until ${dateTime(end)}` : `${dateTime(start)} to ${dateTime(end)}`;
    const verb = active ? "End" : "Remove";
    return h(
      "li.row.entry-row",
      { key: id },
      h(
        "div.grow",
        active ? badge("warning", "Active") : badge("neutral", "Planned"),
        " ",
        h("strong.prose", capitalized(scope)),
        comment && h("p.prose", comment),
        h("p.muted.small", `${period}, set by `, h("bdi", by.name)),
      ),
      mayChange &&
        button(verb, {
          "aria-label": `${verb} the window for ${scope}`,
          onclick: () => this.#end(window),
        }),
    );
  }
}
