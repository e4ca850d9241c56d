// A policy's steps in words.

import { h } from "../../ui/dom.js";
import { nameList, plural } from "../../ui/format.js";
import { nameIn } from "./calendar.js";

/** @import { Directory, Names, Policy } from "../../api/types.js" */

const PEOPLE_NAMED_MAX = 6;

/**
 * @param {{name: string, title?: string}[]} entries
 * @param {string} name
 */
export const titleIn = (entries, name) => entries.find((one) => one.name === name)?.title ?? name;

/**
 * Names the people, rooms and PagerDuty services that a step notifies directly.
 * @param {Policy["steps"][number]} step
 * @param {Names} names
 */
export function namedIn({ people }, names) {
  const all = [...new Set(people)].map((id) =>
    nameIn(names, id)
      .replace(/^@pagerduty\//, "the PagerDuty service ")
      .replace(/^@room\//, "the room "),
  );
  if (all.length <= PEOPLE_NAMED_MAX) return all;
  const rest = all.splice(PEOPLE_NAMED_MAX - 1);
  return [...all, plural(rest.length, "other")];
}

/**
 * @param {Policy} policy
 * @param {Names} names
 * @param {Directory} directory
 */
export function stepsView({ steps, repeat, ack_timeout, delay }, names, directory) {
  const title = (/** @type {string} */ name) => titleIn(directory.schedules, name);
  const rows = steps.map((step) => {
    const targets = [
      ...step.schedules.map((name) => `whoever is on call for ${title(name)}`),
      ...(step.next ?? []).map((name) => `the backup for ${title(name)}`),
      ...namedIn(step, names),
    ];
    const whom = step.take_turns ? `${targets.join(" or ")}, in turn` : nameList(targets);
    return h("li", `Page ${whom || "nobody"}`, h("span.muted", `, then wait ${step.wait}`));
  });
  const notes = [
    delay && delay !== "0s" && `An alert waits ${delay} before the first step.`,
    repeat > 0 && `Repeats ${plural(repeat, "time")}.`,
    ack_timeout && `Pages again ${ack_timeout} after an acknowledgement, if still open.`,
  ].filter(Boolean);
  return [h("ol.policy-steps", rows), notes.length > 0 && h("p.muted.small", notes.join(" "))];
}
