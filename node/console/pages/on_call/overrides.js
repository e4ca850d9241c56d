// A schedule's overrides that have not ended.

import { asApiError, write } from "../../api/client.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { iconButton } from "../../ui/widgets.js";
import { isOver, nameIn, periodText } from "./calendar.js";
import { fold } from "./fold.js";

/** @import { Override, Schedule } from "../../api/types.js" */

/**
 * @param {Schedule} schedule
 * @param {Override} override
 * @param {() => Promise<unknown>} reload
 */
function overrideView(schedule, override, reload) {
  const { id, person, replaces, adds } = override;
  const name = nameIn(schedule.names, person);
  const replaced = replaces && nameIn(schedule.names, replaces);
  const place = replaced ? ` in place of ${replaced}` : adds ? " as well" : "";
  const onclick = async () => {
    const after = replaced ? `${replaced} gets that time back.` : "The rotation decides again.";
    const text = `${name}${place}\n${periodText(override)}\n\n${after}`;
    if (!(await ask({ title: "Delete this override?", text, yes: "Delete" }))) return;
    await write("DELETE", `/schedules/${schedule.name}/overrides/${id}`).catch((error) =>
      toast(asApiError(error).message, { failed: true }),
    );
    await reload();
  };
  return h(
    "li.row.entry-row",
    h("div.grow", h("strong", h("bdi", name)), place, h("p.muted.small", periodText(override))),
    id
      ? schedule.may_override && iconButton("trash", `Delete the override by ${name}`, { onclick })
      : h("span.muted.small", "From the file"),
  );
}

/**
 * @param {Schedule} schedule
 * @param {boolean} isOpen
 * @param {() => Promise<unknown>} reload
 */
export function overridesView(schedule, isOpen, reload) {
  const rows = schedule.overrides
    .filter((override) => !isOver(override))
    .map((override) => overrideView(schedule, override, reload));
  const list = h("ul.stack.tight", { "aria-label": "Overrides" }, rows);
  return rows.length > 0 && h("div.card-foot", fold(`Overrides (${rows.length})`, isOpen, list));
}
