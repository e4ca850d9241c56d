// The public incidents that a page of the console lists, and the buttons that change them.

import { asApiError, incidentPath, request, write } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, card } from "../../ui/widgets.js";
import { openCorrectionForm } from "./correction.js";
import { openPublishForm } from "./form.js";
import { holdAction } from "./hold.js";
import { hasEnded, publicIncidentView } from "./view.js";

/** @import { Incident, PublicIncident, PublicIncidents, StatusPage } from "../../api/types.js" */

export const STATUS_POLL_MS = 10_000;

/** @param {PublicIncident} incident */
function reminderOf(incident) {
  if (hasEnded(incident)) return null;
  if (incident.source_resolved) {
    return banner("warning", "alert", "The incident is resolved, but customers see it as open.");
  }
  return incident.stale && banner("warning", "clock", "Customers have had no recent update.");
}

export class Publisher {
  /** @type {Resource<{page: StatusPage | null} & Partial<PublicIncidents>>} */
  state;

  /**
   * @param {AbortSignal} signal
   * @param {() => Incident | null} [source] Limits the list to the reports of this incident.
   */
  constructor(signal, source) {
    this.state = new Resource(signal, async () => {
      const incident = source?.();
      if (source && !incident?.declared_at) return { page: null };
      const { page } = await request("GET", "/status", { signal });
      const query = { source: incident?.id };
      return { page, ...(page && (await request("GET", "/status/incidents", { query, signal }))) };
    });
  }

  /** @param {Omit<import("./form.js").Subject, "reload">} subject */
  compose(subject) {
    openPublishForm({ ...subject, reload: () => this.state.load() });
  }

  /** @param {PublicIncident} incident */
  async #withdraw({ id, updates: [latest] }) {
    const title = "Withdraw the latest update?";
    const text = `${latest.body}\n\nIts states will no longer count. To fix a typo, use Correct.`;
    if (!(await ask({ title, text, yes: "Withdraw" }))) return;
    await write("DELETE", `/status/incidents/${id}/updates/${latest.id}`).catch((error) =>
      toast(asApiError(error).message, { failed: true }),
    );
    await this.state.load();
  }

  /**
   * @param {StatusPage} page
   * @param {PublicIncident[]} incidents
   */
  list(page, incidents, { linksSource = true } = {}) {
    /** @param {PublicIncident} current */
    const row = (current) => {
      const { id, url, source, source_resolved, may_publish, updates } = current;
      const status = source_resolved && !hasEnded(current) ? "resolved" : undefined;
      const update = () => this.compose({ page, current, status });
      const correct = () => openCorrectionForm(current, () => this.state.load());
      const hold = holdAction(current);
      return h(
        "li.stack.tight",
        { key: id },
        reminderOf(current),
        publicIncidentView(page, current),
        h(
          "div.row",
          may_publish && [
            button("Publish an update", { onclick: update }),
            hold && button("Hold its alerts", { onclick: hold }),
            button("Correct", { class: "quiet", onclick: correct }),
            button("Withdraw", { class: "quiet", onclick: () => this.#withdraw(current) }),
          ],
          h("a", { href: url, target: "_blank", rel: "noopener" }, "Public page"),
          linksSource && source && h("a", { href: `#${incidentPath(source)}` }, "Incident"),
          h("span.muted.small", "Published by ", h("bdi", updates[0].by.name)),
        ),
      );
    };
    return h("ul.items", incidents.map(row));
  }

  /**
   * The card on an incident's page.
   * @param {Incident} incident
   */
  card({ id, phase }) {
    const { page, incidents = [], may_publish } = this.state.data ?? {};
    if (!page) return null;
    const onclick = () => this.compose({ page, source: id, status: phase ?? undefined });
    return card(
      "Status page",
      incidents.length === 0 && may_publish && button("Tell the customers", { onclick }),
      incidents.length > 0
        ? this.list(page, incidents, { linksSource: false })
        : h("p.card-body.muted", "Nothing about this incident is public."),
    );
  }
}
