// The text for times and for the items of a run.

import { plural } from "../../../node/console/ui/format.js";
import { between, changes, nodeNames } from "./run.js";

/** @import { Change, Item, Message } from "./run.js" */
/**
 * @typedef {object} Comparison Two values of one path.
 * @property {string} path
 * @property {[name: string, value: string]} left
 * @property {[name: string, value: string]} right
 *
 * @typedef {object} Description
 * @property {string} title
 * @property {string} text
 * @property {Comparison} [comparison]
 */

// A commit this soon after a message arrives is shown with the message.
const COMMIT_WITHIN_MS = 50;

/**
 * Titles by the trace's name for an event. Other events show that name.
 * @type {Record<string, string>}
 */
const EVENT_TITLES = {
  "is asked": "Request",
  answers: "Reply",
  starts: "Started",
  dies: "Stopped",
  notes: "Log message",
  dials: "Dialing",
  "dialled in vain": "Dial failed",
  "gets a link": "Link opened",
  "closes a link": "Link closed",
  "loses a link": "Link lost",
  "loses a client": "Client disconnected",
  "calls Slack": "Slack call",
  "hears Slack": "Slack response",
  "fetches a picture": "Picture requested",
  "gets a picture": "Picture received",
  "posts a webhook": "Webhook sent",
  "hears a webhook": "Webhook response",
  "measures itself": "Resource usage sampled",
  drains: "Draining",
  "drains a stream": "Stream drained",
  "cannot read its store": "Store unreadable",
};

/**
 * Formats a time like the simulator does, as in "1:05.000250".
 * @param {number} at
 * @param {number} digits The number of decimal places, up to 6.
 */
export function timeText(at, digits = 6) {
  const seconds = `${Math.floor(at / 1e6) % 60}`.padStart(2, "0");
  const fraction = `${Math.floor(at % 1e6)}`.padStart(6, "0").slice(0, digits);
  return `${Math.floor(at / 60e6)}:${seconds}${fraction && `.${fraction}`}`;
}

/** @param {string} value */
export const valueText = (value) => value || "(no value)";

/** @param {Change} change */
const changeText = ({ field, before, after }) =>
  `${field}: ${valueText(before)} → ${valueText(after)}`;

/** @param {Message} message */
function deliveryText({ at, to, arrived, bytes }) {
  const size = `${plural(bytes, "byte")}, encrypted.`;
  if (arrived === null) return `${size} Lost, or still in transit when the run ended.`;
  const later = between(changes, arrived, arrived + COMMIT_WITHIN_MS * 1000);
  const stored = later.filter(({ node }) => node === to);
  const commit = stored.filter((change) => change.at === stored[0].at);
  return [
    `${size} Arrived at ${timeText(arrived)}, after ${(arrived - at) / 1000} ms.`,
    commit.length === 0
      ? `The receiver stored nothing in the next ${COMMIT_WITHIN_MS} ms.`
      : `The receiver's next commit, at ${timeText(commit[0].at)}:`,
    ...commit.map(changeText),
  ].join("\n");
}

/**
 * @param {Item} item
 * @returns {Description}
 */
export function describe(item) {
  switch (item.type) {
    case "fault":
      return { title: "Fault", text: item.text };
    case "command":
      return { title: "Command", text: item.text };
    case "event":
      return { title: EVENT_TITLES[item.what] ?? item.what, text: item.text };
    case "message":
      return { title: `Message to ${nodeNames[item.to]}`, text: deliveryText(item) };
    case "change":
      return {
        title: item.afterRestart ? "Changed by restart" : "Stored",
        text: changeText(item),
        comparison: {
          path: item.field,
          left: ["before", item.before],
          right: ["after", item.after],
        },
      };
    case "failure":
      if (item.property === "") return { title: "Failure", text: item.detail };
      return { title: "Failure", text: `Violated property: ${item.property}\n${item.detail}` };
    case "divergence":
      return {
        title: "First divergence",
        text: item.why,
        comparison: {
          path: item.field,
          left: [item.left, item.left_value],
          right: [item.right, item.right_value],
        },
      };
  }
}

/**
 * Returns the name of the node that an item belongs to, or "".
 * @param {Item} item
 */
export const nodeOf = (item) => ("node" in item ? nodeNames[item.node] : "");
