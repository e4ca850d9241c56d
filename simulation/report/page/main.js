// The report's page: the verdict, the timeline, the events, the alerts and the run's options.

import { h, mount, redraw } from "../../../node/console/ui/dom.js";
import { plural, titleOf } from "../../../node/console/ui/format.js";
import { icon } from "../../../node/console/ui/icons.js";
import { handleShortcut } from "../../../node/console/ui/shortcuts.js";
import { badge, banner, button, card } from "../../../node/console/ui/widgets.js";
import { alertsCard } from "./alerts.js";
import { timeText } from "./describe.js";
import { detailsCard, eventsCard } from "./events.js";
import { divergence, failure, run } from "./run.js";
import { timelineCard } from "./timeline.js";
import { view } from "./view.js";

/** @import { Item } from "./run.js" */

const SHORTCUTS = [
  ["← →", "Move the window"],
  ["+ -", "Zoom"],
  ["j k", "Next or previous event"],
  ["/", "Filter"],
  ...(divergence ? [["d", "First divergence"]] : []),
  ...(failure ? [["f", "Failure"]] : []),
];

function summary() {
  const [commands, faults, acknowledged] = run.counts;
  const size = `${plural(run.nodes, "node")} for ${timeText(run.end, 3)}`;
  if (failure?.kind === "crash") return size; // The process died before it counted anything.
  const counts = [plural(commands, "command"), plural(faults, "fault")];
  const outcome = failure ? [] : [`converged ${run.converged_after / 1e6} s after healing`];
  return [size, ...counts, plural(acknowledged, "acknowledged change"), ...outcome].join(" · ");
}

/**
 * @param {Item} item
 * @param {number} span
 * @param {string} key
 */
const jumpProps = (item, span, key) => ({
  id: `to-${item.type}`,
  "aria-keyshortcuts": key,
  onclick: () => view.reveal(item, span),
});

function heading() {
  return h(
    "div.page-head",
    h(
      "div.grow",
      h(
        "div.row",
        h("h1", `Seed ${run.seed}`),
        failure ? badge("danger", "Failed") : badge("success", "Passed"),
      ),
      h("p.muted", { id: "summary" }, summary()),
    ),
    h(
      "div.row",
      failure && button([icon("alert"), "Failure"], jumpProps(failure, 10e6, "f")),
      divergence &&
        button([icon("conflict"), "First divergence"], {
          class: "primary",
          ...jumpProps(divergence, 1e6, "d"),
        }),
    ),
  );
}

function verdict() {
  if (!failure) return null;
  return banner(
    "danger",
    "alert",
    `${titleOf(failure.kind)} failure at ${timeText(failure.at)}.`,
    h("span", { id: "failure" }, `Violated property: “${failure.property}”`),
    h("p.prose", failure.detail),
    !divergence && h("p.muted", "No divergence between the stores was found."),
  );
}

function shortcuts() {
  return h(
    "ul.shortcuts.small.muted",
    { "aria-label": "Keyboard shortcuts" },
    SHORTCUTS.map(([keys, effect]) =>
      h(
        "li",
        keys.split(" ").map((key) => h("kbd", key)),
        effect,
      ),
    ),
  );
}

const page = () => [
  heading(),
  verdict(),
  timelineCard(),
  h("div.panels", eventsCard(), detailsCard()),
  alertsCard(),
  card("Options", null, h("p.card-body.mono.prose", run.options)),
  shortcuts(),
];

document.title = `Seed ${run.seed} · ${document.title}`;
addEventListener("resize", redraw);
// Alt with an arrow key navigates the browser's history.
addEventListener("keydown", (event) => event.altKey || handleShortcut(event));
mount(/** @type {Element} */ (document.getElementById("app")), page);
