// The report's page: the verdict, what people saw, the partitions, the boards and the timeline.

import { h, mount, redraw } from "../../../node/console/ui/dom.js";
import { plural, titleOf } from "../../../node/console/ui/format.js";
import { icon } from "../../../node/console/ui/icons.js";
import { handleShortcut } from "../../../node/console/ui/shortcuts.js";
import { badge, banner, button, card } from "../../../node/console/ui/widgets.js";
import { alertsCard } from "./alerts.js";
import { timeText } from "./describe.js";
import { detailsCard, eventsCard } from "./events.js";
import { partitionsCard, partitionsText } from "./partitions.js";
import { boardsCard, peopleCard } from "./people.js";
import { divergence, failure, run } from "./run.js";
import { scrollToTimeline, timelineCard } from "./timeline.js";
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
  const size = `${plural(run.nodes, run.noun)} for ${timeText(run.end, 3)}`;
  // After a crash, nothing was counted.
  if (!run.counts || failure?.kind === "crash") return size;
  const [commands, faults, acknowledged] = run.counts;
  const counts = [plural(commands, "command"), plural(faults, "fault")];
  return [size, ...counts, plural(acknowledged, "acknowledged change")].join(" · ");
}

/**
 * @param {Item} item
 * @param {number} span
 * @param {string} key
 */
const jumpProps = (item, span, key) => ({
  id: `to-${item.type}`,
  "aria-keyshortcuts": key,
  onclick: () => {
    view.reveal(item, span);
    scrollToTimeline();
  },
});

function heading() {
  return h(
    "div.page-head",
    h(
      "div.grow",
      h(
        "div.row",
        h("h1", run.title),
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
  if (!failure) return banner("success", "check", "No check failed.", partitionsText());
  if (failure.kind === "scenario") {
    return banner("danger", "alert", "The scenario failed.", h("p.prose", failure.detail));
  }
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
  peopleCard(),
  alertsCard(),
  partitionsCard(),
  boardsCard(),
  timelineCard(),
  h("div.panels", eventsCard(), detailsCard()),
  run.options && card("Options", null, h("p.card-body.mono.prose", run.options)),
  shortcuts(),
];

document.title = `${run.title} · ${document.title}`;
addEventListener("resize", redraw);
// Alt with an arrow key navigates the browser's history.
addEventListener("keydown", (event) => event.altKey || handleShortcut(event));
mount(/** @type {Element} */ (document.getElementById("app")), page);
