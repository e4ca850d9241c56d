// The read models: totals from the built-in one, and a card for each.

import { request } from "../../api/client.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { titleOf } from "../../ui/format.js";
import { banner, loaded, pageHead, select, stats } from "../../ui/widgets.js";
import { loadSettings } from "../incident/labels.js";
import { ModelCard } from "./model_card.js";

/** @import { Model, ModelResult, Person } from "../../api/types.js" */

const LIST_POLL_MS = 2000; // The list is cheap and has the back-fill progress.
const RESULTS_EVERY_POLLS = 5; // A result costs a scan.
const PERIODS = [
  ["7", "Last 7 days"],
  ["30", "Last 30 days"],
  ["90", "Last 90 days"],
  ["", "All time"],
];

/** @param {ModelResult | null | undefined} result Of the built-in model. */
function totalsView(result) {
  /** @param {string} column */
  const sum = (column) => (result?.rows ?? []).reduce((all, row) => all + Number(row[column]), 0);
  /** @param {number} value */
  const text = (value) => (result ? value.toLocaleString() : "–");
  return stats([
    ["Incidents", text(sum("incidents"))],
    ["Still open", text(sum("incidents") - sum("resolved"))],
    ["Resolved", text(sum("resolved"))],
    ["Open follow-ups", text(sum("open_follow_ups"))],
  ]);
}

/**
 * Returns a function that names severities and people as the other pages do.
 * @param {AbortSignal} signal
 * @returns {import("./series.js").Labeler}
 */
function labeler(signal) {
  const settings = loadSettings(signal);
  /** @type {Resource<{people: Person[]}>} */
  const people = resourceAt(signal, "/people");
  void people.load();
  return (field, value) => {
    if (value === null || value === "") return "None";
    if (field === "phase") return titleOf(`${value}`);
    if (field === "hour") return `${value}:00`;
    const known =
      field === "severity"
        ? settings.data?.severities.find(({ name }) => name === value)?.label
        : people.data?.people.find(({ id }) => id === value)?.name;
    return known ?? `${value}`;
  };
}

/**
 * @param {AbortSignal} signal
 * @returns {import("../../router.js").Page}
 */
export function insightsPage(signal) {
  const label = labeler(signal);
  /** @type {Map<string, ModelCard>} */
  const cards = new Map();
  let days = "30";
  let polls = 0;

  /** @param {Model} model */
  function cardOf({ name, built_in }) {
    const card =
      cards.get(name) ?? new ModelCard(signal, name, label, () => (built_in ? { days } : {}));
    cards.set(name, card);
    return card;
  }

  const list = new Resource(signal, async () => {
    /** @type {{models: Model[]}} */
    const { models } = await request("GET", "/models", { signal });
    const due = polls++ % RESULTS_EVERY_POLLS === 0;
    for (const model of models.filter(({ state }) => state !== "invalid")) {
      const { result } = cardOf(model);
      if (due || result.data?.state !== model.state) void result.load();
    }
    return models.sort((a, b) => Number(b.built_in) - Number(a.built_in));
  }).poll(LIST_POLL_MS);

  /** @param {string} value */
  function setPeriod(value) {
    days = value;
    return cards.get("stats")?.result.load();
  }

  const view = () => [
    pageHead(
      "Insights",
      "Read models, computed from the events of all incidents.",
      h(
        "label.row",
        h("span.muted.small", "Period of the totals"),
        select(PERIODS, days, setPeriod),
      ),
    ),
    loaded(list, (models) => [
      totalsView(cards.get("stats")?.result.data),
      h(
        "div.card-grid",
        models.map((model) => cardOf(model).view(model)),
      ),
      models.length === 1 &&
        banner(
          "neutral",
          "info",
          "Ask your own questions.",
          "Declare read models in a file and run ",
          h("code", "muster apply"),
          ". Each one appears here as a chart.",
        ),
    ]),
  ];
  return { title: "Insights", view };
}
