// The forms for alert sources and heartbeats.

import { ApiError, apiUrl } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { labelLines, labelObject } from "../../ui/label_lines.js";
import { byName, editableList, linesField, textField } from "./controls.js";

/** @import { Layout, Value } from "./editor.js" */

const EXAMPLE_MAPPING = {
  title: "${check.name} is down",
  key: "${check.id}",
  status: { from: "${state}", map: { down: "firing", up: "resolved" } },
};

/** @param {Value} mapping */
const mappingText = (mapping) => JSON.stringify(mapping, null, 2);

/**
 * Throws an ApiError unless the text is a JSON object.
 * @param {string} text
 * @param {string} subject Names the text in an error.
 * @returns {Value}
 */
export function parseObject(text, subject) {
  let value;
  try {
    value = JSON.parse(text.trim());
  } catch (caught) {
    throw new ApiError(400, `${subject}: ${/** @type {Error} */ (caught).message}`);
  }
  if (value?.constructor === Object) return value;
  throw new ApiError(400, `${subject}: expected a JSON object`);
}

/**
 * Shows where a sender must send its requests.
 * @param {string} path
 * @param {string} [name]
 */
function addressView(path, name = "") {
  const url = new URL(apiUrl(`${path}/`), location.href) + name.trim().toLowerCase();
  return name && h("p.muted.small", "Its address is ", h("code.prose", url));
}

/** @param {Value} source */
const sourceView = (source) =>
  h(
    "div.stack.tight",
    textField("Name", source, "name", { required: true }),
    linesField("Mapping", source, "mapping", { required: true }),
    addressView("/alerts", source.name),
  );

/** @type {Layout<Value[]>} */
export const SOURCES = {
  section: "sources",
  title: "Sources",
  read: (stored) =>
    Object.entries(stored).map(([name, mapping]) => ({ name, mapping: mappingText(mapping) })),
  write: (sources) =>
    byName("sources", sources, ({ mapping = "" }, name) => parseObject(mapping, name)),
  view: (sources) => [
    h(
      "p.muted",
      "A mapping says where an alert's fields are in a sender's JSON. PagerDuty events, Opsgenie " +
        "alerts, Uptime Kuma, Zabbix, Sentry and CloudWatch need none.",
    ),
    editableList("source", sources, sourceView, {
      ordered: false,
      blank: { mapping: mappingText(EXAMPLE_MAPPING) },
    }),
  ],
};

/** @param {Value} heartbeat */
function heartbeatView(heartbeat) {
  const kept = ["description", "url"].filter((key) => heartbeat[key]).join(" and ");
  return h(
    "div.stack.tight",
    h(
      "div.fields",
      textField("Name", heartbeat, "name", { required: true }),
      textField("Every", heartbeat, "every", { required: true, placeholder: "5m" }),
      textField("Grace", heartbeat, "grace", { placeholder: "Automatic" }),
      textField("Severity", heartbeat, "severity", { placeholder: "error" }),
    ),
    textField("Title of the alert", heartbeat, "title", { placeholder: "Optional" }),
    linesField("Labels", heartbeat, "labels", { placeholder: "Optional, as NAME=VALUE" }),
    addressView("/alerts/heartbeats", heartbeat.name),
    kept && h("p.muted.small", `This heartbeat also sets ${kept}, which saving keeps.`),
  );
}

/** @type {Layout<Value[]>} */
export const HEARTBEATS = {
  section: "heartbeats",
  title: "Heartbeats",
  read: (stored) =>
    Object.entries(stored).map(([name, one]) => ({ ...one, name, labels: labelLines(one.labels) })),
  write: (heartbeats) =>
    byName("heartbeats", heartbeats, ({ labels, ...rest }, name) =>
      labels ? { ...rest, labels: labelObject(labels, name) } : rest,
    ),
  view: (heartbeats) => [
    h(
      "p.muted",
      "Muster raises an alert when requests to a heartbeat's address stop. To page for it, match ",
      h("code", "integration=heartbeat"),
      " in an alert rule that names a service.",
    ),
    editableList("heartbeat", heartbeats, heartbeatView, { ordered: false }),
  ],
};
