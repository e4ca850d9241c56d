// Open requests for cover, which the API calls swaps.

import { asApiError, write } from "../../api/client.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { button, card } from "../../ui/widgets.js";
import { nameIn, periodText } from "./calendar.js";

/** @import { Schedule, Swap } from "../../api/types.js" */
/** @typedef {Schedule & {title: string}} TitledSchedule */

const DUTIES_LISTED_MAX = 6;
const LISTED_MS = 100 * 86_400_000; // The peer lists the duties of that much of a request.

/** @param {unknown} error */
const report = (error) => toast(asApiError(error).message, { failed: true });

/**
 * A request that someone has covered is among the overrides.
 * @param {Schedule} schedule
 */
export const openRequests = ({ swaps = [] }) => swaps.filter(({ taken_by }) => !taken_by);

/**
 * Lists what a colleague would take on.
 * @param {Swap} swap
 */
function dutiesView(swap) {
  const { duties = [] } = swap;
  const isWhole = Date.parse(swap.end) - Math.max(Date.parse(swap.start), Date.now()) <= LISTED_MS;
  if (!isWhole || duties.length === 0 || duties.length > DUTIES_LISTED_MAX) {
    return h("p.muted.small", `All duties: ${periodText(swap)}`);
  }
  return duties.map((duty) =>
    h("p.muted.small", `${duty.kind === "shift" ? "On call" : "Backup"}: ${periodText(duty)}`),
  );
}

/**
 * @param {TitledSchedule} schedule
 * @param {Swap} swap
 * @param {() => Promise<unknown>} reload
 */
function requestView(schedule, swap, reload) {
  const { name, title, names, may_override } = schedule;
  const path = `/schedules/${name}/swaps/${swap.id}`;
  const [who, when] = [nameIn(names, swap.person), periodText(swap)];
  const isOwn = swap.person === session.current?.user.id;
  const covered = () => toast(`You cover for ${who} in ${title}.`, { topic: "saved" });
  const cover = () => write("POST", `${path}/accept`, {}).then(covered, report).then(reload);
  // An absence's request cannot be withdrawn. It ends with the absence.
  const withdraw = () => write("DELETE", path).catch(report).then(reload);
  return h(
    "li.row.entry-row",
    { key: `${name} ${swap.id}` },
    h(
      "div.grow",
      isOwn ? "You ask" : [h("strong", h("bdi", who)), " asks"],
      [" for cover in ", h("bdi", title), "."],
      dutiesView(swap),
    ),
    isOwn
      ? !swap.away && button("Withdraw", { "aria-label": `Withdraw: ${when}`, onclick: withdraw })
      : session.isPerson &&
          may_override &&
          button("Cover", { "aria-label": `Cover for ${who}: ${when}`, onclick: cover }),
  );
}

/**
 * @param {TitledSchedule[]} schedules
 * @param {() => Promise<unknown>} reload
 */
export function requestsCard(schedules, reload) {
  const rows = schedules.flatMap((schedule) =>
    openRequests(schedule).map((swap) => requestView(schedule, swap, reload)),
  );
  return rows.length > 0 && card("Requests for cover", null, h("ul.items", rows));
}
