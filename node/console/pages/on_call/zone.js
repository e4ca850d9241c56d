// The time zone in which a person's messages give times, and their absences begin and end.

import { write } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { Draft } from "../../ui/draft.js";
import { toast } from "../../ui/toasts.js";
import { button, card, formError } from "../../ui/widgets.js";
import { browserZone, zoneField } from "../setup/controls.js";

/**
 * Browsers know several names for one zone, such as Asia/Calcutta and Asia/Kolkata.
 * @param {string} zone
 */
function isBrowsers(zone) {
  try {
    const { timeZone } = new Intl.DateTimeFormat("en", { timeZone: zone }).resolvedOptions();
    return timeZone === browserZone();
  } catch {
    return false;
  }
}

export class ZoneCard {
  #draft = new Draft();
  /** @type {{zone?: string}} */
  #form = {};
  #stored = "";
  #reload;

  /** @param {() => Promise<unknown>} reload */
  constructor(reload) {
    this.#reload = reload;
  }

  /** @param {string} zone */
  #save(zone) {
    const send = async () => {
      await write("PUT", "/people/me/zone", { zone: zone.trim() || "UTC" });
      await this.#reload();
      toast("Your time zone is saved.", { topic: "saved" });
    };
    return this.#draft.save(send, ({ message }) => message.replace(/^zone: t/i, "T"));
  }

  /**
   * Returns a banner if the browser is in another zone.
   * @param {string} stored
   */
  #offer(stored) {
    const text = `Your messages give times in ${stored}, but this browser is in ${browserZone()}.`;
    const use = button(`Use ${browserZone()}`, { onclick: () => this.#save(browserZone()) });
    return !isBrowsers(stored) && h("div.banner.info.paging", h("p.grow", text), use);
  }

  /** @param {string} stored */
  view(stored) {
    if (stored !== this.#stored) this.#form.zone = this.#stored = stored;
    /** @param {Event} event */
    const onsubmit = (event) => {
      event.preventDefault();
      return this.#save(this.#form.zone ?? "");
    };
    return card(
      "Your time zone",
      null,
      h(
        "form.card-body.stack.tight",
        { onsubmit },
        this.#offer(stored),
        zoneField(this.#form),
        formError(this.#draft.error),
        this.#form.zone !== stored && h("div", button("Save the zone", { type: "submit" })),
      ),
    );
  }
}
