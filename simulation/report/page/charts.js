// The two charts below the lanes: each node's clock skew, and the number of distinct stores.

import { h } from "../../../node/console/ui/dom.js";
import { duration } from "../../../node/console/ui/format.js";
import { between, nodeNames, nodeTitle, run, samples } from "./run.js";
import { LANES_END, LEFT, colorOf, width, xOf } from "./scale.js";
import { view } from "./view.js";

/** @import { Sample } from "./run.js" */
/**
 * @typedef {object} Series
 * @property {string} name
 * @property {string} color
 * @property {(sample: Sample) => number} level From 0 at the bottom to 1 at the top.
 */

const CHART_HEIGHT = 48;
const CHART_PADDING = 8;
export const CHARTS_END = LANES_END + 2 * CHART_HEIGHT;

const skewMsMax = samples.reduce((max, { skewMs }) => Math.max(max, ...skewMs.map(Math.abs)), 1);

/** @param {number} value */
const signedLog = (value) => Math.sign(value) * Math.log10(1 + Math.abs(value));

/**
 * @param {number} top
 * @param {string} title
 * @param {string} range
 * @param {Series[]} series
 */
function chart(top, title, range, series) {
  const previous = samples.findLast(({ at }) => at < view.from);
  const shown = [...(previous ? [previous] : []), ...between(samples, view.from, view.to)];
  const lines = series.map(({ name, color, level }) => {
    const steps = shown.map((sample, index) => {
      const x = Math.max(LEFT, xOf(sample.at));
      const y = top + CHART_PADDING + (1 - level(sample)) * (CHART_HEIGHT - 2 * CHART_PADDING);
      return index === 0 ? `M${x} ${y}` : `H${x}V${y}`;
    });
    const d = `${steps.join("")}H${Math.min(width, xOf(run.end))}`;
    return steps.length > 0 && h("path.series", { class: color, d }, h("title", name));
  });
  return h(
    "g",
    h("path.rule", { d: `M0 ${top}H${width}` }),
    h("text.label", { x: 16, y: top + 21 }, title),
    h("text", { x: 16, y: top + 37 }, range),
    lines,
  );
}

export function charts() {
  const skew = skewMsMax < 10_000 ? `${skewMsMax} ms` : duration(skewMsMax / 1000);
  /** @type {Series[]} */
  const clocks = nodeNames.map((name, node) => ({
    name: `${nodeTitle(name)}, on a logarithmic scale`,
    color: colorOf(node),
    level: ({ skewMs }) => 0.5 + signedLog(skewMs[node]) / signedLog(skewMsMax) / 2,
  }));
  /** @type {Series} */
  const stores = {
    name: "The number of distinct store contents. It is 1 when all nodes agree.",
    color: "states",
    level: ({ states }) => Math.max(0, states - 1) / Math.max(1, run.nodes - 1),
  };
  return [
    chart(LANES_END, "Clock skew", `±${skew}`, clocks),
    chart(LANES_END + CHART_HEIGHT, "Distinct stores", `1 to ${run.nodes}`, [stores]),
  ];
}
