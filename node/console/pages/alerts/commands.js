// What the user can do with an alert.

import { asApiError, incidentPath, request, write } from "../../api/client.js";
import { session } from "../../api/session.js";
import { answerButtons, firstClick } from "../../ui/answers.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { pick } from "../../ui/picker.js";
import { toast } from "../../ui/toasts.js";
import { button } from "../../ui/widgets.js";
import { isStale, isUser } from "./status.js";

/** @import { Alert, IncidentList } from "../../api/types.js" */
/** @import { Verb } from "../../ui/answers.js" */
/** @import { Anchor } from "../../ui/picker.js" */
/** @typedef {(text: string) => Promise<{incident?: string} | null>} Run */

const INCIDENTS_OFFERED = 50;

/** @type {Set<string>} The commands that are under way. */
const sending = new Set();

/** @param {string} id */
export const alertPath = (id) => `/alerts/${encodeURIComponent(id)}`;

/**
 * Runs a command, and shows the reply or the failure. Returns the response, or null.
 * @param {string} path Of an alert, a person or an incident.
 * @param {string} text
 * @param {() => Promise<unknown>} reload
 * @returns {ReturnType<Run>}
 */
export async function runCommand(path, text, reload) {
  const command = `${path} ${text}`;
  if (sending.has(command)) return null;
  sending.add(command);
  try {
    const response = await write("POST", `${path}/commands`, { text });
    toast(response.reply ?? response.remarks.join(" "), { topic: "reply" });
    await reload();
    return response;
  } catch (caught) {
    const { message, transient } = asApiError(caught);
    const retry = { label: "Try again", run: () => runCommand(path, text, reload) };
    toast(message, { failed: true, action: transient ? retry : undefined });
    return null;
  } finally {
    sending.delete(command);
  }
}

/**
 * @param {Alert} alert
 * @returns {Verb[]}
 */
function verbsOf(alert) {
  const { attention, attention_by } = alert;
  if (isStale(alert)) return ["ack"];
  if (!attention) return [];
  if (attention === "acknowledged") return ["snooze", "escalate", "unack"];
  return ["ack", "snooze", "escalate", attention_by ? "unack" : "cancel"];
}

/** @param {Run} run */
async function declare(run) {
  const from = location.hash;
  const incident = (await run("declare"))?.incident;
  if (incident && location.hash === from) location.hash = incidentPath(incident);
}

/**
 * @param {Anchor} anchor
 * @param {Run} run
 */
async function attach(anchor, run) {
  try {
    const query = { state: "open", limit: INCIDENTS_OFFERED };
    /** @type {IncidentList} */
    const { incidents } = await request("GET", "/incidents", { query });
    const choices = incidents.map(({ id, title }) => ({
      key: id,
      label: h("span.prose", title),
      choose: () => run(`attach ${id}`),
    }));
    if (choices.length > 0) pick(anchor, "Attach to", choices);
    else toast("No incident is open.");
  } catch (caught) {
    toast(asApiError(caught).message, { failed: true });
  }
}

/**
 * @param {Alert} alert
 * @param {Run} run
 */
async function close({ title }, run) {
  const text = `${title}\n\nIt pages nobody until its monitor reports it again.`;
  if (await ask({ title: "Close this alert?", text, yes: "Close alert" })) await run("resolve");
}

/**
 * Returns the button that ends or extends the alert's silence, if the user has one.
 * @param {Alert} alert
 * @param {Run} run
 */
function silenceButton(alert, run) {
  if (isStale(alert) && !alert.incident) {
    return button("Close", { onclick: () => close(alert, run) });
  }
  const { reason, by, until } = alert.silence ?? {};
  if (reason !== "acknowledged" || !until || !by || !isUser(by)) return null;
  const title = "Extend your acknowledgement";
  return button("Renew", { title, onclick: firstClick(() => run("ack")) });
}

/**
 * Returns nothing for a reader, or if there is nothing to do.
 * @param {Alert} alert
 * @param {() => Promise<unknown>} reload
 */
export function alertButtons(alert, reload) {
  if (!session.canWrite || alert.state !== "firing") return null;
  /** @type {Run} */
  const run = (text) => runCommand(alertPath(alert.id), text, reload);
  const extra = silenceButton(alert, run);
  if (alert.incident) return alert.attention && answerButtons(verbsOf(alert), run, undefined, extra);
  /** @param {Anchor} anchor */
  const more = (anchor) => [
    { key: "declare", label: "Declare incident", choose: () => declare(run) },
    { key: "attach", label: "Attach to an incident…", choose: () => attach(anchor, run) },
    { key: "close", label: "Close alert…", choose: () => close(alert, run) },
  ];
  return answerButtons(verbsOf(alert), run, more, extra);
}

/**
 * Runs a command on each alert, and reports how many refused it. Returns those.
 * @param {Alert[]} alerts
 * @param {string} text
 */
export async function runOnEach(alerts, text) {
  /** @type {Alert[]} */
  const failed = [];
  let reason = "";
  for (const alert of alerts) {
    await write("POST", `${alertPath(alert.id)}/commands`, { text }).catch((error) => {
      failed.push(alert);
      reason = asApiError(error).message;
    });
  }
  const done = `Done for ${alerts.length - failed.length} of ${plural(alerts.length, "alert")}.`;
  toast(`${done} ${reason}`, { failed: failed.length > 0, topic: "reply" });
  return failed;
}
