// A week of all schedules, one below the other.

import { request } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { shiftTime } from "../../ui/format.js";
import { button, card, iconButton, loaded } from "../../ui/widgets.js";
import { dayStart, namesOn, toneOf } from "./calendar.js";

/** @import { Directory, Owned, Schedule } from "../../api/types.js" */
/** @typedef {{days: Date[], schedules: (Schedule & Owned)[], rest: number}} Week */

const POLL_MS = 60_000;
const DAYS = 7;
const SCHEDULES_PER_STEP = 20; // Each takes a request.
const DAY = new Intl.DateTimeFormat(undefined, { weekday: "short", day: "numeric" });

/**
 * @param {Schedule & Owned} schedule
 * @param {Date[]} days The last is the end.
 */
function laneView({ name, title, names, people, shifts }, days) {
  /** @type {(from: string | Date, to: string | Date) => string} */
  const share = (from, to) =>
    `${(100 * (+new Date(to) - +new Date(from))) / (+days[DAYS] - +days[0])}%`;
  const texts = shifts.map((shift) => `${namesOn(names, shift)} from ${shiftTime(shift.start)}`);
  // An inner svg cuts off a name that is longer than its shift.
  const bars = shifts.map((shift, index) =>
    h(
      "svg",
      {
        x: share(days[0], shift.start),
        width: share(shift.start, shift.end),
        class: toneOf(people, shift),
      },
      h("title", texts[index]),
      h("rect", { width: "100%", height: "100%" }),
      h("rect.edge", { width: 2, height: "100%" }),
      h("text", { x: 6, y: 18 }, namesOn(names, shift)),
    ),
  );
  const now = h("rect.now", { x: share(days[0], new Date()), width: 2, height: "100%" });
  return h(
    "li",
    { key: name },
    h("a.small", { href: `#/on-call?schedule=${name}` }, title ?? name),
    h("svg.lane", { role: "img", "aria-label": texts.join("; ") }, bars, now),
  );
}

/** @param {Week} week */
function weekView({ days, schedules }) {
  if (schedules.length === 0) return h("p.card-body.muted", "There is no schedule to show.");
  return h(
    "div.lanes",
    { role: "group", "aria-label": "Shifts", tabindex: 0 },
    h(
      "div.days",
      days.slice(0, DAYS).map((day) => h("span", DAY.format(day))),
    ),
    h(
      "ul.stack.tight",
      schedules.map((schedule) => laneView(schedule, days)),
    ),
  );
}

/**
 * @param {AbortSignal} signal
 * @param {import("../../ui/team_choice.js").TeamChoice} team
 * @param {Resource<Directory>} directory
 */
export function timelineTab(signal, team, directory) {
  let firstDay = 0;
  let shown = SCHEDULES_PER_STEP;
  /** @type {Resource<Week>} */
  const week = new Resource(signal, async () => {
    const all = ((directory.data ?? (await directory.load()))?.schedules ?? []).filter(
      (one) => !team.value || !one.team || one.team === team.value,
    );
    const days = Array.from({ length: DAYS + 1 }, (_, index) => dayStart(firstDay + index));
    const query = { from: days[0].toISOString(), to: days[DAYS].toISOString() };
    /** @param {Owned} one */
    const load = async (one) => ({
      ...one,
      ...(await request("GET", `/schedules/${one.name}`, { query, signal })),
    });
    return {
      days,
      schedules: await Promise.all(all.slice(0, shown).map(load)),
      rest: all.length - shown,
    };
  });
  week.poll(POLL_MS);
  /** @param {() => unknown} change */
  const reloads = (change) => ({
    onclick() {
      change();
      return week.load();
    },
  });
  const more = reloads(() => (shown += SCHEDULES_PER_STEP));
  return () =>
    card(
      "Timeline",
      [
        team.view(() => week.load()),
        h(
          "div.row",
          iconButton(
            "left",
            "Earlier",
            reloads(() => (firstDay -= DAYS)),
          ),
          iconButton(
            "right",
            "Later",
            reloads(() => (firstDay += DAYS)),
          ),
        ),
      ],
      loaded(week, (data) => [
        weekView(data),
        data.rest > 0 && h("div.card-foot", button(`Show more (${data.rest})`, more)),
      ]),
    );
}
