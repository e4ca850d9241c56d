// The cards of the home screen about who is on call: the user's own duties, and everyone's now.

import { memberOf, ownTeams } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { dateTime, secondsBetween } from "../../ui/format.js";
import { badge } from "../../ui/widgets.js";
import { peopleOn } from "../on_call/calendar.js";
import { listView, moreLink } from "./cards.js";

/** @import { Directory, Duties } from "../../api/types.js" */

const ROWS = 6;
const CLOCK_SLACK_S = 5;

/** @param {{start: string}} span */
const hasBegun = ({ start }) => secondsBetween(start, null) > -CLOCK_SLACK_S;

/** @param {{start: string, end: string}} span */
const spanText = (span) =>
  hasBegun(span)
    ? `Until ${dateTime(span.end)}`
    : `${dateTime(span.start)} to ${dateTime(span.end)}`;

/** @param {Duties["duties"][number]} duty */
function dutyBadge(duty) {
  if (duty.kind === "step") return null;
  if (duty.swap) return badge("warning", "Cover asked for");
  if (duty.away) return badge("danger", "Away, no cover");
  return hasBegun(duty) && badge("success", "Now");
}

/**
 * @param {string} title
 * @param {string} time
 * @param {import("../../ui/dom.js").Child} mark
 */
const lineView = (title, time, mark) =>
  h("li.row", h("div.grow", h("strong", h("bdi", title)), h("p.muted.small", time)), mark);

/**
 * Duties and absences, by their start. Being named in a step has no start, and comes last.
 * @param {Duties} data
 */
export function ownDutiesView({ duties, away }) {
  const timed = [
    ...duties
      .filter(({ kind }) => kind !== "step")
      .map((duty) => ({ ...duty, row: lineView(duty.text, spanText(duty), dutyBadge(duty)) })),
    ...away.map((span) => ({
      ...span,
      row: lineView("Away", spanText(span), hasBegun(span) && badge("info", "Now")),
    })),
  ].sort((a, b) => Date.parse(a.start) - Date.parse(b.start));
  const steps = duties.filter(({ kind }) => kind === "step");
  const rows = [
    ...timed.slice(0, ROWS - 1).map(({ row }) => row),
    ...steps.slice(0, ROWS / 2).map(({ text }) => lineView(text, "At any time", null)),
  ];
  return listView(rows, "You have no duty in the next ten weeks.", timed.length + steps.length);
}

/**
 * The schedules of the user's teams come first.
 * @param {Directory} directory
 */
export function onCallNowView(directory) {
  const teams = ownTeams(directory);
  const rank = (/** @type {string | null} */ team) =>
    Number(teams.some(({ name }) => name === team));
  const schedules = directory.schedules.toSorted((a, b) => rank(b.team) - rank(a.team));
  const rows = schedules.slice(0, ROWS).map(({ name, title, until, ...duty }) => {
    const names = peopleOn(duty).map((id) => memberOf(directory, id)?.name ?? id);
    return h(
      "li",
      h("strong", h("bdi", names.join(", ") || "Nobody")),
      h(
        "p.muted.small",
        moreLink(`/on-call?schedule=${name}`, title ?? name),
        until && ` until ${dateTime(until)}`,
      ),
    );
  });
  const hint = session.isOperator ? "" : " An operator can set up a team.";
  return listView(rows, `There is no schedule yet.${hint}`, schedules.length);
}
