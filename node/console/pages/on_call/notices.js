// The quiet notices that the signed-in person gets.
import { asApiError, write } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { checkbox, loaded } from "../../ui/widgets.js";
import { foldedCard } from "./fold.js";

const PATH = "/people/me/notices";
const KINDS = [
  ["shift_ahead", "A day before my shift"],
  ["handoff", "When my shift begins or ends"],
  ["swap", "When someone asks for cover, or covers for me"],
  ["override", "When my duties change"],
  ["role", "When I get a role"],
  ["task", "When I get a task"],
  ["update", "When one of my incidents has an update, or is resolved"],
  ["reminder", "When an incident, a follow-up or a postmortem waits for me"],
  ["alert_ended", "When an alert that woke me has ended"],
];

/** @param {AbortSignal} signal */
export function noticesCard(signal) {
  /** @type {import("../../api/resource.js").Resource<Record<string, boolean>>} */
  const chosen = resourceAt(signal, PATH);
  void chosen.load();

  /** @param {Record<string, boolean>} kinds */
  const view = (kinds) =>
    h(
      "div.card-body.stack.tight",
      h("p.muted", "Notices are quiet, and skip contacts that are only for urgent pages."),
      KINDS.map(([kind, label]) =>
        checkbox(label, kinds[kind], async (isOn) => {
          kinds[kind] = isOn;
          await write("PATCH", PATH, { [kind]: isOn }).catch((caught) => {
            kinds[kind] = !isOn;
            toast(asApiError(caught).message, { failed: true });
          });
        }),
      ),
    );
  return () => foldedCard("Your notices", false, loaded(chosen, view));
}
