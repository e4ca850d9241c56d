// One service: how to connect a monitor, what has arrived, and a test alert.

import { asApiError, request } from "../../api/client.js";
import { mayEdit, titleOfTeam } from "../../api/directory.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, card, field, loaded, select, timeAgo } from "../../ui/widgets.js";
import { alertPath } from "../alerts/commands.js";
import { attentionView } from "../alerts/status.js";
import { revoke } from "../settings/tokens.js";
import { knownMonitors, monitorOptions, snippetOf } from "./monitors.js";
import { UnreadableCard } from "./unreadable.js";

/** @import { Alert, Directory, Monitor, ServiceStatus, Token } from "../../api/types.js" */
/** @typedef {ServiceStatus & {alert: Alert | null}} TestedService */

const POLL_MS = 2000;
const TOKENS_POLL_MS = 15_000;

/**
 * Returns the service's status with its test alert, unless that has expired.
 * @param {string} name
 * @param {AbortSignal} signal
 * @returns {Promise<TestedService>}
 */
export async function loadService(name, signal) {
  /** @type {ServiceStatus} */
  const status = await request("GET", `/services/${encodeURIComponent(name)}`, { signal });
  const found = status.test && request("GET", alertPath(status.test.alert), { signal });
  const alert = await found?.catch((error) => {
    if (asApiError(error).status !== 404) throw error;
  });
  return { ...status, alert: alert ?? null };
}

/** @param {ServiceStatus["latest_delivery"]} delivery */
function deliveryView(delivery) {
  if (!delivery) return h("p.muted", "No monitor has sent anything with this service's tokens.");
  const { at, token, error } = delivery;
  const when = [timeAgo(at), `, with the token ${token}.`];
  return error
    ? banner("danger", "alert", "Refused", when, h("p.prose", error))
    : banner("success", "check", "Accepted", when);
}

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
    "close it, and make its sender use one key for both.";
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

export class ServicePage {
  #name;
  /** @type {Resource<TestedService>} */
  #status;
  #monitor = "alertmanager";
  /** @type {Resource<{monitors: Monitor[]}>} */
  #monitors;
  /** @type {UnreadableCard | undefined} It keeps its body while someone works on it. */
  #unreadable;
  /** @type {Map<string, string>} The new tokens, by monitor. */
  #tokens = new Map();
  /** @type {Resource<{admins: Token[]}> | null} */
  #granted = null;
  #signal;

  /**
   * @param {AbortSignal} signal
   * @param {string} name
   */
  constructor(signal, name) {
    this.#name = name;
    this.#signal = signal;
    this.#monitors = knownMonitors(signal);
    this.#status = new Resource(signal, () => loadService(name, signal)).poll(POLL_MS);
  }

  /** @param {Directory} directory */
  view(directory) {
    this.#name = this.#status.data?.name ?? this.#name; // The address can have a former name.
    const service = directory.services.find(({ name }) => name === this.#name) ?? { team: null };
    const editable = mayEdit(directory, service);
    const team = titleOfTeam(directory, service.team);
    return [
      h("a.back", { href: "#/on-call/services" }, icon("left"), "Services"),
      loaded(this.#status, (status) => [
        h(
          "div.page-head",
          h(
            "div.grow",
            h("h2", status.title ?? this.#name),
            h("div.muted", `It pages ${status.policy}.`, team && ` Its team is ${team}.`),
          ),
          h("a.button", { href: `#/alerts?service=${this.#name}` }, "Its alerts"),
          editable && h("a.button", { href: `#/on-call/services/${this.#name}/edit` }, "Edit"),
        ),
        status.trial &&
          banner("warning", "alert", "On trial.", "It pages nobody. Each alert says whom it would."),
        h(
          "div.card-grid",
          this.#testView(status),
          card("Latest delivery", null, h("div.card-body", deliveryView(status.latest_delivery))),
        ),
        unmatchedCard(status.unmatched),
        status.unreadable &&
          (this.#unreadable ??= new UnreadableCard(this.#name, status.unreadable)).view(),
        loaded(this.#monitors, ({ monitors }) => this.#connectView(status, monitors, editable)),
        editable && this.#tokensView(),
      ]),
    ];
  }

  /**
   * Returns null after it has reported a failure.
   * @param {string} action
   * @param {object} body
   */
  #post(action, body) {
    return request("POST", `/services/${this.#name}/${action}`, { body }).catch((error) => {
      toast(asApiError(error).message, { failed: true });
      return null;
    });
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
    return rows.length > 0 && card("Tokens", null, h("ul.items", rows));
  }

  /** @param {TestedService} status */
  #testView({ test, alert, may_test }) {
    const onclick = () => this.#post("test-alert", {}).then(() => this.#status.load());
    return card(
      "Test alert",
      may_test && button([icon("bell"), "Send a test alert"], { onclick }),
      h(
        "div.card-body.stack.tight",
        { role: "status" },
        alert && attentionView(alert),
        test
          ? h("p.muted.small", "The last one was sent ", timeAgo(test.at), ". ")
          : h("p.muted", "It pages whoever is on call, and escalates until someone answers."),
        alert?.state === "firing" && h("a", { href: `#${alertPath(alert.id)}` }, "Open the alert"),
      ),
    );
  }

  /**
   * @param {ServiceStatus} status
   * @param {Monitor[]} monitors
   * @param {boolean} editable
   */
  #connectView({ url }, monitors, editable) {
    const id = this.#monitor;
    const monitor = monitors.find(({ name }) => name === id) ?? monitors[0];
    const token = this.#tokens.get(id);
    const create = async () => {
      const granted = await this.#post("tokens", { routing_key: monitor.routing_key });
      if (granted) this.#tokens.set(id, granted.token);
      await this.#granted?.load();
    };
    const text = snippetOf(monitor, { url, token: token ?? "TOKEN", service: this.#name });
    const advice = editable
      ? h("div", button("Create its token", { class: "primary", onclick: create }))
      : h("p.muted", "An operator or a manager of its team can create a token.");
    return card(
      "Connect a monitor",
      null,
      h(
        "div.card-body.stack",
        field(
          "Monitor",
          select(monitorOptions(monitors), id, (chosen) => (this.#monitor = chosen)),
        ),
        token ? banner("info", "lock", "Copy it now.", "The token is not shown again.") : advice,
        h("p", monitor.hint),
        h("pre.snippet.mono", { tabindex: 0, role: "group", "aria-label": "Snippet" }, text),
      ),
    );
  }
}
