// The figures about all alerts, with or without an incident.
import { h } from "../../ui/dom.js";
import { duration, plural, shortDay } from "../../ui/format.js";
import { stats } from "../../ui/widgets.js";
import { alertPath } from "../alerts/commands.js";
import { ranking } from "./overview.js";

/**
 * @typedef {{alert: import("../../api/types.js").AlertHeading, firings: number, pages: number,
 *   delay?: string}} Noise
 * @typedef {{since: string, firings: number, pages: number, partial: boolean, noisiest: Noise[],
 *   self_ending: Noise[],
 *   time_to_acknowledge: {firings: number, median_seconds: number, p90_seconds: number},
 *   people: {person: import("../../api/types.js").Person, pages: number, at_night: number}[],
 * }} AlertInsights
 */

/** @param {Noise} noise */
const noiseCells = ({ alert, firings, pages }) => [
  [
    h("a.prose", { href: `#${alertPath(alert.id)}` }, alert.title),
    h("p.muted.small", alert.service),
  ],
  firings.toLocaleString(),
  pages.toLocaleString(),
];

/** @param {AlertInsights} insights */
export function alertsView({ since, firings, pages, time_to_acknowledge: time, ...lists }) {
  const atNight = lists.people.reduce((sum, one) => sum + one.at_night, 0);
  const answer =
    time.firings === 0
      ? ["–", h("p.muted", "Nothing to measure yet")]
      : [
          duration(time.median_seconds),
          h(
            "p.muted",
            `Median of ${plural(time.firings, "alert")}; 90% within ${duration(time.p90_seconds)}`,
          ),
        ];
  return [
    stats([
      [
        "Alerts fired",
        [
          h("a", { href: "#/alerts/past" }, firings.toLocaleString()),
          h("p.muted", `Since ${shortDay(since)}`),
        ],
      ],
      ["Urgent pages", pages.toLocaleString()],
      ["Pages at night", [atNight.toLocaleString(), h("p.muted", "From 22:00 to 06:00")]],
      ["Acknowledged after", answer],
    ]),
    ranking(
      "Noisiest alerts",
      ["Alert", "Firings", "Pages"],
      lists.noisiest.map(noiseCells),
      "No alert has fired.",
    ),
    lists.self_ending.length > 0 &&
      ranking(
        "Alerts that end by themselves, and the delay that would spare their pages",
        ["Alert", "Firings", "Pages", "Delay"],
        lists.self_ending.map((one) => [...noiseCells(one), h("code", one.delay)]),
        "",
      ),
  ];
}
