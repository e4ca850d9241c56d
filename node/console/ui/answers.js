// The buttons with which someone answers a page, for an alert and for an incident.

import { asApiError, request } from "../api/client.js";
import { h } from "./dom.js";
import { icon } from "./icons.js";
import { pick, pickPerson } from "./picker.js";
import { toast } from "./toasts.js";
import { button } from "./widgets.js";

/** @import { Person } from "../api/types.js" */
/** @import { Anchor, Choice } from "./picker.js" */
/** @typedef {"ack" | "snooze" | "escalate" | "unack" | "cancel"} Verb */
/** @typedef {(text: string) => unknown} Send Runs a command, and reports its result. */

const SNOOZES = [
  ["15m", "15 minutes"],
  ["30m", "30 minutes"],
  ["1h", "1 hour"],
  ["4h", "4 hours"],
  ["8h", "8 hours"],
];

/**
 * Returns a choice for each policy and schedule, or null after it has reported a failure.
 * @param {(name: string) => unknown} choose
 * @returns {Promise<Choice[] | null>}
 */
async function policyChoices(choose) {
  try {
    /** @type {Record<string, {name: string}[]>[]} */
    const [{ policies }, { schedules }] = await Promise.all(
      ["/policies", "/schedules"].map((path) => request("GET", path)),
    );
    const labels = new Map([
      ...schedules.map(({ name }) => /** @type {const} */ ([name, `On call for ${name}`])),
      ...policies.map(({ name }) => /** @type {const} */ ([name, `The policy ${name}`])),
    ]);
    return [...labels].map(([key, label]) => ({ key, label, choose: () => choose(key) }));
  } catch (caught) {
    toast(asApiError(caught).message, { failed: true });
    return null;
  }
}

/**
 * Returns the entries of the menu.
 * @param {Anchor} anchor
 * @param {Verb[]} verbs
 * @param {Send} send
 * @returns {Choice[]}
 */
function furtherAnswers(anchor, verbs, send) {
  /**
   * @param {string} label
   * @param {string} command
   */
  const passOn = (label, command) => ({
    key: command,
    label: `${label}…`,
    async choose() {
      const teams = (await policyChoices((name) => send(`${command} ${name}`))) ?? [];
      const choose = (/** @type {Person | null} */ who) => who && send(`${command} @${who.id}`);
      pickPerson(anchor, { label, chosen: [], teams, choose });
    },
  });
  /** @type {(label: string, key: string) => Choice} */
  const direct = (label, key) => ({ key, label, choose: () => send(key) });
  /** @type {[Verb, Choice][]} */
  const all = [
    ["escalate", passOn("Escalate to", "escalate to")],
    ["escalate", passOn("Reassign", "reassign")],
    ["unack", direct("Take back and page again", "unack")],
    ["cancel", direct("Cancel page", "cancel page")],
  ];
  return all.filter(([verb]) => verbs.includes(verb)).map(([, choice]) => choice);
}

/**
 * @param {Anchor} anchor
 * @param {Send} send
 */
export const pickSnooze = (anchor, send) =>
  pick(
    anchor,
    "Snooze for",
    SNOOZES.map(([key, label]) => ({ key, label, choose: () => send(`snooze ${key}`) })),
  );

/**
 * Returns the entries of a menu that has every answer but the acknowledgement.
 * @param {Anchor} anchor
 * @param {Verb[]} verbs
 * @param {Send} send
 * @returns {Choice[]}
 */
export const menuAnswers = (anchor, verbs, send) => [
  ...[
    { key: "snooze", label: "Snooze…", choose: () => pickSnooze(anchor, send) },
    { key: "escalate", label: "Escalate now", choose: () => send("escalate") },
  ].filter(({ key }) => verbs.some((verb) => verb === key)),
  ...furtherAnswers(anchor, verbs, send),
];

/**
 * An answer moves the buttons, so the second click of a double click would hit another.
 * @param {() => unknown} run
 */
export const firstClick = (run) => (/** @type {MouseEvent} */ event) => event.detail < 2 && run();

/**
 * @param {Verb[]} verbs "escalate" includes passing the page on.
 * @param {Send} send
 * @param {(anchor: Anchor) => Choice[]} [more] Further entries of the menu.
 * @param {import("./dom.js").Child} [extra] A further button.
 */
export function answerButtons(verbs, send, more, extra) {
  /** @param {string} text */
  const sends = (text) => firstClick(() => send(text));
  /** @param {Event} event */
  const openMenu = ({ currentTarget }) => {
    const anchor = { currentTarget };
    pick(anchor, "More", [...furtherAnswers(anchor, verbs, send), ...(more?.(anchor) ?? [])]);
  };
  const opens = { "aria-haspopup": "dialog" };
  return h(
    "div.row.answers",
    verbs.includes("ack") &&
      button("Acknowledge", { class: "primary", "aria-keyshortcuts": "a", onclick: sends("ack") }),
    extra,
    verbs.includes("snooze") &&
      button("Snooze", {
        ...opens,
        "aria-keyshortcuts": "s",
        onclick: (/** @type {Event} */ event) => pickSnooze(event, send),
      }),
    verbs.includes("escalate") &&
      button("Escalate", { title: "Page the next step now", onclick: sends("escalate") }),
    (more || verbs.includes("escalate")) &&
      button(["More", icon("down")], { ...opens, onclick: openMenu }),
  );
}
