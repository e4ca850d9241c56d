// The declared heartbeats, with the missing ones first.

import { mayEdit } from "../../api/directory.js";
import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { badge, button, card, iconButton, loaded, timeAgo } from "../../ui/widgets.js";
import { openHeartbeatForm, showCommand } from "./heartbeat_form.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory, Heartbeat } from "../../api/types.js" */
/** @import { Tone } from "../../ui/widgets.js" */

const POLL_MS = 10_000;
const SHOWN_AT_FIRST = 10;

/** @type {Record<Heartbeat["state"], [Tone, string]>} In the order of the list. */
const STATES = { missing: ["danger", "Missing"], new: ["neutral", "New"], ok: ["success", "OK"] };

/** @param {Heartbeat} heartbeat */
const rank = ({ state }) => Object.keys(STATES).indexOf(state);

export class Heartbeats {
  /** @type {Resource<{heartbeats: Heartbeat[]}>} */
  #list;
  #limit = SHOWN_AT_FIRST;
  #reload = () => this.#list.load();

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#list = resourceAt(signal, "/heartbeats").poll(POLL_MS);
  }

  /**
   * @param {Heartbeat} heartbeat
   * @param {Directory} directory
   * @param {boolean} namesService
   */
  #row({ name, state, every, last_at, service }, directory, namesService) {
    const last = last_at ? ["Last arrived ", timeAgo(last_at), "."] : "It has never arrived.";
    const owner = directory.services.find((each) => each.name === service);
    const link = owner && h("a", { href: `#/on-call/services/${owner.name}` }, owner.title);
    const command = { class: "compact", "aria-label": `Command for ${name}` };
    const edit = { onclick: () => openHeartbeatForm({ name }, directory, this.#reload) };
    return h(
      "li.row.entry-row",
      { key: name },
      h(
        "div.grow",
        h("div.row", h("strong.prose", name), badge(...STATES[state])),
        h("p.muted.small", namesService && [link ?? "No service", ". "], `Every ${every}. `, last),
      ),
      owner &&
        mayEdit(directory, owner) &&
        button("Command", { ...command, onclick: () => showCommand(name, owner.name) }),
      session.isOperator && iconButton("edit", `Edit the heartbeat ${name}`, edit),
    );
  }

  /**
   * @param {Directory} directory
   * @param {string} [service] Leaves out the heartbeats of the others.
   */
  view(directory, service = "") {
    const onclick = () => openHeartbeatForm({ service }, directory, this.#reload);
    const canAdd = session.isOperator && directory.services.length > 0;
    /** @param {{heartbeats: Heartbeat[]}} data */
    const listView = ({ heartbeats }) => {
      const all = heartbeats.filter((each) => !service || each.service === service);
      if (all.length === 0) {
        return h("p.card-body.muted", "None. One raises an alert when a job stops reporting.");
      }
      const shown = all.toSorted((a, b) => rank(a) - rank(b)).slice(0, this.#limit);
      const more = button(`Show all ${all.length}`, { onclick: () => (this.#limit = Infinity) });
      const rows = shown.map((each) => this.#row(each, directory, !service));
      return h("ul.items", rows, all.length > shown.length && h("li", more));
    };
    const add = canAdd && button([icon("plus"), "Add a heartbeat"], { onclick });
    return card("Heartbeats", add, loaded(this.#list, listView));
  }
}
