// What waits to go out: Slack's backlog and the webhooks.

import { h } from "../../ui/dom.js";
import { plural, titleOf } from "../../ui/format.js";
import { badge, card, empty, loaded, table, timeAgo } from "../../ui/widgets.js";
import { copyButton } from "../setup/copy.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Backlog, Status, Webhook } from "../../api/types.js" */

const ADD_WEBHOOK = "sudo muster settings set webhooks.NAME url=URL secret_file=FILE";

/**
 * Returns the work that waits for Slack.
 * @param {Status} status
 * @returns {[string, Backlog][]}
 */
export const backlogsOf = ({ boards, backlogs }) =>
  Object.entries({ boards, ...backlogs }).filter(([name]) => !name.startsWith("webhook"));

/** @param {Backlog} backlog */
function problemsOf({ why_not, missing_scopes = [], refused = {} }) {
  return [
    ...(why_not ? [`Not kept: ${why_not}`] : []),
    ...missing_scopes.map((scope) => `The app lacks the scope ${scope}`),
    ...Object.entries(refused).map(([where, error]) => `${where}: ${error}`),
  ];
}

/** @param {Status} status */
export function backlogView(status) {
  return card(
    "Slack backlog",
    null,
    h(
      "ul.items",
      backlogsOf(status).map(([name, backlog]) =>
        h(
          "li",
          { key: name },
          h(
            "div.row",
            h("span.grow", titleOf(name)),
            backlog.waiting > 0
              ? badge("warning", `${backlog.waiting.toLocaleString()} waiting`)
              : badge("success", "Nothing waiting"),
          ),
          problemsOf(backlog).map((text) => h("p.problem", text)),
        ),
      ),
    ),
  );
}

/** @param {Webhook} webhook */
function webhookCells({ name, host, events, waiting, last_success_at, last_failure, given_up }) {
  const failing =
    last_failure && (!last_success_at || Date.parse(last_failure.at) > Date.parse(last_success_at));
  const health = last_success_at ? badge("success", "Delivering") : badge("neutral", "Idle");
  return [
    [h("strong", name), h("p.muted.small.prose", host)],
    h("span.mono.muted", events.join(", ")),
    h(
      "div.row",
      failing ? badge("danger", "Failing") : health,
      given_up > 0 && badge("danger", `${given_up.toLocaleString()} given up`),
    ),
    waiting.toLocaleString(),
    last_success_at ? timeAgo(last_success_at) : "Never",
    last_failure
      ? [
          h("p.prose", last_failure.error),
          h(
            "p.muted.small",
            timeAgo(last_failure.at),
            `, ${plural(last_failure.attempts, "attempt")}`,
          ),
        ]
      : "None",
  ];
}

/** @param {Resource<{webhooks: Webhook[]}>} resource */
export function webhooksView(resource) {
  const headings = ["Webhook", "Events", "State", "Waiting", "Last delivery", "Last failure"];
  return card(
    "Webhooks",
    null,
    loaded(resource, ({ webhooks }) =>
      webhooks.length > 0
        ? table(
            "Webhooks",
            headings,
            webhooks.map((w) => ({ key: w.name, cells: webhookCells(w) })),
          )
        : empty(
            "bell",
            "No webhooks",
            ["To send incident events to another system, run ", h("code", ADD_WEBHOOK), "."],
            copyButton(ADD_WEBHOOK),
          ),
    ),
  );
}
