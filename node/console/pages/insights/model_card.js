// One read model, as a chart or a table.

import { apiUrl } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { titleOf } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, empty, loaded, scrollable, segments, select, stats } from "../../ui/widgets.js";
import { ChartView } from "./chart.js";
import { columnsOf, columnTitle, measureText, plotOf } from "./series.js";

/** @import { Query } from "../../api/client.js" */
/** @import { Resource } from "../../api/resource.js" */
/** @import { Model, ModelResult } from "../../api/types.js" */
/** @import { Labeler } from "./series.js" */

const TABLE_ROWS_MAX = 200;

/** @param {Model} model */
function backFillView({ progress }) {
  return (
    progress &&
    h(
      "label.back-fill.stack.tight.small",
      `Back-filling: ${progress.done.toLocaleString()} of ${progress.total.toLocaleString()} ` +
        "channels are done. The figures are partial.",
      h("progress", { max: Math.max(1, progress.total), value: progress.done }),
    )
  );
}

export class ModelCard {
  #chart = new ChartView();
  #mode = "chart";
  #measure = "";
  #path;
  #label;
  #query;

  /**
   * @param {AbortSignal} signal
   * @param {string} name
   * @param {Labeler} label
   * @param {() => Query} query
   */
  constructor(signal, name, label, query) {
    this.#path = `/models/${encodeURIComponent(name)}`;
    this.#label = label;
    this.#query = query;
    /** @type {Resource<ModelResult>} */
    this.result = resourceAt(signal, this.#path, query);
    signal.addEventListener("abort", () => this.destroy());
  }

  destroy() {
    this.#chart.destroy();
  }

  /** @param {Model} model */
  view(model) {
    const title = model.built_in ? "Incidents by severity" : titleOf(model.name);
    const csv = apiUrl(this.#path, { format: "csv", ...this.#query() });
    const valid = model.state !== "invalid";
    return h(
      "section.card.model",
      { key: model.name, "aria-label": title },
      h(
        "div.card-head",
        h(
          "div",
          h("h2", title),
          h(
            "p.muted.small.prose",
            model.built_in
              ? "Incidents declared in the chosen period"
              : model.definition?.description,
          ),
        ),
        model.state === "catching_up" && badge("warning", "Catching up"),
        valid &&
          h(
            "a.button.quiet.compact",
            { href: csv, download: `${model.name}.csv`, "aria-label": `CSV of ${title}` },
            icon("download"),
            "CSV",
          ),
      ),
      backFillView(model),
      valid
        ? loaded(this.result, (result) => this.#content(result, title))
        : empty("alert", "This peer does not run the model", model.error, null, "danger"),
    );
  }

  /**
   * @param {ModelResult} result
   * @param {string} title
   */
  #content(result, title) {
    const { groups, measures } = columnsOf(result);
    if (result.rows.length === 0) {
      const incidents = h("a.button", { href: "#/incidents" }, "See the incidents");
      return empty("chart", "No data yet", "No recorded event matches this model.", incidents);
    }
    if (groups.length === 0) {
      return h(
        "div.card-body",
        stats(measures.map((name) => [columnTitle(name), measureText(name, result.rows[0][name])])),
      );
    }
    const measure = measures.includes(this.#measure) ? this.#measure : measures[0];
    const isChart = this.#mode === "chart";
    return h(
      "div.card-body.stack",
      h(
        "div.row.model-controls",
        segments(
          `View of ${title}`,
          [
            ["chart", "Chart"],
            ["table", "Table"],
          ],
          this.#mode,
          (mode) => (this.#mode = mode),
        ),
        isChart &&
          (measures.length > 1
            ? select(
                measures.map((name) => [name, columnTitle(name)]),
                measure,
                (name) => (this.#measure = name),
                { "aria-label": `Figure of ${title}` },
              )
            : h("span.muted.small", columnTitle(measure))),
      ),
      isChart ? this.#chartOf(result, measure) : this.#tableOf(result, title),
    );
  }

  /**
   * @param {ModelResult} result
   * @param {string} measure
   */
  #chartOf(result, measure) {
    const plot = plotOf(result, measure, this.#label);
    const subject = `${columnTitle(measure)} by ${columnsOf(result).groups.join(" and ")}`;
    return [
      this.#chart.view(plot, `${subject}. The table view has the figures.`),
      plot.omitted && h("p.muted.small", "The chart leaves out the smallest or oldest groups."),
    ];
  }

  /**
   * @param {ModelResult} result
   * @param {string} title
   */
  #tableOf(result, title) {
    const { groups, measures } = columnsOf(result);
    const { rows } = result;
    return [
      h(
        "div.table-wrap.model-table",
        scrollable(title),
        h(
          "table.table",
          h(
            "thead",
            h(
              "tr",
              groups.map((name) => h("th", { scope: "col" }, columnTitle(name))),
              measures.map((name) => h("th.number", { scope: "col" }, columnTitle(name))),
            ),
          ),
          h(
            "tbody",
            rows.slice(0, TABLE_ROWS_MAX).map((row) =>
              h(
                "tr",
                groups.map((name) => h("td.nowrap", this.#label(name, row[name]))),
                measures.map((name) => h("td.number.nowrap", measureText(name, row[name]))),
              ),
            ),
          ),
        ),
      ),
      rows.length > TABLE_ROWS_MAX &&
        h(
          "p.muted.small",
          `The first ${TABLE_ROWS_MAX} of ${rows.length.toLocaleString()} rows. The CSV has all.`,
        ),
    ];
  }
}
