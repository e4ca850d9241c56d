// One schedule's calendar, the policies, and what could keep a page from arriving.

import { apiUrl, request } from "../../api/client.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { replaceAddress } from "../../router.js";
import { h } from "../../ui/dom.js";
import { plural, shiftTime } from "../../ui/format.js";
import { banner, card, empty, iconButton, loaded, select } from "../../ui/widgets.js";
import { DAYS_SHOWN, calendarView, dayStart, nameIn, namesOn, peopleOn } from "./calendar.js";
import { heartbeatsCard } from "./heartbeats.js";
import { Maintenance } from "./maintenance.js";
import { overridesView } from "./overrides.js";
import { swapsView } from "./swaps.js";

/** @import { Directory, Names, OnCallWarning, Policy, Schedule } from "../../api/types.js" */

const POLL_MS = 5000;
const SETUP_POLL_MS = 60_000; // These requests read every schedule and policy.

/** @param {OnCallWarning} warning */
const warningView = ({ message, remedy, urgent }) =>
  banner(urgent ? "danger" : "warning", "alert", "", `${message}. ${remedy}.`);

/**
 * @param {Policy} policy
 * @param {Names} names
 */
function policyView({ name, steps, repeat, ack_timeout, delay }, names) {
  const stepViews = steps.map(({ people, schedules, next = [], wait, take_turns }) => {
    const targets = [
      ...schedules.map((schedule) => `whoever is on call for ${schedule}`),
      ...next.map((schedule) => `whoever is next in ${schedule}`),
      ...people.map((id) =>
        nameIn(names, id)
          .replace(/^@pagerduty\//, "the PagerDuty service ")
          .replace(/^@room\//, "the room "),
      ),
    ];
    const whom = take_turns ? `${targets.join(" or ")}, in turn` : targets.join(" and ");
    return h("li", `Page ${whom}, then wait ${wait}`);
  });
  return h(
    "li.stack.tight",
    { key: name },
    h("h3", name),
    delay && delay !== "0s" && h("p.muted.small", `An alert waits ${delay} before the first step.`),
    h("ol.policy-steps", stepViews),
    repeat > 0 && h("p.muted.small", `Repeats ${plural(repeat, "time")}.`),
    ack_timeout &&
      h("p.muted.small", `Pages again ${ack_timeout} after an acknowledgement, if still open.`),
  );
}

/**
 * @param {{policies: Policy[], names: Names}} data
 * @param {Directory} directory
 * @param {string} team
 */
function policiesView({ policies: all, names }, directory, team) {
  const others = directory.policies.filter((each) => each.team && each.team !== team);
  const policies = all.filter(({ name }) => !others.some((each) => each.name === name));
  if (policies.length === 0 && all.length > 0) {
    return h("p.card-body", h("a", { href: "#/on-call/policies" }, "Show the teams' policies"));
  }
  if (policies.length === 0) return h("p.card-body.muted", "There is no escalation policy yet.");
  return h(
    "ul.items",
    policies.map((policy) => policyView(policy, names)),
  );
}

/** @param {Schedule} schedule */
function dutyView({ on_call: duty, names }) {
  const verb = peopleOn(duty).length > 1 ? "are" : "is";
  return h(
    "p.card-body",
    h("strong", h("bdi", namesOn(names, duty))),
    ` ${verb} on call${duty.until ? ` until ${shiftTime(duty.until)}` : ""}.`,
    h("span.muted", ` Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. `),
    h("a", { href: apiUrl("/on-call/hours"), download: "" }, "Last month's hours (CSV)"),
  );
}

/**
 * @param {AbortSignal} signal
 * @param {import("../../router.js").Route} route
 * @param {import("../../ui/team_choice.js").TeamChoice} team
 * @param {import("../../api/resource.js").Resource<Directory>} list
 */
export function overview(signal, route, team, list) {
  let chosen = route.query.get("schedule") ?? "";
  let firstDay = 0;
  /** @type {Resource<{policies: Policy[], names: Names}>} */
  const policies = resourceAt(signal, "/policies");
  /** @type {Resource<{warnings: OnCallWarning[]}>} */
  const warnings = resourceAt(signal, "/on-call/warnings");
  /** @type {Resource<Schedule | null>} */
  const schedule = new Resource(signal, async () => {
    const all = (list.data ?? (await list.load()))?.schedules ?? [];
    if (all.length === 0) return null;
    if (!all.some(({ name }) => name === chosen)) {
      chosen = (all.find((each) => each.team === team.value) ?? all[0]).name;
    }
    const from = dayStart(firstDay).toISOString();
    const to = dayStart(firstDay + DAYS_SHOWN).toISOString();
    return request("GET", `/schedules/${chosen}`, { query: { from, to }, signal });
  });
  for (const resource of [policies, warnings]) resource.poll(SETUP_POLL_MS);
  schedule.poll(POLL_MS);
  const maintenance = new Maintenance(signal);
  const heartbeats = heartbeatsCard(signal);

  /** @param {string} name */
  function choose(name) {
    chosen = name;
    replaceAddress("/on-call", { schedule: name });
    return schedule.load();
  }

  /** @param {number} days */
  function move(days) {
    firstDay += days;
    return schedule.load();
  }

  /** @param {{schedules: {name: string}[]}} data */
  function scheduleView({ schedules }) {
    if (schedules.length === 0) {
      const text = "An operator or a team's manager adds one under Schedules.";
      return h("div.card", empty("bell", "There is no schedule yet", text));
    }
    const options = schedules.map(({ name }) => [name, name]);
    return card(
      "Schedule",
      [
        select(options, chosen, choose, { "aria-label": "Schedule" }),
        h(
          "div.row",
          iconButton("left", "Earlier", { onclick: () => move(-DAYS_SHOWN) }),
          iconButton("right", "Later", { onclick: () => move(DAYS_SHOWN) }),
        ),
      ],
      loaded(schedule, (data) => data && [dutyView(data), calendarView(data, firstDay)]),
    );
  }

  const reload = () => Promise.all([schedule.load(), warnings.load()]);
  return (/** @type {Directory} */ directory) => [
    maintenance.notice(),
    warnings.data?.warnings.filter(({ code }) => code !== "in-maintenance").map(warningView),
    schedule.data && swapsView(schedule.data, reload),
    scheduleView(directory),
    h(
      "div.card-grid",
      maintenance.view(),
      heartbeats(),
      schedule.data && overridesView(schedule.data, reload),
      card(
        "Escalation policies",
        null,
        loaded(policies, (data) => policiesView(data, directory, team.value)),
      ),
    ),
  ];
}
