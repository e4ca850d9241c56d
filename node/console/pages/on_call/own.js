// The signed-in person's duties, absences, requests for cover, contacts, zone and notices.

import { request } from "../../api/client.js";
import { ownTeams } from "../../api/directory.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { replaceAddress } from "../../router.js";
import { h } from "../../ui/dom.js";
import { dayStart } from "./calendar.js";
import { ContactsCard } from "./contacts.js";
import { requestsCard } from "./cover.js";
import { DutiesCard } from "./duties.js";
import { noticesCard } from "./notices.js";
import { ZoneCard } from "./zone.js";

/** @import { Directory } from "../../api/types.js" */
/** @import { TitledSchedule } from "./cover.js" */

const POLL_MS = 15_000;
const DAYS_LOADED = 70;
const SCHEDULES_MAX = 30; // Each takes a request.

/**
 * Returns the schedules in which the user has a duty, and those of their teams.
 * @param {DutiesCard} card
 * @param {Resource<Directory>} list
 * @param {AbortSignal} signal
 * @returns {Promise<TitledSchedule[]>}
 */
async function loadOwnSchedules(card, list, signal) {
  const [own, directory] = await Promise.all([card.duties.load(), list.data ?? list.load()]);
  if (!directory) return [];
  const query = { from: dayStart(0).toJSON(), to: dayStart(DAYS_LOADED).toJSON() };
  const teams = ownTeams(directory).map(({ name }) => name);
  const withDuty = directory.schedules.filter(({ name }) =>
    own?.duties.some(({ schedule }) => schedule === name),
  );
  const ofTeams = directory.schedules.filter(({ team }) => team && teams.includes(team));
  return Promise.all(
    [...new Set([...withDuty, ...ofTeams])]
      .slice(0, SCHEDULES_MAX)
      .map(async ({ name, title = name }) => ({
        ...(await request("GET", `/schedules/${name}`, { query, signal })),
        title,
      })),
  );
}

/**
 * @param {AbortSignal} signal
 * @param {URLSearchParams} query With `away`, the form for an absence opens.
 * @param {Resource<Directory>} list
 */
export function ownTab(signal, query, list) {
  /** @type {Resource<TitledSchedule[]>} */
  const schedules = new Resource(signal, () => loadOwnSchedules(duties, list, signal));
  const reload = () => schedules.load();
  const duties = new DutiesCard(signal, null, reload);
  schedules.poll(POLL_MS);
  const notices = noticesCard(signal);
  const contacts = session.current?.from_page ? null : new ContactsCard(signal);
  const zone = new ZoneCard(reload);
  if (query.has("away")) {
    replaceAddress("/on-call/me");
    // The page takes the focus once it is drawn, and the dialog must come after that.
    queueMicrotask(() => signal.aborted || duties.openAwayForm());
  }
  return (/** @type {Directory} */ directory) =>
    h(
      "div.card-grid.columns",
      h("div.stack", duties.view(directory, true), requestsCard(schedules.data ?? [], reload)),
      h(
        "div.stack",
        contacts?.view(),
        duties.duties.data && zone.view(duties.duties.data.zone),
        notices(),
      ),
    );
}
