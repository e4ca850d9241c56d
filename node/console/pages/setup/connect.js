// The address and the token with which a monitor sends alerts to a service.

import { asApiError, request } from "../../api/client.js";
import { h, redraw } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, field, loaded, select, timeAgo } from "../../ui/widgets.js";
import { copyButton } from "./copy.js";
import { knownMonitors, monitorOptions, snippetsOf } from "./monitors.js";

/** @import { ServiceStatus } from "../../api/types.js" */

/** @param {ServiceStatus["latest_delivery"]} delivery */
export function deliveryView(delivery) {
  if (!delivery) return h("p.muted", "No monitor has sent anything with this service's tokens.");
  const { at, token, error } = delivery;
  const when = [timeAgo(at), `, with the token ${token}.`];
  return error
    ? banner("danger", "alert", "The latest delivery was refused", when, h("p.prose", error))
    : banner("success", "check", "The latest delivery was accepted", when);
}

/**
 * @param {string} url A heartbeat's.
 * @param {string} [token]
 */
export const heartbeatCommand = (url, token) =>
  `curl -fsS --retry 5 -H "Authorization: Bearer ${token || "TOKEN"}" \\\n  ${url}`;

/**
 * @param {string} label
 * @param {string} text
 */
export const snippetView = (label, text) =>
  h("pre.snippet.mono", { tabindex: 0, role: "group", "aria-label": label }, text);

/** @param {string} text It holds a token that cannot be read again. */
export const copyNow = (text) =>
  h(
    "div.banner.info.paging",
    h("p.grow", h("strong", "Copy it now."), " The token is not shown again."),
    copyButton(text),
  );

export class ConnectCard {
  #service;
  #monitors;
  #chosen = "alertmanager";
  #busy = false;
  /** @type {Map<string, string>} The new tokens, by monitor. */
  #tokens = new Map();

  /**
   * @param {AbortSignal} signal
   * @param {string} service
   */
  constructor(signal, service) {
    this.#service = service;
    this.#monitors = knownMonitors(signal);
  }

  async createToken() {
    if (this.#busy) return;
    this.#busy = true;
    const chosen = this.#chosen;
    const monitor = this.#monitors.data?.monitors.find(({ name }) => name === chosen);
    const body = { monitor: monitor?.name, routing_key: monitor?.routing_key };
    await request("POST", `/services/${this.#service}/tokens`, { body }).then(
      ({ token }) => this.#tokens.set(chosen, token),
      (error) => toast(asApiError(error).message, { failed: true }),
    );
    this.#busy = false;
    redraw();
  }

  /**
   * @param {ServiceStatus} status
   * @param {boolean} mayGrant
   */
  view({ name: service, url, sites = [], latest_delivery }, mayGrant, look = "") {
    return loaded(this.#monitors, ({ monitors }) => {
      const monitor = monitors.find(({ name }) => name === this.#chosen) ?? monitors[0];
      const token = this.#tokens.get(this.#chosen);
      const urls = sites.length > 1 ? sites.map((site) => site.url) : [url];
      const texts = snippetsOf(monitor, { urls, token: token ?? "TOKEN", service });
      const onclick = () => this.createToken();
      const create = { class: look, "aria-disabled": this.#busy, onclick };
      const advice = mayGrant
        ? h("div", button("Create its token", create))
        : h("p.muted", "An operator or a manager of its team can create a token.");
      const choose = (/** @type {string} */ name) => (this.#chosen = name);
      return h(
        "div.card-body.stack",
        field("Monitor", select(monitorOptions(monitors), this.#chosen, choose)),
        h("p", monitor.hint),
        urls.length > 1 &&
          h("p", "Send to every site, so that alerts arrive while one is down. They page once."),
        token ? copyNow(texts.join("\n\n")) : advice,
        texts.map((text, index) =>
          snippetView(texts.length > 1 ? `Snippet for ${sites[index].name}` : "Snippet", text),
        ),
        !latest_delivery?.error && deliveryView(latest_delivery),
      );
    });
  }
}
