// The declared heartbeats, with the missing ones first.

import { resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { badge, button, card, loaded, timeAgo } from "../../ui/widgets.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Heartbeat } from "../../api/types.js" */
/** @import { Tone } from "../../ui/widgets.js" */

const POLL_MS = 10_000;
const SHOWN_AT_FIRST = 10;

/** @type {Record<Heartbeat["state"], [Tone, string]>} In the order of the list. */
const STATES = { missing: ["danger", "Missing"], new: ["neutral", "New"], ok: ["success", "OK"] };

/** @param {Heartbeat} heartbeat */
const rank = ({ state }) => Object.keys(STATES).indexOf(state);

/** @param {Heartbeat} heartbeat */
function heartbeatView({ name, state, every, last_at }) {
  const last = last_at ? ["Last arrived ", timeAgo(last_at), "."] : "It has never arrived.";
  return h(
    "li.row.entry-row",
    { key: name },
    h("div.grow", h("strong.prose", name), h("p.muted.small", `Expected every ${every}. `, last)),
    badge(...STATES[state]),
  );
}

/** @param {AbortSignal} signal */
export function heartbeatsCard(signal) {
  /** @type {Resource<{heartbeats: Heartbeat[]}>} */
  const list = resourceAt(signal, "/heartbeats");
  list.poll(POLL_MS);
  let limit = SHOWN_AT_FIRST;

  /** @param {{heartbeats: Heartbeat[]}} data */
  function listView({ heartbeats }) {
    if (heartbeats.length === 0) {
      return h("p.card-body.muted", "None. A heartbeat raises an alert when a job stops reporting.");
    }
    const shown = heartbeats.toSorted((a, b) => rank(a) - rank(b)).slice(0, limit);
    const more = button(`Show all ${heartbeats.length}`, { onclick: () => (limit = Infinity) });
    return h("ul.items", shown.map(heartbeatView), heartbeats.length > limit && h("li", more));
  }

  return () => card("Heartbeats", null, loaded(list, listView));
}
