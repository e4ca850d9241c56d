// Gathers alerts into the rows of a table. A row is a monitor's group, or all that one page covers.

import { request } from "../../api/client.js";
import { plural } from "../../ui/format.js";

/** @import { Query } from "../../api/client.js" */
/** @import { Alert } from "../../api/types.js" */

const ALERTS_PER_REQUEST = 1000; // The peer does nothing else during one.
const POLL_MS_PER_ALERT = 3; // The peer assesses every alert for every list.
const KINDS_NAMED = 2;

/**
 * The API lists alerts by id, so the most pressing one may be the last.
 * @param {Query} filter
 * @param {AbortSignal} signal
 */
export async function loadFiring(filter, signal) {
  /** @type {Alert[]} */
  const all = [];
  let after = "";
  do {
    const query = { ...filter, limit: ALERTS_PER_REQUEST, after };
    /** @type {{alerts: Alert[], next: string | null}} */
    const { alerts, next } = await request("GET", "/alerts", { query, signal });
    all.push(...alerts);
    after = next ?? "";
  } while (after);
  return all;
}

/**
 * Returns the pause between two loads of a list, which grows with the list.
 * @param {number} leastMs
 * @param {Alert[] | null | undefined} alerts
 */
export const pollMsFor = (leastMs, alerts) => leastMs + POLL_MS_PER_ALERT * (alerts?.length ?? 0);

/**
 * Keeps the order: a group has the place of its first alert. A group can have several pages, and a
 * page can cover several groups.
 * @param {Alert[]} alerts
 * @returns {Alert[][]}
 */
export function groupsOf(alerts) {
  /** @type {Map<string, string>} Leads from a group or a page to one that stands for it. */
  const joined = new Map();
  /** @param {string} key */
  const rootOf = (key) => {
    let root = key;
    for (let next = joined.get(root); next; next = joined.get(root)) root = next;
    if (root !== key) joined.set(key, root);
    return root;
  };
  for (const { id, group = id, page } of alerts) {
    const [one, other] = [rootOf(group), rootOf(page ? `page ${page}` : group)];
    if (one !== other) joined.set(one, other);
  }
  /** @type {Map<string, Alert[]>} */
  const groups = new Map();
  for (const alert of alerts) {
    const root = rootOf(alert.group ?? alert.id);
    if (!groups.get(root)?.push(alert)) groups.set(root, [alert]);
  }
  return [...groups.values()];
}

/**
 * Returns "NodeDown", "DiskFull, Slow" or "DiskFull, Slow and 2 other kinds".
 * @param {string[]} kinds One for each alert.
 */
export function kindsText(kinds) {
  const distinct = [...new Set(kinds)].sort();
  const rest = distinct.length - KINDS_NAMED;
  const named = distinct.slice(0, KINDS_NAMED).join(", ");
  return rest > 0 ? `${named} and ${plural(rest, "other kind")}` : named;
}

/**
 * Says what is wrong, as the alerts' page does: their summary if they share one, or else their
 * names. With a summary, `detail` has the names.
 * @param {Alert[]} alerts
 */
export function headlineOf(alerts) {
  const [{ distinct_title: title, summary }] = alerts;
  const names = alerts.length === 1 ? title : kindsText(alerts.map((one) => one.kind ?? one.title));
  const saysMore =
    summary && !names.startsWith(summary) && alerts.every((one) => one.summary === summary);
  return saysMore ? { title: summary, detail: names } : { title: names, detail: "" };
}
