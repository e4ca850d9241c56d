// A service's status, and the alert that tests whom it pages.

import { asApiError, request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { toast } from "../../ui/toasts.js";
import { button, timeAgo } from "../../ui/widgets.js";
import { alertPath } from "../alerts/commands.js";
import { attentionView } from "../alerts/status.js";

/** @import { Alert, ServiceStatus } from "../../api/types.js" */
/** @typedef {ServiceStatus & {alert: Alert | null}} TestedService */

const POLL_MS = 2000;

/**
 * Keeps loading the service's status with its test alert, unless that has expired.
 * @param {AbortSignal} signal
 * @param {string} name
 * @returns {Resource<TestedService>}
 */
export const followService = (signal, name) =>
  new Resource(signal, async () => {
    /** @type {ServiceStatus} */
    const status = await request("GET", `/services/${encodeURIComponent(name)}`, { signal });
    const found = status.test && request("GET", alertPath(status.test.alert), { signal });
    const alert = await found?.catch((error) => {
      if (asApiError(error).status !== 404) throw error;
    });
    return { ...status, alert: alert ?? null };
  }).poll(POLL_MS);

/** @param {Resource<TestedService>} status */
export function testButton(status, look = "") {
  const onclick = () =>
    request("POST", `/services/${status.data?.name}/test-alert`, { body: {} }).then(
      () => status.load(),
      (error) => toast(asApiError(error).message, { failed: true }),
    );
  const label = [icon("bell"), "Send a test alert"];
  return status.data?.may_test && button(label, { class: look, onclick });
}

/** @param {TestedService} service */
export const testResult = ({ test, alert }) =>
  h(
    "div.card-body.stack.tight",
    { role: "status" },
    alert && attentionView(alert),
    test
      ? h(
          "p.muted.small",
          ["The last test was sent ", timeAgo(test.at), ". "],
          alert?.state === "firing" &&
            h("a", { href: `#${alertPath(alert.id)}` }, "Open the alert"),
        )
      : h("p.muted", "It pages whoever is on call, and escalates until someone answers."),
  );
