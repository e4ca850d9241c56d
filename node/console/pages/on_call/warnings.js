// What could keep a page from arriving.

import { resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { OnCallWarning } from "../../api/types.js" */

const POLL_MS = 60_000; // The request reads every schedule and policy.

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
