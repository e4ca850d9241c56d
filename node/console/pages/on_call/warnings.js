// What could keep a page from arriving.

import { resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { badge, banner } from "../../ui/widgets.js";
import { fold } from "./fold.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { OnCallWarning } from "../../api/types.js" */

const POLL_MS = 60_000; // The request reads every schedule and policy.
const URGENT_SHOWN_MAX = 3;

/**
 * @param {AbortSignal} signal
 * @returns {Resource<{warnings: OnCallWarning[]}>}
 */
export const followWarnings = (signal) => resourceAt(signal, "/on-call/warnings").poll(POLL_MS);

/** @param {OnCallWarning} warning */
export const warningText = ({ message, remedy }) => [
  `${message}. `,
  `${remedy}.`.split("`").map((part, index) => (index % 2 ? h("code", part) : part)),
];

/**
 * Shows the first few urgent ones. The others are folded away.
 * @param {OnCallWarning[]} warnings
 */
export function warningsView(warnings) {
  const banners = warnings
    .toSorted((a, b) => Number(b.urgent) - Number(a.urgent))
    .map((one) => banner(one.urgent ? "danger" : "warning", "alert", "", warningText(one)));
  const urgent = warnings.filter((one) => one.urgent).length;
  const rest = banners.splice(Math.min(urgent, URGENT_SHOWN_MAX));
  const label = badge("warning", plural(rest.length, urgent > 0 ? "more warning" : "warning"));
  return [banners, rest.length > 0 && fold(label, false, rest)];
}
