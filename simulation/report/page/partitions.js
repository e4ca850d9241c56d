// For each partition: how the sides differed, and how long they took to converge.

import { h } from "../../../node/console/ui/dom.js";
import { plural } from "../../../node/console/ui/format.js";
import { button, card } from "../../../node/console/ui/widgets.js";
import { timeText } from "./describe.js";
import { firstAndRest } from "./fold.js";
import { faults, run } from "./run.js";
import { scrollToTimeline } from "./timeline.js";
import { view } from "./view.js";

/** @import { Difference, Partition } from "./run.js" */

// Further ones start folded.
const OPEN_PARTITIONS = 4;
const OPEN_DIFFERENCES = run.partitions.length > 1 ? 4 : 10;

const ENDINGS = {
  healed: "healing",
  removal: `the removal of a ${run.noun}`,
  never: "the end of the run",
};

/** @param {number} micros */
const lengthText = (micros) =>
  micros < 1e6 ? `${Math.ceil(micros / 1e3)} ms` : `${(micros / 1e6).toFixed(1)} s`;

/** Returns the faults between a partition's end and its convergence. */
function obstaclesOf(/** @type {Partition} */ { ending, ended, converged, obstacles }) {
  if (ending === "never" || converged === ended) return [];
  // The recorder does not see these kinds, so they come from the plan.
  const planned = faults.filter(
    ({ group, at, until }) =>
      (group === "link" || group === "disk") && at < (converged ?? run.end) && until > ended,
  );
  return [...obstacles, ...planned.map(({ text }) => text)];
}

/** @param {Partition} partition */
function outcomeText({ ending, ended, converged, lost_data }) {
  if (ending === "never") return "It had not healed when the run ended.";
  const after = `${lengthText((converged ?? run.end) - ended)} after ${ENDINGS[ending]}`;
  if (converged === null) return `Not converged when the run ended, ${after}.`;
  if (lost_data) return `The ${run.noun}s agreed ${after}, but some data was lost or had expired.`;
  return converged === ended ? "There was nothing to catch up on." : `Converged ${after}.`;
}

/** @param {Difference[]} differences */
const differencesView = (differences) =>
  h(
    "ul.differences",
    differences.map(({ place, subject, states }) =>
      h("li.prose", place && h("span.muted", place, " "), h("bdi", subject), ": ", states),
    ),
  );

/** @param {Partition} partition */
function unnamedText({ differences, left_out, other_values, records }) {
  const counts = [
    left_out && plural(left_out, "further difference"),
    records && plural(records, "timeline record"),
    other_values && plural(other_values, "other stored value"),
  ].filter(Boolean);
  if (counts.length > 0) return `Not listed: ${counts.join(", ")}.`;
  return differences.length === 0 && "None.";
}

/** @param {Partition} partition */
function partitionView(partition) {
  const { began, ended, ending, sides, sides_since, differences } = partition;
  const obstacles = obstaclesOf(partition);
  const key = `partition ${run.partitions.indexOf(partition)}`;
  const onclick = () => {
    view.moveTo(ended, 10e6);
    scrollToTimeline();
  };
  return h(
    "div.partition.stack.tight",
    h(
      "div.row",
      h("h3", sides),
      h(
        "span.muted.small",
        `${timeText(began, 3)} – ${timeText(ended, 3)}`,
        sides_since > began && `, with these sides from ${timeText(sides_since, 3)}`,
      ),
      button("Show its end", { class: "compact", onclick }),
    ),
    h(
      "p",
      h("strong", outcomeText(partition)),
      obstacles.length > 0 && ` Another fault intervened: ${obstacles.join("; ")}.`,
    ),
    h("p.muted.small", `Differences just before ${ENDINGS[ending]}:`),
    differences.length > 0 && firstAndRest(key, differences, OPEN_DIFFERENCES, differencesView),
    h("p.muted.small", unnamedText(partition)),
  );
}

/** Sums up the partitions for the verdict. */
export function partitionsText() {
  const { partitions, partitions_left_out } = run;
  if (partitions.length === 0) return "There was no partition.";
  if (partitions.length === 1) return `1 partition. ${outcomeText(partitions[0])}`;
  const times = partitions.flatMap(({ ended, converged, lost_data }) =>
    converged === null || lost_data ? [] : [converged - ended],
  );
  const all = `${partitions_left_out > 0 ? "the first " : ""}${partitions.length} partitions`;
  const longest = times.length > 0 ? `, within ${lengthText(Math.max(...times))} of healing` : "";
  const isDelayed = partitions.some((partition) => obstaclesOf(partition).length > 0);
  const note = isDelayed ? " Other faults intervened." : "";
  return `All data reached every ${run.noun} after ${times.length} of ${all}${longest}.${note}`;
}

export function partitionsCard() {
  const { partitions, partitions_left_out } = run;
  if (partitions.length === 0) return null;
  return card(
    "Partitions",
    h("span.muted.small", `Timed until every ${run.noun} has what the others held at healing`),
    h(
      "div.card-body.stack",
      firstAndRest("partitions", partitions, OPEN_PARTITIONS, (some) =>
        h("div", some.map(partitionView)),
      ),
    ),
    partitions_left_out > 0 &&
      h("p.note", `Omitted: ${plural(partitions_left_out, "later partition")}.`),
  );
}
