// Requests for a colleague to take a shift.

import { asApiError, write } from "../../api/client.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { shiftTime } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";
import { button, card } from "../../ui/widgets.js";
import { nameIn } from "./calendar.js";

/** @import { Schedule, Shift, Swap } from "../../api/types.js" */

/** @param {unknown} error */
const report = (error) => toast(asApiError(error).message, { failed: true });

/** @param {Shift & {schedule: string}} shift */
export function askButton({ schedule, start, end }) {
  const asked = () => toast("Your colleagues are asked. It stays yours until someone accepts.");
  const onclick = () =>
    write("POST", `/schedules/${schedule}/swaps`, { start, end }).then(asked, report);
  const label = `Ask for a swap of ${schedule} from ${shiftTime(start)}`;
  return button("Ask for a swap", { class: "compact", "aria-label": label, onclick });
}

/**
 * @param {Schedule} schedule
 * @param {Swap} swap
 * @param {() => Promise<unknown>} reload
 */
function swapView({ name, names, may_override }, { id, person, start, end }, reload) {
  const path = `/schedules/${name}/swaps/${id}`;
  const accept = () => write("POST", `${path}/accept`, {}).catch(report).then(reload);
  const withdraw = () => write("DELETE", path).catch(report).then(reload);
  return h(
    "li.row",
    { key: id },
    h(
      "div.grow",
      h("strong", h("bdi", nameIn(names, person))),
      ` asks someone to take their shifts of ${name}.`,
      h("p.muted.small", `${shiftTime(start)} to ${shiftTime(end)}`),
    ),
    person === session.current?.user.id
      ? button("Withdraw", { onclick: withdraw })
      : session.isPerson && may_override && button("Accept", { class: "primary", onclick: accept }),
  );
}

/**
 * An accepted request is among the overrides.
 * @param {Schedule} schedule
 * @param {() => Promise<unknown>} reload
 */
export function swapsView(schedule, reload) {
  const open = (schedule.swaps ?? []).filter(({ taken_by }) => !taken_by);
  const views = open.map((swap) => swapView(schedule, swap, reload));
  return open.length > 0 && card("Swaps", null, h("ul.items", views));
}
