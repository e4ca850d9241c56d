// The form of a service.

import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { labelLines, parseMatch } from "../../ui/label_lines.js";
import { checkbox, field, select } from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { fold } from "../on_call/fold.js";
import { editableList, linesField, setKey, textField } from "../settings/controls.js";
import { severityChoices } from "../settings/layouts.js";
import { DAYS, browserZone, hoursFields, teamField, zoneField } from "./controls.js";
import { defaultOwner } from "./schedule.js";

/** @import { Directory } from "../../api/types.js" */
/** @import { Value } from "../settings/editor.js" */

const CLOSE_AFTER = "Close when no longer reported for";

const officeHours = () => ({
  zone: browserZone(),
  days: DAYS.slice(0, 5),
  from: "09:00",
  to: "17:00",
});

/**
 * @param {Value} service
 * @param {Directory} directory
 */
function policyField(service, { policies, schedules }) {
  const current = `${service.policy ?? ""}`.toLowerCase();
  const options = new Map([[current, current ? `${current} (does not exist)` : "Choose one"]]);
  for (const { name, title } of schedules) options.set(name, `Whoever is on call for ${title}`);
  for (const { name, title } of policies) options.set(name, `The policy ${title}`);
  const choose = (/** @type {string} */ name) => setKey(service, "policy", name);
  return field("Pages", select([...options], current, choose, { required: true }));
}

/**
 * The form has the holidays as one text.
 * @param {Value} owner A service or a route.
 */
function readHours(owner) {
  const holidays = owner.hours?.holidays && [owner.hours.holidays].flat().join(", ");
  return holidays ? { ...owner, hours: { ...owner.hours, holidays } } : owner;
}

/**
 * @param {Value} owner A service or a route.
 * @returns {Value}
 */
function writeHours(owner) {
  if (!owner.hours) return owner;
  const holidays = `${owner.hours.holidays ?? ""}`.match(/[^\s,;]+/g) ?? undefined;
  return { ...owner, hours: { ...owner.hours, holidays } };
}

/** @param {Value} route */
const readRoute = (route) => ({ ...readHours(route), match: labelLines(route.match) });

/**
 * @param {Value} route
 * @param {number} index
 */
const writeRoute = ({ match = "", policy, service, notify, confirmed, ...rest }, index) => ({
  ...writeHours(rest),
  match: parseMatch(match, `route ${index + 1}`),
  ...(notify === false ? { notify, confirmed } : { policy, service }),
});

/** @param {Value} hours */
function hoursView(hours) {
  const year = new Date().getFullYear();
  const placeholder = `None, or such as ${year}-12-25, ${year + 1}-01-01`;
  return [
    zoneField(hours),
    (hours.periods ?? [hours]).map(hoursFields),
    textField("Holidays, on which these hours do not apply", hours, "holidays", { placeholder }),
  ];
}

/**
 * @param {Value} route
 * @param {Directory} directory
 */
const routeView = (route, directory) =>
  h(
    "div.stack.tight",
    linesField("Labels to match", route, "match", { placeholder: "All alerts, or as env=staging" }),
    route.notify !== false && [
      route.service
        ? textField("Passes them to the service", route, "service", { required: true })
        : (route.policy || !route.close_after) && policyField(route, directory),
      route.close_after && textField(CLOSE_AFTER, route, "close_after"),
    ],
    checkbox("Only at certain hours", Boolean(route.hours), (checked) =>
      setKey(route, "hours", checked && officeHours()),
    ),
    route.hours && hoursView(route.hours),
    checkbox("Page nobody", route.notify === false, (checked) => (route.notify = !checked)),
    route.notify === false &&
      "confirmed" in route &&
      checkbox("Confirmed: not even for critical alerts", route.confirmed, (checked) => {
        route.confirmed = checked;
      }),
  );

/**
 * @param {Value} service
 * @param {string[]} rooms
 */
function roomsField(service, rooms) {
  const chosen = [service.rooms ?? []].flat();
  /** @param {string} room */
  const box = (room) =>
    checkbox(room, chosen.includes(room), (checked) => {
      service.rooms = [...chosen.filter((each) => each !== room), ...(checked ? [room] : [])];
    });
  const group = { role: "group", "aria-label": "Rooms" };
  return rooms.length > 0 && h("div.row.choices-row", group, "Also tell:", rooms.map(box));
}

/** @param {Value} service */
const workingHoursFields = (service) => [
  checkbox("Other alerts wait for working hours", Boolean(service.hours), (checked) =>
    setKey(service, "hours", checked && officeHours()),
  ),
  service.hours && [
    hoursView(service.hours),
    checkbox("Urgent alerts wait too", Boolean(service.hours.hold_urgent), (checked) =>
      setKey(service.hours, "hold_urgent", checked),
    ),
  ],
];

/**
 * @param {import("./editor.js").Form} form
 * @param {Directory} directory
 */
const rareFields = ({ value, before }, directory) => [
  fold(
    "Routes",
    before.routes.length,
    h("p.muted.small", "A route sends some alerts elsewhere. The first that matches counts."),
    editableList("route", value.routes, (route) => routeView(route, directory)),
  ),
  fold(
    "More settings",
    ["grouping", "rooms", "close_after", "channel", "trial"].some((key) => before[key]),
    checkbox("Group its alerts", Boolean(value.grouping), (checked) =>
      setKey(value, "grouping", checked && {}),
    ),
    value.grouping &&
      h(
        "div.fields.wide",
        textField("By these labels", value.grouping, "labels", { placeholder: "All in one" }),
        textField("Time between a group's pages", value, "group_interval", { placeholder: "5m" }),
      ),
    roomsField(value, directory.rooms),
    h(
      "div.fields.wide",
      textField(CLOSE_AFTER, value, "close_after", { placeholder: "Never" }),
      session.hasSlack && textField("Slack channel ID", value, "channel", { placeholder: "None" }),
    ),
    (session.isOperator || value.trial) &&
      checkbox("Trial: only record whom it would page", Boolean(value.trial), (checked) =>
        setKey(value, "trial", checked),
      ),
  ),
];

/**
 * @param {AbortSignal} signal
 * @returns {import("./editor.js").Kind}
 */
export function serviceKind(signal) {
  const settings = loadSettings(signal);
  const highest = (/** @type {number} */ count) =>
    settings.data?.severities.slice(0, count).map(({ name }) => name) ?? [];
  return {
    section: "services",
    noun: "service",
    blank: defaultOwner,
    read: ({ routes = [], group_by, ...rest }) => ({
      ...readHours(rest),
      routes: routes.map(readRoute),
      grouping: group_by && { labels: [group_by].flat().join(", ") },
    }),
    write: ({ routes, grouping, group_interval, ...rest }) => ({
      ...writeHours(rest),
      ...(routes[0] && { routes: routes.map(writeRoute) }),
      ...(grouping && { group_by: grouping.labels?.match(/[^\s,]+/g) ?? [], group_interval }),
    }),
    fields: (form, directory) => [
      h("div.fields.wide", policyField(form.value, directory), teamField(form.value, directory)),
      severityChoices("Urgent", form.value, "urgent", settings, highest(2)),
      severityChoices("Opens an incident", form.value, "incident", settings, highest(1)),
      h("p.muted.small", "Urgent alerts page at any hour and escalate. The others notify quietly."),
      workingHoursFields(form.value),
      rareFields(form, directory),
    ],
    saved: async (_, name) => `/on-call/services/${name}`,
  };
}
