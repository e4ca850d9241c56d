// The cards of the home screen about who is on call: the user's own duties, and everyone's now.

import { asApiError, request } from "../../api/client.js";
import { ownTeams } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { dateTime, secondsBetween } from "../../ui/format.js";
import { badge } from "../../ui/widgets.js";
import { holdersText } from "../on_call/calendar.js";
import { listView, moreLink } from "./cards.js";

/** @import { Directory, Duties, PersonsDuties, Schedule } from "../../api/types.js" */
/** @typedef {PersonsDuties & {schedules: Schedule[]}} OwnDuties With the duties' schedules. */

const ROWS = 6;
const SCHEDULES_READ = 4;
const CLOCK_SLACK_S = 5;

/**
 * @param {AbortSignal} signal
 * @returns {Promise<OwnDuties>}
 */
export async function loadDuties(signal) {
  /** @type {PersonsDuties} */
  const own = await request("GET", "/people/me/duties", { signal });
  const names = [...new Set(own.duties.flatMap(({ schedule }) => schedule ?? []))];
  // They only add the requests for cover, so the duties are shown without them too.
  const read = (/** @type {string} */ name) =>
    request("GET", `/schedules/${name}`, { signal }).catch((error) => asApiError(error) && []);
  return {
    ...own,
    schedules: (await Promise.all(names.slice(0, SCHEDULES_READ).map(read))).flat(),
  };
}

/** @param {{start: string}} span */
const hasBegun = ({ start }) => secondsBetween(start, null) > -CLOCK_SLACK_S;

/** @param {{start: string, end: string}} span */
const spanText = (span) =>
  hasBegun(span)
    ? `Until ${dateTime(span.end)}`
    : `${dateTime(span.start)} to ${dateTime(span.end)}`;

/** @param {Duties[number]} duty */
function dutyBadge(duty) {
  if (duty.kind === "step") return null;
  if (duty.swap) return badge("warning", "Cover asked for");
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
 * Returns a row for each colleague who asks for cover.
 * @param {OwnDuties} data
 */
function requestRows({ person, schedules }) {
  const open = schedules
    .flatMap(({ swaps = [], names }) => swaps.map((swap) => ({ ...swap, names })))
    .filter((swap) => !swap.taken_by && swap.person !== person)
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start));
  return open
    .filter((swap) => swap === open.find((other) => other.person === swap.person))
    .map((swap) =>
      lineView(
        `${swap.names[swap.person] ?? swap.person} asks for cover`,
        spanText(swap),
        h("a.button.compact", { href: "#/on-call/me" }, "Answer"),
      ),
    );
}

/**
 * Duties and absences, by their start. Being named in a step has no start, and comes last.
 * @param {OwnDuties} data
 */
export function ownDutiesView(data) {
  const { duties, away } = data;
  const requests = requestRows(data);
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
    ...requests.slice(0, ROWS / 2),
    ...timed.slice(0, ROWS - 2).map(({ row }) => row),
    ...steps.slice(0, ROWS / 2).map(({ text }) => lineView(text, "At any time", null)),
  ];
  const total = requests.length + timed.length + steps.length;
  return listView(rows, "You have no duty in the next ten weeks.", total);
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
    return h(
      "li",
      h("strong", h("bdi", holdersText(duty, directory) || "Nobody")),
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
