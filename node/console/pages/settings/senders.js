// The forms for monitors' mappings and heartbeats.

import { ApiError, apiUrl, asApiError, request } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { labelLines, labelObject } from "../../ui/label_lines.js";
import { toast } from "../../ui/toasts.js";
import { banner, button } from "../../ui/widgets.js";
import { copyNow, heartbeatCommand, snippetView } from "../setup/connect.js";
import { byName, editableList, linesField, menu, textField } from "./controls.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory } from "../../api/types.js" */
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
 * Returns where a monitor must send its requests.
 * @param {string} path
 * @param {string} name
 */
const addressOf = (path, name) =>
  new URL(apiUrl(`${path}/`), location.href) + name.trim().toLowerCase();

/** @param {Value} source */
const sourceView = (source) =>
  h(
    "div.stack.tight",
    textField("Name", source, "name", { required: true }),
    linesField("Mapping", source, "mapping", { required: true }),
    source.name &&
      h("p.muted.small", "Its address is ", h("code.prose", addressOf("/alerts", source.name))),
  );

/** @type {Layout<Value[]>} */
export const SOURCES = {
  section: "sources",
  title: "Monitors",
  read: (stored) =>
    Object.entries(stored).map(([name, mapping]) => ({ name, mapping: mappingText(mapping) })),
  write: (sources) =>
    byName("monitors", sources, ({ mapping = "" }, name) => parseObject(mapping, name)),
  view: (sources) => [
    h(
      "p.muted",
      "A mapping says where an alert's fields are in a monitor's message. The monitors that a " +
        "service's page lists need none.",
    ),
    editableList("monitor", sources, sourceView, {
      ordered: false,
      blank: { mapping: mappingText(EXAMPLE_MAPPING) },
    }),
  ],
};

/**
 * @param {Value} heartbeat
 * @param {Map<string, string>} tokens The new ones, by the heartbeat's address.
 */
function curlView({ name, service }, tokens) {
  const url = addressOf("/alerts/heartbeats", name);
  const token = tokens.get(url);
  const command = heartbeatCommand(url, token);
  const onclick = () =>
    request("POST", `/services/${service}/tokens`, { body: {} }).then(
      (granted) => tokens.set(url, granted.token),
      (error) => toast(asApiError(error).message, { failed: true }),
    );
  return [
    h("p.muted.small", "Let the job run this after a success, or with /fail after a failure:"),
    snippetView(`Command for ${name}`, command),
    token
      ? copyNow(command)
      : service && h("div", button("Create its token", { class: "compact", onclick })),
  ];
}

/**
 * @param {Value} heartbeat
 * @param {Directory["services"]} services
 * @param {Map<string, string>} tokens
 */
function heartbeatView(heartbeat, services, tokens) {
  const none = ["", heartbeat.isNew && services[0] ? "Choose one" : "None: the rules decide"];
  const kept = ["days", "description", "url"].filter((key) => heartbeat[key]).join(" and ");
  return h(
    "div.stack.tight",
    h(
      "div.fields",
      textField("Name", heartbeat, "name", { required: true }),
      textField("Every", heartbeat, "every", { required: true, placeholder: "5m" }),
      textField("Grace", heartbeat, "grace", { placeholder: "Automatic" }),
      textField("Severity", heartbeat, "severity", { placeholder: "error" }),
    ),
    menu("Service", heartbeat, "service", [
      none,
      ...services.map(({ name, title }) => [name, title ?? name]),
    ]),
    textField("Title of the alert", heartbeat, "title", { placeholder: "Optional" }),
    linesField("Labels", heartbeat, "labels", { placeholder: "Optional, as NAME=VALUE" }),
    heartbeat.name && curlView(heartbeat, tokens),
    kept && h("p.muted.small", `This heartbeat also sets ${kept}, which saving keeps.`),
  );
}

/** @param {[string, Value]} entry */
const readHeartbeat = ([name, one]) => ({ ...one, name, labels: labelLines(one.labels) });

/**
 * @param {Value} heartbeat
 * @param {string} name
 * @param {Directory | null} directory
 */
function writeHeartbeat({ labels, isNew, ...rest }, name, directory) {
  if (isNew && !rest.service && directory?.services.length !== 0) {
    throw new ApiError(400, `${name}: choose the service to page`);
  }
  return labels ? { ...rest, labels: labelObject(labels, name) } : rest;
}

/**
 * A new heartbeat needs a service, unless the cluster has none.
 * @param {Resource<Directory>} directory
 * @returns {Layout<Value[]>}
 */
export function heartbeatsLayout(directory) {
  const tokens = new Map();
  return {
    section: "heartbeats",
    title: "Heartbeats",
    read: (stored) => Object.entries(stored).map(readHeartbeat),
    write: (heartbeats) =>
      byName("heartbeats", heartbeats, (one, name) => writeHeartbeat(one, name, directory.data)),
    view(heartbeats) {
      const services = directory.data?.services ?? [];
      return [
        h("p.muted", "When requests to a heartbeat's address stop, Muster alerts its service."),
        editableList("heartbeat", heartbeats, (one) => heartbeatView(one, services, tokens), {
          ordered: false,
          blank: { isNew: true },
        }),
      ];
    },
  };
}

/** @type {Set<string>} These stay in the form if they get a service, so that their commands do. */
const savedHere = new Set();

/** @param {Value} heartbeat */
const isShown = ({ name, service }) => !service || savedHere.has(name);

/**
 * Shows only the heartbeats without a service, and keeps the others.
 * @param {Resource<Directory>} directory
 * @returns {Layout<Value[]>}
 */
export function looseHeartbeatsLayout(directory) {
  const all = heartbeatsLayout(directory);
  const link = { href: "#/on-call/services" };
  return {
    ...all,
    read: (stored) => all.read(stored).filter(isShown),
    write(form, stored) {
      const section = all.write(
        [...all.read(stored).filter((one) => !isShown(one)), ...form],
        stored,
      );
      for (const name of Object.keys(all.write(form, stored) ?? {})) savedHere.add(name);
      return section;
    },
    view: (form) => [
      banner(
        "info",
        "info",
        "",
        "A heartbeat with a service is on ",
        h("a", link, "its page"),
        ".",
      ),
      all.view(form),
    ],
  };
}
