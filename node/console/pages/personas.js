// Users' persona pairs, with their consent, queue and last error.

import { apiUrl } from "../api/client.js";
import { nameLookup } from "../api/names.js";
import { resourceAt } from "../api/resource.js";
import { h } from "../ui/dom.js";
import { icon } from "../ui/icons.js";
import { Pager } from "../ui/pager.js";
import {
  badge,
  banner,
  button,
  empty,
  loaded,
  pageHead,
  person,
  searchBox,
  segments,
  stats,
} from "../ui/widgets.js";
import { copyButton } from "./setup/copy.js";

/** @import { Resource } from "../api/resource.js" */
/** @import { Pair, PersonaUser } from "../api/types.js" */

const POLL_MS = 5000;
const PAIRS_UNFOLDED_MAX = 6;
const STORED_PICTURE = "muster:";
const FILTERS = [
  ["", "All"],
  ["pending", "No consent"],
  ["queued", "Queued"],
  ["error", "Errors"],
];

/** @type {Record<string, [import("../ui/widgets.js").Tone, string] | undefined>} */
const BADGES = {
  active: ["success", "Connected"],
  pending: ["warning", "Awaiting consent"],
  paused: ["neutral", "Paused"],
  disconnecting: ["neutral", "Disconnecting"],
  request: ["info", "In the request queue"],
  dead_letter: ["danger", "In the dead-letter queue"],
};

/** @param {string} name A user's state or queue. */
const badgeOf = (name) => name && badge(...(BADGES[name] ?? ["neutral", name]));

/**
 * @param {PersonaUser} user
 * @param {string} filter
 */
function passes({ state, queue, error, pairs }, filter) {
  if (filter === "pending") return state === "pending";
  if (filter === "queued") return queue !== "";
  const flawed = Object.values(pairs).some((pair) => pair.picture_error || pair.warning);
  return filter === "" || error !== "" || flawed;
}

/**
 * @param {PersonaUser} user
 * @param {[string, Pair]} entry
 */
function pairView(user, [emoji, { name, picture, picture_state, picture_error, warning }]) {
  const src = apiUrl("/personas/picture", { hash: picture.slice(STORED_PICTURE.length) });
  const current = emoji.replaceAll(":", "") === user.emoji.replaceAll(":", "");
  return h(
    "li.pair",
    { key: emoji },
    picture.startsWith(STORED_PICTURE)
      ? h("img.picture", { loading: "lazy", alt: `Picture for ${emoji}`, src })
      : h("span.picture", icon("person")),
    h(
      "div.grow",
      name ? h("p.prose", name) : h("p.muted", "Own name"),
      h("p.muted.mono.prose", emoji),
      picture_error && h("p.problem", picture_error),
      warning && h("p.problem", warning),
    ),
    picture_state === "fetching" && badge("info", "Fetching picture"),
    current && badge("accent", "Current status"),
  );
}

/** @param {PersonaUser} user */
function userView(user) {
  const pairs = Object.entries(user.pairs).map((entry) => pairView(user, entry));
  const folded = pairs.slice(PAIRS_UNFOLDED_MAX);
  return h(
    "li.card",
    { key: `${user.team}/${user.user}` },
    h(
      "div.card-head",
      h("h2", { title: `${user.team}/${user.user}` }, person({ id: user.user, name: user.name })),
      badgeOf(user.queue),
      badgeOf(user.state),
    ),
    h(
      "div.card-body.stack",
      user.error && banner("danger", "alert", "Last error:", user.error),
      pairs.length > 0
        ? h("ul.stack", pairs.slice(0, PAIRS_UNFOLDED_MAX))
        : h("p.muted", "No pairs yet."),
      folded.length > 0 &&
        h("details", h("summary", `${folded.length} more`), h("ul.stack", folded)),
    ),
  );
}

/** @param {PersonaUser[]} users */
function figuresView(users) {
  /** @param {(user: PersonaUser) => boolean} test */
  const count = (test) => users.filter(test).length;
  return stats([
    ["Connected", count(({ state }) => state === "active" || state === "paused")],
    ["Awaiting consent", count(({ state }) => state === "pending")],
    ["Request queue", count(({ queue }) => queue === "request")],
    ["Dead-letter queue", count(({ queue }) => queue === "dead_letter")],
  ]);
}

/**
 * @param {AbortSignal} signal
 * @returns {import("../router.js").Page}
 */
export function personasPage(signal) {
  const pager = new Pager();
  /** @type {Resource<{users: PersonaUser[], next: string}>} */
  const list = resourceAt(signal, "/personas", () => ({ after: pager.after }));
  list.poll(POLL_MS);
  const nameOf = nameLookup(signal);
  let search = "";
  let filter = "";

  /** @param {{users: PersonaUser[], next: string}} page */
  function content({ users, next }) {
    const paged = Boolean(next || pager.after);
    if (users.length === 0 && !paged) {
      return h(
        "div.card",
        empty(
          "person",
          "Nobody uses personas yet",
          ["Type ", h("code", "/persona"), " in Slack to pair a status with a name and a picture."],
          copyButton("/persona"),
        ),
      );
    }
    const words = search.trim().toLowerCase();
    const named = users.map((user) => ({ ...user, name: user.name || nameOf(user.user) }));
    const shown = named.filter(
      (user) => passes(user, filter) && `${user.name} ${user.user}`.toLowerCase().includes(words),
    );
    return [
      figuresView(users),
      h(
        "div.toolbar",
        { role: "search" },
        searchBox("Search users", search, (text) => (search = text)),
        segments("Show", FILTERS, filter, (value) => (filter = value)),
      ),
      paged && h("p.muted.small", "The figures and the search cover this page of users."),
      shown.length > 0
        ? h("ul.card-grid.personas", shown.map(userView))
        : h(
            "div.card",
            empty(
              "search",
              "No users match",
              "Try another name or filter.",
              button("Clear filters", { onclick: () => (search = filter = "") }),
            ),
          ),
    ];
  }

  const view = () => [
    pageHead("Personas", "The name and picture that go with each status emoji."),
    loaded(list, content),
    pager.view(list),
  ];
  return { title: "Personas", view };
}
