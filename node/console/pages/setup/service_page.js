// One service: what fires, who is on call, its heartbeats and maintenance, and how to connect it.

import { mayEdit, titleOfTeam } from "../../api/directory.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { secondsBetween } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, banner, button, card, loaded, timeAgo } from "../../ui/widgets.js";
import { alertPath } from "../alerts/commands.js";
import { loadFiring, pollMsFor } from "../alerts/groups.js";
import { alertTable } from "../alerts/table.js";
import { loadSettings } from "../incident/labels.js";
import { foldedCard } from "../on_call/fold.js";
import { Heartbeats } from "../on_call/heartbeats.js";
import { Maintenance } from "../on_call/maintenance.js";
import { titleIn } from "../on_call/steps.js";
import { revoke } from "../settings/tokens.js";
import { ConnectCard, deliveryView } from "./connect.js";
import { respondersCard } from "./responders.js";
import { followService, testButton, testResult } from "./test_alert.js";
import { UnreadableCard } from "./unreadable.js";

/** @import { Alert, Directory, Firings, ServiceStatus, Token } from "../../api/types.js" */
/** @import { TestedService } from "./test_alert.js" */

const ALERTS_POLL_MS = 3000;
const FIRINGS_READ = 20; // Enough to find one that is not a test.
const TOKENS_POLL_MS = 15_000;
const TEST_SHOWN_FOR_S = 3600;

/** @param {NonNullable<ServiceStatus["unmatched"]>[number]} resolution */
function unmatchedView({ at, token, key, title, firing }) {
  /** @param {string} text */
  const keyLine = (text) => text && h("div.muted.small", "Key: ", h("span.mono", text));
  return h(
    "li.stack.tight",
    h("div", `${token} resolved `, title ? h("strong", title) : "an alert", " ", timeAgo(at), "."),
    keyLine(key),
    h("div", h("a", { href: `#${alertPath(firing.id)}` }, firing.title), " still fires."),
    keyLine(firing.key),
  );
}

/** @param {ServiceStatus["unmatched"]} resolutions */
function unmatchedCard(resolutions = []) {
  const advice =
    "A resolution ends only the alert with the same key. If the alert below has recovered, " +
    "close it, and make its monitor use one key for both.";
  return (
    resolutions.length > 0 &&
    card(
      "Resolutions that ended nothing",
      null,
      h("div.card-body", h("p.muted", advice)),
      h("ul.items", resolutions.map(unmatchedView)),
    )
  );
}

/** The cards of a service whose present name is known. */
class ServiceCards {
  #name;
  #signal;
  #settings;
  /** @type {Resource<Alert[]>} */
  #alerts;
  /** @type {Resource<Firings>} */
  #firings;
  #responders;
  #heartbeats;
  #maintenance;
  #connect;
  /** @type {boolean | undefined} It is fixed at first, so that nothing folds while in use. */
  #hadAlert;
  /** @type {UnreadableCard | undefined} It keeps its body while someone works on it. */
  #unreadable;
  /** @type {Resource<{admins: Token[]}> | null} */
  #granted = null;

  /**
   * @param {AbortSignal} signal
   * @param {ServiceStatus} status
   */
  constructor(signal, { name: service, policy }) {
    this.#name = service;
    this.#signal = signal;
    this.#settings = loadSettings(signal);
    this.#alerts = new Resource(signal, () => loadFiring({ service }, signal));
    this.#alerts.poll(() => pollMsFor(ALERTS_POLL_MS, this.#alerts.data));
    this.#firings = resourceAt(signal, "/firings", () => ({ service, limit: FIRINGS_READ }));
    void this.#firings.load();
    this.#responders = respondersCard(signal, policy);
    this.#heartbeats = new Heartbeats(signal);
    this.#maintenance = new Maintenance(signal, service);
    this.#connect = new ConnectCard(signal, service);
  }

  /**
   * @param {TestedService} status
   * @param {Directory} directory
   * @param {boolean} editable
   */
  view(status, directory, editable) {
    const { test, trial, latest_delivery: delivery, unreadable } = status;
    const { data, error } = this.#firings;
    if (!data && !error) return loaded(this.#firings, () => null);
    this.#hadAlert ??= Boolean(
      (delivery && !delivery.error) || data?.firings.some(({ alert }) => alert.id !== test?.alert),
    );
    const isTested = test && secondsBetween(test.at, null) < TEST_SHOWN_FOR_S;
    const connect = foldedCard(
      "Connect a monitor",
      !this.#hadAlert,
      this.#connect.view(status, editable, this.#hadAlert ? "" : "primary"),
      editable && this.#tokensView(),
    );
    return [
      trial && banner("warning", "alert", "On trial.", "Its alerts only say whom they would page."),
      this.#maintenance.notice(),
      delivery?.error && deliveryView(delivery),
      this.#firingCard(),
      isTested && card("Test alert", null, testResult(status)),
      unmatchedCard(status.unmatched),
      unreadable && (this.#unreadable ??= new UnreadableCard(this.#name, unreadable)).view(),
      h(
        "div.card-grid.columns",
        this.#responders(directory),
        h("div.stack", this.#heartbeats.view(directory, this.#name), this.#maintenance.view()),
      ),
      connect,
    ];
  }

  #firingCard() {
    const options = { settings: this.#settings.data, reload: () => this.#alerts.load() };
    return card(
      "Firing",
      h("a.small", { href: `#/alerts/past?service=${this.#name}` }, "Past alerts"),
      loaded(this.#alerts, (alerts) =>
        alerts.length > 0
          ? alertTable(alerts, options)
          : h("p.card-body", badge("success", "Nothing is firing")),
      ),
    );
  }

  #tokensView() {
    const path = `/services/${this.#name}/tokens`;
    const list = (this.#granted ??= resourceAt(this.#signal, path).poll(TOKENS_POLL_MS));
    /** @param {Token} token */
    const row = ({ name }) =>
      h(
        "li.row",
        h("span.grow.mono", name),
        button("Revoke", {
          class: "compact danger",
          "aria-label": `Revoke ${name}`,
          onclick: () => revoke(name, path).then(() => list.load()),
        }),
      );
    /** @type {Token[]} */
    const all = list.data?.admins ?? [];
    const rows = all.filter(({ state }) => state !== "revoked").map(row);
    const head = h("h3.card-foot", "Tokens");
    return rows.length > 0 && [head, h("ul.items", { "aria-label": "Tokens" }, rows)];
  }
}

/**
 * @param {AbortSignal} signal
 * @param {string} name It can be a former one.
 */
export function servicePage(signal, name) {
  const service = followService(signal, name);
  /** @type {ServiceCards | undefined} */
  let cards;
  /** @type {(status: TestedService, directory: Directory) => import("../../ui/dom.js").Child} */
  const view = (status, directory) => {
    const entry = directory.services.find((each) => each.name === status.name) ?? { team: null };
    const editable = mayEdit(directory, entry);
    const team = titleOfTeam(directory, entry.team);
    const target = directory.policies.some((each) => each.name === status.policy)
      ? `the policy ${titleIn(directory.policies, status.policy)}`
      : `whoever is on call for ${titleIn(directory.schedules, status.policy)}`;
    return [
      h(
        "div.row.wrapping",
        h(
          "div.grow",
          h("h2.entry-title", status.title ?? status.name),
          h("p.muted", `It pages ${target}.`, team && ` Its team is ${team}.`),
        ),
        testButton(service),
        editable && h("a.button", { href: `#/on-call/services/${status.name}/edit` }, "Edit"),
      ),
      (cards ??= new ServiceCards(signal, status)).view(status, directory, editable),
    ];
  };
  return (/** @type {Directory} */ directory) => [
    h("a.back", { href: "#/on-call/services" }, icon("left"), "Services"),
    loaded(service, (status) => view(status, directory)),
  ];
}
