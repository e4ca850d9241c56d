// The table of past alerts. Those that shared a page are one row.

import { asApiError, request } from "../../api/client.js";
import { h, redraw } from "../../ui/dom.js";
import { ago, dateTime, duration, secondsBetween } from "../../ui/format.js";
import { badge } from "../../ui/widgets.js";
import { alertPath } from "./commands.js";
import { kindsText } from "./groups.js";
import { placeView, rowView, tableView } from "./rows.js";
import { peopleText, severityView } from "./status.js";

/** @import { Alert, Firing, Person, Settings } from "../../api/types.js" */
/** @import { Line } from "./rows.js" */

/** @param {Firing} firing */
const kindOf = ({ alert }) => alert.title.replace(/ on \S+$/, "");

/** @param {(Person | null)[]} people */
const namesText = (people) =>
  peopleText([...new Map(people.flatMap((one) => (one ? [[one.id, one]] : []))).values()]);

/**
 * Those that paged nobody are one row if they are of one kind, and began in the same minute.
 * @param {Firing[]} firings
 */
export function pastGroupsOf(firings) {
  /** @type {Map<string, Firing[]>} */
  const groups = new Map();
  for (const firing of firings) {
    const { alert, page, started_at } = firing;
    const key = page ?? [kindOf(firing), alert.service, started_at.slice(0, 16)].join("\n");
    if (!groups.get(key)?.push(firing)) groups.set(key, [firing]);
  }
  return [...groups.values()];
}

/** @param {Firing[]} group */
function outcomeView(group) {
  const ends = group.map(({ ended_at }) => ended_at ?? "").sort();
  const [start] = group.map(({ started_at }) => started_at).sort();
  const paged = namesText(group.flatMap((one) => one.paged));
  const by = namesText(group.map((one) => one.acknowledged_by));
  const lasted = () => `Lasted ${duration(secondsBetween(start, ends[ends.length - 1]))}.`;
  return h(
    "p.muted",
    ends[0] ? lasted() : badge("danger", "Firing"),
    " ",
    h("bdi", `Paged ${paged || "nobody"}.`, by && ` Acknowledged by ${by}.`),
  );
}

/**
 * @param {Firing[]} group
 * @param {Settings | null} settings
 * @returns {Line}
 */
function lineOf(group, settings) {
  const { alert, started_at: time } = group[group.length - 1];
  return {
    key: `${alert.id} ${time}`,
    title: group.length > 1 ? kindsText(group.map(kindOf)) : alert.title,
    path: alertPath(alert.id),
    severity: severityView(alert.severity, settings),
    state: outcomeView(group),
    time: h("time", { datetime: time, title: dateTime(time) }, ago(time)),
  };
}

export class PastTable {
  /** @type {Map<string, Alert | null>} By id. Null until it has been loaded. */
  #alerts = new Map();
  #queue = Promise.resolve(); // One request at a time leaves connections for the rest.
  #signal;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#signal = signal;
  }

  /**
   * @param {string} label
   * @param {Firing[]} firings
   * @param {Settings | null} settings
   */
  view(label, firings, settings) {
    const rows = pastGroupsOf(firings).map((group) => {
      const line = lineOf(group, settings);
      const summary = group.length > 1 && this.#summaryOf(group);
      const details = [summary && h("span.prose", line.title), placeView(group[0].alert, settings)];
      const whole = { ...line, title: summary || line.title, details };
      return rowView(whole, group, (one) => lineOf([one], settings));
    });
    return tableView(label, rows, { state: "Outcome" });
  }

  /**
   * A history has no summaries. This is the one that the group's first and last alerts have, unless
   * they have fired again since.
   * @param {Firing[]} group
   */
  #summaryOf(group) {
    const [first, last] = [group[0], group[group.length - 1]].map(({ alert: { id }, ended_at }) => {
      const alert = this.#alert(id);
      return alert && (!ended_at || alert.reported_at <= ended_at) && alert.summary;
    });
    return first === last && first;
  }

  /** @param {string} id */
  #alert(id) {
    if (!this.#alerts.has(id)) {
      this.#alerts.set(id, null);
      const load = () =>
        request("GET", alertPath(id), { signal: this.#signal }).then((alert) => {
          this.#alerts.set(id, alert);
          redraw();
        }, asApiError); // The row keeps the alerts' names.
      this.#queue = this.#queue.then(load).then(() => {});
    }
    return this.#alerts.get(id);
  }
}
