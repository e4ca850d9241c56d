// Saves a change of the configuration, after a preview against the recent alerts.

import { request } from "../../api/client.js";
import { ask } from "../../ui/dialog.js";
import { sentence } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";

/** @import { Query } from "../../api/client.js" */
/** @import { Plan } from "../../api/types.js" */

const TIMEOUT_MS = 60_000;
const EFFECTS_SHOWN = 5;

/** @param {Plan} plan */
function effectLines({ effects = [], more_effects = 0 }) {
  const lines = effects.slice(0, EFFECTS_SHOWN).map(({ message }) => `${message}.`);
  const rest = effects.length + more_effects - lines.length;
  if (rest > 0) lines.push(`There are ${rest} more differences.`);
  return lines.length > 0 ? ["If the recent alerts came again:", ...lines] : [];
}

/**
 * Returns what to ask before the change is saved, or "".
 * @param {Plan} plan
 */
function questionFor({ effects = [], shared_with = [] }) {
  if (effects.some(({ silences }) => silences)) return "Silence urgent alerts?";
  if (effects.some(({ kind }) => kind === "published")) return "Show private alerts to everyone?";
  return shared_with.length > 0 ? "Change what other teams use?" : "";
}

/**
 * Resolves to null if the user declines. Throws an ApiError.
 * @param {object} body A file for `muster apply`.
 * @param {Query} query
 * @param {string} [deleted] What the change deletes, such as "the policy web".
 * @returns {Promise<Plan | null>}
 */
export async function saveSettings(body, query, deleted = "") {
  /** @type {(more: Query) => Promise<Plan>} */
  const send = (more) =>
    request("POST", "/configuration", {
      query: { ...query, ...more },
      body,
      timeoutMs: TIMEOUT_MS,
    });
  const tried = await send({ dry_run: "true" });
  const title = deleted ? `Delete ${deleted}?` : questionFor(tried);
  const shared = (tried.shared_with ?? []).map((text) => sentence(text.replace(/^\S+: /, "")));
  const text = [...effectLines(tried), ...shared, deleted && "This cannot be undone."]
    .filter(Boolean)
    .join("\n\n");
  if (title && !(await ask({ title, text, yes: deleted ? "Delete" : "Save anyway" }))) return null;
  const plan = await send({ message: "Saved in the console" });
  if (!title && text) toast(effectLines(tried).join(" "), { topic: "effects", stays: true });
  return plan;
}
