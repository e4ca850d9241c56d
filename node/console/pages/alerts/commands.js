// What the user can do with an alert, or with a group of them.

import { asApiError, incidentPath, request, write } from "../../api/client.js";
import { session } from "../../api/session.js";
import { answerButtons, firstClick, menuAnswers, pickSnooze } from "../../ui/answers.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { pick } from "../../ui/picker.js";
import { toast } from "../../ui/toasts.js";
import { button, iconButton } from "../../ui/widgets.js";
import { groupsOf } from "./groups.js";
import { isStale, isUser, needsSomeone, waitsForUser } from "./status.js";

/** @import { Alert, IncidentList } from "../../api/types.js" */
/** @import { Verb } from "../../ui/answers.js" */
/** @import { Anchor } from "../../ui/picker.js" */
/** @typedef {(text: string) => Promise<{incident?: string} | null>} Run */

const INCIDENTS_OFFERED = 50;
const ALERTS_PER_COMMAND = 200; // The limit of the API.
const REPLIES_SHOWN = 3;
const RENEWS = "Renew your acknowledgement";

/** @type {Set<string>} The commands that are under way. */
const sending = new Set();

/** @param {string} id */
export const alertPath = (id) => `/alerts/${encodeURIComponent(id)}`;

/**
 * Turns the buttons of a response into those of a toast.
 * @param {import("../../api/client.js").CommandButton[] | undefined} buttons
 * @param {(text: string) => unknown} run Sends a command to what the response was about.
 * @param {() => Promise<unknown>} reload
 */
export const choicesOf = (buttons, run, reload) =>
  (buttons ?? []).map(({ label, text }) => ({
    label,
    run: () => (text === "ack all" ? runCommand("/people/me", text, reload) : run(text)),
  }));

/**
 * Shows a command's reply or its failure. Returns the response, or null.
 * @param {string} subject The same text is not sent to one subject twice at once.
 * @param {string} text
 * @param {(text: string) => Promise<any>} send
 * @param {() => Promise<unknown>} reload
 * @returns {ReturnType<Run>}
 */
async function report(subject, text, send, reload) {
  const command = `${subject} ${text}`;
  if (sending.has(command)) return null;
  sending.add(command);
  /** @param {string} next */
  const run = (next) => report(subject, next, send, reload);
  try {
    const response = await send(text);
    const choices = choicesOf(response.buttons, run, reload);
    const reply = response.reply ?? response.remarks.join(" ");
    toast(reply, { topic: "reply", isMarkup: true, choices });
    await reload();
    return response;
  } catch (caught) {
    const { message, transient, buttons } = asApiError(caught);
    const action = transient ? { label: "Try again", run: () => run(text) } : undefined;
    const choices = choicesOf(buttons, run, reload);
    // A question with buttons is in markup.
    toast(message, { failed: true, action, choices, isMarkup: choices.length > 0 });
    return null;
  } finally {
    sending.delete(command);
  }
}

/**
 * Runs a command, and shows the reply or the failure. Returns the response, or null.
 * @param {string} path Of an alert, a person or an incident.
 * @param {string} text
 * @param {() => Promise<unknown>} reload
 * @returns {ReturnType<Run>}
 */
export const runCommand = (path, text, reload) =>
  report(path, text, (next) => write("POST", `${path}/commands`, { text: next }), reload);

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

/** @param {Alert} alert */
function isRenewable({ silence }) {
  const { reason, by, until } = silence ?? {};
  return reason === "acknowledged" && Boolean(until && by && isUser(by));
}

/**
 * Returns those of a group's alerts that a command is for. While some of them have no answer, the
 * answers that the others have stay as they are.
 * @param {Alert[]} alerts
 * @param {string} text
 */
function subjectsOf(alerts, text) {
  const word = text.split(" ")[0].replace("reassign", "escalate");
  const able = alerts.filter((alert) => verbsOf(alert).some((verb) => verb === word));
  const unanswered = able.filter(({ attention_by }) => !attention_by);
  return [unanswered, able].find((some) => some.length > 0) ?? alerts;
}

/**
 * Sends one command for many alerts, so that they stay on one page, or join one incident.
 * @param {Alert[]} alerts
 * @param {string} text
 */
async function sendToAll(alerts, text) {
  let response;
  for (let start = 0; start < alerts.length; start += ALERTS_PER_COMMAND) {
    const [first, ...others] = alerts.slice(start, start + ALERTS_PER_COMMAND).map(({ id }) => id);
    /** @type {string} */
    const next = text === "declare" && response?.incident ? `attach ${response.incident}` : text;
    const body = { text: next, with: others.length > 0 ? others : undefined };
    response = await write("POST", `${alertPath(first)}/commands`, body);
  }
  return response;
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

/** The answers to one alert, or to all alerts of a group. */
export class AlertActions {
  #alerts;
  #reload;

  /**
   * @param {Alert[]} alerts
   * @param {() => Promise<unknown>} reload
   */
  constructor(alerts, reload) {
    this.#alerts = alerts.filter(({ state }) => state === "firing");
    this.#reload = reload;
  }

  /** @param {Verb} verb */
  allows(verb) {
    return this.#alerts.some((alert) => verbsOf(alert).includes(verb));
  }

  /** @type {(text: string, alerts?: Alert[]) => ReturnType<Run>} */
  run = (text, alerts = subjectsOf(this.#alerts, text)) =>
    report(alerts[0].id, text, (next) => sendToAll(alerts, next), this.#reload);

  /** @param {Anchor} anchor */
  snooze(anchor) {
    pickSnooze(anchor, this.run);
  }

  /**
   * A main button and a menu. Returns nothing for a reader, or if there is nothing to do.
   * @param {boolean} isWhole False for one alert of a group. Its acknowledgement is in the menu,
   *   so that nobody takes it for the answer to the page.
   */
  rowButtons(isWhole) {
    if (!session.canWrite) return null;
    const only = { key: "ack", label: "Acknowledge only this", choose: () => this.run("ack") };
    /** @param {Anchor} anchor */
    const choices = (anchor) => [
      ...(!isWhole && this.allows("ack") ? [only] : []),
      ...menuAnswers(anchor, this.#verbs(), this.run),
      ...this.#renewal(),
      ...this.#moves(anchor),
    ];
    /** @param {Event} event */
    const onclick = ({ currentTarget }) =>
      pick({ currentTarget }, "More", choices({ currentTarget }));
    const stands = this.#alerts.some((one) => needsSomeone(one) || waitsForUser(one));
    return [
      isWhole &&
        this.allows("ack") &&
        button("Acknowledge", {
          class: stands && "primary",
          onclick: firstClick(() => this.run("ack")),
        }),
      choices({ currentTarget: null }).length > 0 &&
        iconButton("more", "More", { class: "quiet square", "aria-haspopup": "dialog", onclick }),
    ];
  }

  /** The buttons on an alert's own page. */
  pageButtons() {
    const [first] = this.#alerts;
    if (!session.canWrite || !first || (first.incident && this.#verbs().length === 0)) return null;
    const [renewal] = this.#renewal();
    const extra =
      isStale(first) && !first.incident
        ? button("Close", { onclick: () => this.#close() })
        : renewal && button("Renew", { title: RENEWS, onclick: firstClick(renewal.choose) });
    const more = first.incident ? undefined : (/** @type {Anchor} */ anchor) => this.#moves(anchor);
    return answerButtons(this.#verbs(), this.run, more, extra);
  }

  #verbs() {
    return [...new Set(this.#alerts.flatMap(verbsOf))];
  }

  #renewal() {
    const own = this.#alerts.filter(isRenewable);
    return own.length > 0
      ? [{ key: "renew", label: RENEWS, choose: () => this.run("ack", own) }]
      : [];
  }

  /** @param {Anchor} anchor */
  #moves(anchor) {
    if (this.#alerts.every(({ incident }) => incident)) return [];
    const count = this.#alerts.length;
    return [
      { key: "declare", label: "Declare incident", choose: () => declare(this.run) },
      { key: "attach", label: "Attach to an incident…", choose: () => attach(anchor, this.run) },
      {
        key: "close",
        label: `Close ${count > 1 ? plural(count, "alert") : "alert"}…`,
        choose: () => this.#close(),
      },
    ];
  }

  async #close() {
    if (await mayClose(this.#alerts)) await this.run("resolve");
  }
}

/** @param {Alert[]} alerts */
export const mayClose = (alerts) =>
  ask(
    alerts.length === 1
      ? {
          title: "Close this alert?",
          text: `${alerts[0].title}\n\nIt pages nobody until its monitor reports it again.`,
          yes: "Close alert",
        }
      : {
          title: `Close ${plural(alerts.length, "alert")}?`,
          text: "They page nobody until their monitors report them again.",
          yes: "Close them",
        },
  );

/**
 * Runs a command on each group of the alerts, and reports how many refused it. Returns those.
 * @param {Alert[]} alerts
 * @param {string} text
 */
export async function runOnEach(alerts, text) {
  /** @type {Alert[]} */
  const failed = [];
  /** @type {Set<string>} */
  const replies = new Set();
  /** @type {Set<string>} */
  const refusals = new Set();
  for (const group of groupsOf(alerts)) {
    await sendToAll(subjectsOf(group, text), text).then(
      ({ reply }) => replies.add(reply),
      (error) => {
        failed.push(...group);
        refusals.add(asApiError(error).message);
      },
    );
  }
  const done = `Done for ${alerts.length - failed.length} of ${plural(alerts.length, "alert")}.`;
  const said = [...refusals, ...replies].slice(0, REPLIES_SHOWN).join(" ");
  toast(`${done} ${said}`, { failed: failed.length > 0, topic: "reply" });
  return failed;
}
