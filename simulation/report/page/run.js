// The run, decoded from the JSON that simulation/report/page_data.cc writes into the page.
// Times are microseconds since the start of the run. Nodes are indexes.

import { titleOf } from "../../../node/console/ui/format.js";

/**
 * @typedef {"cut" | "link" | "pause" | "crash" | "disk" | "clock" | "broken"} FaultGroup
 * @typedef {{at: number, kind: string, property: string, detail: string}} Failure
 *
 * @typedef {object} Divergence
 * @property {number} at
 * @property {string} why
 * @property {string} field
 * @property {string} left
 * @property {string} left_value
 * @property {string} right
 * @property {string} right_value
 *
 * @typedef {{at_us: number, person: string}} Contact
 * @typedef {object} PagedAlert
 * @property {string} title
 * @property {number | null} fired_us A heartbeat has none.
 * @property {number | null} time_to_page_us
 * @property {Contact[]} pages
 * @property {Contact[]} answers
 *
 * @typedef {{at: number, person: string, context: string, typed: string, shown: string}} Entry
 * @typedef {{entries: Entry[], left_out: number}} Transcript The middle is left out.
 * @typedef {{place: string, subject: string, states: string}} Difference
 *
 * @typedef {object} Partition See DiagramPartition in simulation/core/diagram_summary.h.
 * @property {number} began
 * @property {number} ended
 * @property {"healed" | "removal" | "never"} ending
 * @property {string} sides
 * @property {number} sides_since
 * @property {Difference[]} differences
 * @property {number} left_out The number of further differences.
 * @property {number} other_values
 * @property {number} records
 * @property {number | null} converged
 * @property {boolean} lost_data
 * @property {string[]} obstacles
 *
 * @typedef {object} Encoded
 * @property {string} title
 * @property {"node" | "peer"} noun
 * @property {string[]} names The names of the nodes.
 * @property {number} nodes
 * @property {number} end
 * @property {number | null} healed When a plan's faults ended, except for permanent ones.
 * @property {Transcript[]} people
 * @property {Transcript | null} steps All steps of a scenario.
 * @property {number} commands_left_out
 * @property {Partition[]} partitions
 * @property {number} partitions_left_out
 * @property {{channel: string, text: string}[]} boards
 * @property {number} boards_left_out
 * @property {string} options
 * @property {[commands: number, faults: number, acknowledged: number] | null} counts
 * @property {[events: number, messages: number, changes: number]} left_out
 * @property {Failure | null} failure
 * @property {Divergence | null} divergence
 * @property {PagedAlert[]} alerts
 * @property {string} alert_summary
 * @property {string[]} whats The names of events.
 * @property {string[]} fields The names of stored values.
 * @property {[number, number, FaultGroup, number[], string][]} faults
 * @property {[number, number, string][]} commands
 * @property {[number, number, number, string][]} events
 * @property {[number, number, number, number, number][]} messages
 * @property {[number, number, number, string, string, 0 | 1][]} changes
 * @property {[number, number, number[]][]} samples
 */

/** @type {Encoded} */
export const run = JSON.parse(document.getElementById("run")?.textContent ?? "");

export const nodeNames = run.names;

/** @param {string} name */
export const nodeTitle = (name) => `${titleOf(run.noun)} ${name}`;

export const faults = run.faults.map(([at, lasts, group, nodes, text]) => ({
  type: /** @type {const} */ ("fault"),
  at,
  until: group === "broken" ? run.end : Math.min(at + lasts, run.healed ?? run.end),
  group,
  nodes: nodes.length > 0 ? nodes : [...nodeNames.keys()],
  text,
}));

export const commands = run.commands.map(([at, node, text]) => ({
  type: /** @type {const} */ ("command"),
  at,
  node,
  text,
}));

export const events = run.events.map(([at, node, what, text]) => ({
  type: /** @type {const} */ ("event"),
  at,
  node,
  what: run.whats[what],
  text,
}));

export const messages = run.messages.map(([node, to, at, arrived, bytes]) => ({
  type: /** @type {const} */ ("message"),
  at,
  node,
  to,
  arrived: arrived < 0 ? null : arrived,
  bytes,
}));

export const changes = run.changes.map(([at, node, field, before, after, wentBack]) => ({
  type: /** @type {const} */ ("change"),
  at,
  node,
  field: run.fields[field],
  before,
  after,
  afterRestart: wentBack === 1,
}));

export const samples = run.samples.map(([at, states, skewMs]) => ({ at, states, skewMs }));

export const failure = run.failure && { type: /** @type {const} */ ("failure"), ...run.failure };

export const divergence = run.divergence && {
  type: /** @type {const} */ ("divergence"),
  ...run.divergence,
};

/**
 * @typedef {typeof faults[number]} Fault
 * @typedef {typeof events[number]} NodeEvent
 * @typedef {typeof messages[number]} Message
 * @typedef {typeof changes[number]} Change
 * @typedef {typeof samples[number]} Sample
 * @typedef {Fault | typeof commands[number] | NodeEvent | Message | Change
 *   | NonNullable<typeof failure | typeof divergence>} Item Anything that can be selected.
 */

/** The periods in which a node was not running. */
export const outages = findOutages();

function findOutages() {
  /** @type {{node: number, at: number, until: number}[]} */
  const found = [];
  /** @type {Map<number, {until: number}>} */
  const open = new Map();
  for (const { at, node, what } of events) {
    const outage = open.get(node);
    if (what === "dies" && !outage) {
      found.push({ node, at, until: run.end });
      open.set(node, found[found.length - 1]);
    } else if (what === "starts" && outage) {
      outage.until = at;
      open.delete(node);
    }
  }
  return found;
}

/**
 * Returns the rows from time `from` to time `to`, inclusive.
 * @template {{at: number}} Row
 * @param {Row[]} rows Sorted by time.
 * @param {number} from
 * @param {number} to
 */
export function between(rows, from, to) {
  /** @param {(at: number) => boolean} isBefore */
  const search = (isBefore) => {
    let [low, high] = [0, rows.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (isBefore(rows[middle].at)) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  return rows.slice(
    search((at) => at < from),
    search((at) => at <= to),
  );
}
