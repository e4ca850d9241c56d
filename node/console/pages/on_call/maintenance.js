// Maintenance windows, which hold the pages of matching alerts.

import { asApiError, write } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { capitalized, dateTime } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { toast } from "../../ui/toasts.js";
import { badge, button, card, loaded } from "../../ui/widgets.js";
import { openWindowForm } from "./window_form.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { MaintenanceWindow, MaintenanceWindows } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */

const POLL_MS = 5000;

export class Maintenance {
  /** @type {Resource<MaintenanceWindows>} */
  #list;
  #service;

  /**
   * @param {AbortSignal} signal
   * @param {string} [service] Leaves out the windows that are only for others.
   */
  constructor(signal, service = "") {
    this.#service = service;
    this.#list = resourceAt(signal, "/maintenance");
    this.#list.poll(POLL_MS);
  }

  /** A window that selects by other labels, or by a pattern, can hold any service's alerts. */
  get #windows() {
    /** @param {string[] | undefined} names */
    const allows = (names) =>
      !names?.length || names.some((name) => name === this.#service || /[*?]/.test(name));
    return (this.#list.data?.windows ?? []).filter(
      ({ services, match }) => !this.#service || (allows(services) && allows(match.service)),
    );
  }

  /**
   * Returns a banner if a window is active.
   * @param {Child} [action] Replaces the button that goes to the card.
   */
  notice(action) {
    const active = this.#windows.filter((each) => each.active);
    if (active.length === 0) return null;
    const text =
      active.length === 1
        ? `It covers ${active[0].scope} until ${dateTime(active[0].end)}.`
        : `${active.length} windows are active.`;
    // On a phone, the card is far below.
    const onclick = () => {
      const section = document.querySelector("section[aria-label=Maintenance]");
      if (section instanceof HTMLElement) section.focus();
    };
    return h(
      "div.banner.warning.paging",
      h("p.grow", h("strong", "Maintenance is holding pages."), " ", h("span.prose", text)),
      action ?? button("Show", { onclick }),
    );
  }

  view() {
    const onclick = () => openWindowForm(() => this.#list.load(), undefined, this.#service);
    const windows = this.#windows;
    return card(
      "Maintenance",
      this.#list.data?.may_change && button([icon("plus"), "Add a window"], { onclick }),
      loaded(this.#list, ({ may_change }) =>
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
