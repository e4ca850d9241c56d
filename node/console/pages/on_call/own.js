// The signed-in person's next shifts, open swaps, contacts and notices.

import { request } from "../../api/client.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { duration, secondsBetween, shiftTime } from "../../ui/format.js";
import { badge, card, loaded } from "../../ui/widgets.js";
import { ContactsCard } from "./contacts.js";
import { noticesCard } from "./notices.js";
import { askButton, swapsView } from "./swaps.js";

/** @import { Schedule, Shift } from "../../api/types.js" */
/** @typedef {Shift & {schedule: string}} OwnShift */

const POLL_MS = 30_000;
const SHIFTS_SHOWN = 12;

/** @param {OwnShift} shift */
function shiftView(shift) {
  const { schedule, start, end } = shift;
  const isRunning = secondsBetween(start, null) > -5;
  const length = duration(secondsBetween(start, end));
  const time = isRunning ? `Until ${shiftTime(end)}` : `${shiftTime(start)}, for ${length}`;
  return h(
    "li.row",
    h(
      "div.grow",
      h("a", { href: `#/on-call?schedule=${schedule}` }, schedule),
      h("p.muted.small", time),
    ),
    isRunning && badge("success", "On call now"),
    askButton(shift),
  );
}

/** @param {{shifts: OwnShift[]}} data */
const shiftsView = ({ shifts }) =>
  shifts.length > 0
    ? h("ul.items", shifts.slice(0, SHIFTS_SHOWN).map(shiftView))
    : h("p.card-body.muted", "You have no shift in the next ten weeks.");

/** @param {AbortSignal} signal */
export function ownTab(signal) {
  /** @type {Resource<{shifts: OwnShift[]}>} */
  const shifts = resourceAt(signal, "/people/me/shifts");
  /** @type {Resource<Schedule[]>} */
  const schedules = new Resource(signal, async () => {
    const names = new Set((await shifts.load())?.shifts.map(({ schedule }) => schedule));
    return Promise.all([...names].map((name) => request("GET", `/schedules/${name}`, { signal })));
  });
  schedules.poll(POLL_MS);
  const notices = noticesCard(signal);
  const contacts = new ContactsCard(signal);
  return () => [
    schedules.data?.map((one) => swapsView(one, () => schedules.load())),
    h(
      "div.card-grid",
      { key: "own" },
      h("div.stack", contacts.view(), notices()),
      card("Your shifts", null, loaded(shifts, shiftsView)),
    ),
  ];
}
