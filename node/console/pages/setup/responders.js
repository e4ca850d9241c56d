// Whom a service's alerts would page now, step by step.

import { request } from "../../api/client.js";
import { memberOf } from "../../api/directory.js";
import { Resource } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { capitalized, dateTime, nameList } from "../../ui/format.js";
import { badge, card, loaded, person } from "../../ui/widgets.js";
import { isRunning, nameIn, peopleOn } from "../on_call/calendar.js";
import { namedIn, titleIn } from "../on_call/steps.js";

/** @import { Directory, Names, Policies, Policy, Schedule } from "../../api/types.js" */
/** @typedef {{steps: Policy["steps"], names: Names, schedules: Map<string, Schedule>}} Route */

const POLL_MS = 30_000; // One of the requests reads every policy.

/**
 * @param {string} target A policy or a schedule.
 * @param {AbortSignal} signal
 * @returns {Promise<Route>}
 */
async function loadRoute(target, signal) {
  /** @type {Policies} */
  const { policies, names } = await request("GET", "/policies", { signal });
  const direct = [{ people: [], schedules: [target], wait: "" }];
  /** @type {Policy["steps"]} */
  const steps = policies.find(({ name }) => name === target)?.steps ?? direct;
  const named = new Set(steps.flatMap(({ schedules, next = [] }) => [...schedules, ...next]));
  const found = await Promise.allSettled(
    [...named].map((name) => request("GET", `/schedules/${name}`, { signal })),
  );
  const schedules = new Map();
  for (const [index, name] of [...named].entries()) {
    const result = found[index];
    if (result.status === "fulfilled") schedules.set(name, result.value);
    else if (result.reason.status !== 404) throw result.reason;
  }
  return { steps, names, schedules };
}

/**
 * @param {string} name The schedule's.
 * @param {boolean} isBackup
 * @param {Route} route
 * @param {Directory} directory
 */
function holderView(name, isBackup, { schedules }, directory) {
  const { on_call, backup = [], names = {} } = schedules.get(name) ?? {};
  const shift = isBackup ? backup.find(isRunning) : on_call;
  const people = peopleOn(shift ?? {}).map((id) => [
    person({ id, name: nameIn(names, id) }),
    memberOf(directory, id)?.away && badge("warning", "Away"),
  ]);
  const link = h("a", { href: `#/on-call?schedule=${name}` }, titleIn(directory.schedules, name));
  const until = !isBackup && on_call?.until && ` until ${dateTime(on_call.until)}`;
  return h(
    "div",
    h("div.row", people.length > 0 ? people : badge("danger", "Nobody")),
    h("p.muted.small", isBackup ? "Backup for " : "On call for ", link, until),
  );
}

/**
 * @param {Route} route
 * @param {Directory} directory
 */
function routeView(route, directory) {
  const rows = route.steps.map((step, index) => [
    h("dt.muted", `Step ${index + 1}`),
    h(
      "dd.stack.tight",
      step.schedules.map((name) => holderView(name, false, route, directory)),
      step.next?.map((name) => holderView(name, true, route, directory)),
      step.people.length > 0 && h("p", capitalized(nameList(namedIn(step, route.names)))),
      step.take_turns && h("p.muted.small", "One of them, in turn"),
    ),
  ]);
  const { fallback, policies, schedules } = directory;
  const last = fallback && titleIn([...policies, ...schedules], fallback);
  return h("dl.card-body.pairs", rows, last && [h("dt.muted", "Fallback"), h("dd", last)]);
}

/**
 * @param {AbortSignal} signal
 * @param {string} target The service's policy or schedule.
 */
export function respondersCard(signal, target) {
  const route = new Resource(signal, () => loadRoute(target, signal)).poll(POLL_MS);
  return (/** @type {Directory} */ directory) =>
    card(
      "Who is on call",
      null,
      loaded(route, (data) => routeView(data, directory)),
    );
}
