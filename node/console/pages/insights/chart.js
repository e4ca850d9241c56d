// Draws plots with Chart.js, which is loaded when the first chart is shown.

import { h, redraw } from "../../ui/dom.js";
import { duration } from "../../ui/format.js";

/** @import { Chart, ChartConfiguration } from "chart.js" */
/** @import { Plot } from "./series.js" */

const AXIS_LABEL_LENGTH_MAX = 22;
const DURATION_STEPS = [1, 5, 15, 60, 300, 900, 1800, 3600, 7200, 21_600, 43_200, 86_400];

const darkTheme = matchMedia("(prefers-color-scheme: dark)");
darkTheme.addEventListener("change", redraw);

/** @type {Promise<typeof Chart> | null} */
let library = null;

function loadLibrary() {
  library ??= new Promise((resolve, reject) => {
    const script = document.createElement("script");
    script.src = import.meta.resolve("../../vendor/chart.js");
    script.onload = () => resolve(Reflect.get(window, "Chart"));
    script.onerror = () => {
      library = null;
      script.remove();
      reject(new Error("Chart.js could not be loaded"));
    };
    document.head.append(script);
  });
  return library;
}

/** @param {string} name */
const token = (name) => getComputedStyle(document.body).getPropertyValue(`--${name}`).trim();

/** @param {Plot} plot */
const formatOf = (plot) => (/** @type {unknown} */ value) =>
  plot.seconds ? duration(Number(value)) : Number(value).toLocaleString();

/** @param {Plot} plot */
function scalesOf(plot) {
  const { stacked, labels, series } = plot;
  const top = Math.max(
    0,
    ...labels.map((_, index) =>
      series
        .map(({ values }) => values[index] ?? 0)
        .reduce((a, b) => (stacked ? a + b : Math.max(a, b)), 0),
    ),
  );
  const step = DURATION_STEPS.find((each) => top / each <= 5) ?? Math.ceil(top / 432_000) * 86_400;
  const values = {
    stacked,
    beginAtZero: true,
    grid: { color: token("line"), drawBorder: false, drawTicks: false },
    ticks: {
      padding: 8,
      maxRotation: 0,
      callback: formatOf(plot),
      ...(plot.seconds ? { stepSize: step } : { precision: 0, maxTicksLimit: 6 }),
    },
  };
  /** @param {string | number} index */
  const callback = (index) => {
    const label = labels[Number(index)];
    return label.length > AXIS_LABEL_LENGTH_MAX ? `…${label.slice(-AXIS_LABEL_LENGTH_MAX)}` : label;
  };
  const points = {
    stacked,
    grid: { display: false, borderColor: token("line") },
    ticks: { maxRotation: 0, autoSkipPadding: 16, autoSkip: plot.kind !== "bars", callback },
  };
  return plot.kind === "bars" ? { x: values, y: points } : { x: points, y: values };
}

/**
 * @param {Plot} plot
 * @returns {ChartConfiguration<"bar" | "line">}
 */
function configurationOf(plot) {
  const datasets = plot.series.map(({ name, values, color }, index) => ({
    label: name,
    data: /** @type {number[]} */ (values),
    backgroundColor: token(color ?? `series-${index + 1}`),
    borderColor: token(color ?? `series-${index + 1}`),
    ...(plot.kind === "lines"
      ? { borderWidth: 2, pointRadius: 3, spanGaps: true }
      : { borderRadius: 3, maxBarThickness: 28 }),
  }));
  const axis = plot.kind === "bars" ? "y" : "x";
  return {
    type: plot.kind === "lines" ? "line" : "bar",
    data: { labels: plot.labels, datasets },
    options: {
      animation: false,
      maintainAspectRatio: false,
      indexAxis: axis,
      interaction: { mode: "index", axis, intersect: false },
      scales: scalesOf(plot),
      plugins: {
        legend: {
          display: datasets.length > 1,
          position: "bottom",
          labels: { boxWidth: 10, boxHeight: 10, color: token("muted") },
        },
        tooltip: {
          filter: ({ raw }) => raw !== null,
          callbacks: { label: ({ dataset, raw }) => `${dataset.label}: ${formatOf(plot)(raw)}` },
        },
      },
    },
  };
}

export class ChartView {
  /** @type {Chart<"bar" | "line"> | null} */
  #chart = null;
  /** What the chart shows. It is drawn again only if this changes. */
  #drawn = "";

  /**
   * @param {Plot} plot
   * @param {string} label
   */
  view(plot, label) {
    const hook = (/** @type {HTMLCanvasElement} */ canvas) => this.#draw(canvas, plot);
    return h("div.chart", h("canvas", { role: "img", "aria-label": label, hook }));
  }

  destroy() {
    this.#chart?.destroy();
    this.#chart = null;
  }

  /**
   * @param {HTMLCanvasElement} canvas
   * @param {Plot} plot
   */
  async #draw(canvas, plot) {
    const Library = await loadLibrary().catch(() => null); // The next redraw tries again.
    const wanted = JSON.stringify([plot, darkTheme.matches]);
    if (!Library || !canvas.isConnected) return;
    if (this.#chart?.canvas === canvas && this.#drawn === wanted) return;
    this.destroy();
    this.#drawn = wanted;
    Library.defaults.color = token("muted");
    Library.defaults.font.family = token("font");
    this.#chart = new Library(canvas, configurationOf(plot));
  }
}
