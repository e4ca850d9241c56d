// What the public status page says, and its planned maintenance.

import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { ago } from "../../ui/format.js";
import { banner, button, card, empty, loaded, pageHead } from "../../ui/widgets.js";
import { Publisher, STATUS_POLL_MS } from "./publisher.js";
import { hasEnded, stateBadge } from "./view.js";

/** @import { StatusPage } from "../../api/types.js" */

/** @param {StatusPage} page */
function overallCard({ description, url, components, copy }) {
  return card(
    description,
    h("a", { href: url, target: "_blank", rel: "noopener" }, url),
    h(
      "div.card-body.stack.tight",
      h(
        "div.row",
        components.map(({ name, status }) => stateBadge(name, status)),
      ),
      copy?.error && banner("warning", "alert", "This peer cannot update the copy:", copy.error),
      copy?.verified_at &&
        h("p.muted.small", `This peer found the copy in S3 current ${ago(copy.verified_at)}.`),
    ),
  );
}

/**
 * @param {AbortSignal} signal
 * @returns {import("../../router.js").Page}
 */
export function statusPage(signal) {
  const publisher = new Publisher(signal);
  publisher.state.poll(STATUS_POLL_MS);
  const view = () => {
    const { page, incidents = [], may_publish } = publisher.state.data ?? {};
    const open = incidents.filter((each) => !hasEnded(each));
    const ended = incidents.filter(hasEnded);
    const missing = () =>
      empty(
        "globe",
        "There is no status page",
        `It tells customers what works.${session.isOperator ? "" : " An operator can set one up."}`,
        session.isOperator
          ? h("a.button.primary", { href: "#/settings/status" }, "Set up a status page")
          : h("a.button", { href: "#/incidents" }, "See the incidents"),
      );
    return [
      pageHead(
        "Status page",
        "Customers see only what you publish.",
        page &&
          may_publish &&
          h(
            "div.row",
            button("Announce maintenance", {
              onclick: () => publisher.compose({ page, status: "scheduled" }),
            }),
            button("Publish an incident", {
              class: "primary",
              onclick: () => publisher.compose({ page }),
            }),
          ),
      ),
      page
        ? [
            overallCard(page),
            open.length > 0 && card("Open and planned", null, publisher.list(page, open)),
            ended.length > 0 && card("Ended", null, publisher.list(page, ended)),
          ]
        : h("div.card", loaded(publisher.state, missing)),
    ];
  };
  return { title: "Status page", view };
}
