// Open requests for cover, which the API calls swaps.

import { asApiError, write } from "../../api/client.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { button, card } from "../../ui/widgets.js";
import { isOver, nameIn, overlap, peopleOn, periodText } from "./calendar.js";

/** @import { Schedule, Shift, Swap } from "../../api/types.js" */
/** @import { Period } from "./calendar.js" */
/** @typedef {Schedule & {title: string}} TitledSchedule */

const DUTIES_LISTED_MAX = 6;

/** @param {unknown} error */
const report = (error) => toast(asApiError(error).message, { failed: true });

/**
 * A request that someone has covered is among the overrides.
 * @param {Schedule} schedule
 */
export const openRequests = ({ swaps = [] }) => swaps.filter(({ taken_by }) => !taken_by);

/**
 * Lists what a colleague would take on.
 * @param {Schedule} schedule
 * @param {Swap} swap
 */
function dutiesView({ shifts, backup = [] }, swap) {
  /** @type {(label: string, all: Shift[]) => (Period & {label: string})[]} */
  const within = (label, all) =>
    all
      .filter((one) => peopleOn(one).includes(swap.person) && overlap(one, swap) && !isOver(one))
      .map(({ start, end }) => ({
        label,
        start: start > swap.start ? start : swap.start,
        end: end < swap.end ? end : swap.end,
      }));
  const duties = [...within("On call", shifts), ...within("Backup", backup)];
  // The schedule is loaded only for a time.
  const isKnown =
    shifts[0]?.start <= new Date().toJSON() && swap.end <= shifts[shifts.length - 1].end;
  if (!isKnown || duties.length === 0 || duties.length > DUTIES_LISTED_MAX) {
    return h("p.muted.small", `All duties: ${periodText(swap)}`);
  }
  return duties
    .toSorted((a, b) => a.start.localeCompare(b.start))
    .map((duty) => h("p.muted.small", `${duty.label}: ${periodText(duty)}`));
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
      dutiesView(schedule, swap),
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
