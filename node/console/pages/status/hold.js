// Offers a maintenance window for work that the status page announces.

import { toast } from "../../ui/toasts.js";
import { openWindowForm } from "../on_call/window_form.js";
import { hasEnded } from "./view.js";

/**
 * Returns the function that opens the form, or null if no planned time is left.
 * @param {import("../../api/types.js").PublicIncident} incident
 */
export function holdAction(incident) {
  const { title, scheduled_for: start, scheduled_until: end } = incident;
  if (!start || !end || hasEnded(incident) || Date.parse(end) <= Date.now()) return null;
  const confirm = async () => toast("The maintenance window is listed under On-call > Services.");
  return () => openWindowForm(confirm, { title, start: new Date(start), end: new Date(end) });
}
