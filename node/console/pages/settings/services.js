// The form for services.

import { h } from "../../ui/dom.js";
import { capitalized } from "../../ui/format.js";
import { checkbox } from "../../ui/widgets.js";
import { byName, editableList, setKey, textField } from "./controls.js";
import { severityChoices } from "./layouts.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Settings } from "../../api/types.js" */
/** @import { Layout, Value } from "./editor.js" */

const DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

function officeHours() {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return { zone, days: DAYS.slice(0, 5), from: "09:00", to: "17:00" };
}

/** @param {Value} hours */
function hoursView(hours) {
  /** @type {string[]} */
  const days = (hours.days ?? DAYS).map((/** @type {string} */ day) =>
    day.slice(0, 3).toLowerCase(),
  );
  /** @param {string} day */
  const box = (day) =>
    checkbox(capitalized(day), days.includes(day), (checked) => {
      hours.days = DAYS.filter((each) => (each === day ? checked : days.includes(each)));
    });
  return [
    h(
      "div.fields",
      textField("Time zone", hours, "zone", { placeholder: "Europe/Berlin" }),
      textField("From", hours, "from", { placeholder: "09:00" }),
      textField("To", hours, "to", { placeholder: "17:00" }),
    ),
    h("div.row.choices-row", { role: "group", "aria-label": "Days" }, DAYS.map(box)),
  ];
}

/**
 * @param {Value} service
 * @param {Resource<Settings>} settings
 */
function serviceView(service, settings) {
  const names = settings.data?.severities.map(({ name }) => name) ?? [];
  return h(
    "div.stack.tight",
    h(
      "div.fields",
      textField("Name", service, "name", { required: true }),
      textField("Policy to page", service, "policy", { required: true }),
      textField("Close after a silence of", service, "close_after", { placeholder: "Never" }),
    ),
    severityChoices("Urgent", service, "urgent", settings, names.slice(0, 2)),
    severityChoices("Opens an incident", service, "incident", settings, names.slice(0, 1)),
    checkbox("Other alerts wait for working hours", Boolean(service.hours), (checked) =>
      setKey(service, "hours", checked && officeHours()),
    ),
    service.hours && hoursView(service.hours),
  );
}

/**
 * @param {Resource<Settings>} settings
 * @returns {Layout<Value[]>}
 */
export const servicesLayout = (settings) => ({
  section: "services",
  title: "Services",
  read: (stored) => Object.entries(stored).map(([name, service]) => ({ ...service, name })),
  write: (services) => byName("services", services, (service) => service),
  view: (services) => [
    h(
      "p.muted",
      "A service owns the alerts of its tokens and rules. Urgent alerts page at any hour and " +
        "escalate. The others notify quietly.",
    ),
    editableList("service", services, (one) => serviceView(one, settings), { ordered: false }),
  ],
});
