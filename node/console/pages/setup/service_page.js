// One service: how to connect a monitor, what has arrived, and a test alert.

import { mayEdit, titleOfTeam } from "../../api/directory.js";
import { resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { banner, button, card, loaded, timeAgo } from "../../ui/widgets.js";
import { alertPath } from "../alerts/commands.js";
import { revoke } from "../settings/tokens.js";
import { ConnectCard, deliveryView } from "./connect.js";
import { followService, testButton, testResult } from "./test_alert.js";
import { UnreadableCard } from "./unreadable.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory, ServiceStatus, Token } from "../../api/types.js" */

const TOKENS_POLL_MS = 15_000;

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
  #status;
  #connect;
  /** @type {UnreadableCard | undefined} It keeps its body while someone works on it. */
  #unreadable;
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
    this.#connect = new ConnectCard(signal, name);
    this.#status = followService(signal, name);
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
        status.latest_delivery?.error && deliveryView(status.latest_delivery),
        card("Test alert", testButton(this.#status), testResult(status)),
        unmatchedCard(status.unmatched),
        status.unreadable &&
          (this.#unreadable ??= new UnreadableCard(this.#name, status.unreadable)).view(),
        card("Connect a monitor", null, this.#connect.view(status, editable, "primary")),
        editable && this.#tokensView(),
      ]),
    ];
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
}
