// The pages of an incident: answering those that wait, and the latest answer.

import { session } from "../../api/session.js";
import { answerButtons } from "../../ui/answers.js";
import { h } from "../../ui/dom.js";
import { dateTime } from "../../ui/format.js";
import { timeAgo } from "../../ui/widgets.js";
import { peopleText } from "../alerts/status.js";

/** @import { Incident, IncidentPage } from "../../api/types.js" */
/** @import { Verb } from "../../ui/answers.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { IncidentStore } from "./store.js" */

/**
 * @param {IncidentStore} store
 * @param {import("../../ui/widgets.js").Tone} tone
 * @param {Verb[]} verbs
 * @param {string} title
 * @param {...Child} text
 */
function pageBanner(store, tone, verbs, title, ...text) {
  const offers = store.editable && verbs.length > 0;
  return h(
    "div.banner.paging",
    { key: tone, class: tone, role: tone === "danger" && "alert" },
    h("p.grow", h("strong", title), " ", text),
    offers && answerButtons(verbs, (command) => store.command(command)),
  );
}

/**
 * From someone who was not paged, `snooze` would pause the reminders instead.
 * @param {IncidentPage[]} pages
 * @returns {Verb[]}
 */
function silencingVerbs(pages) {
  const me = session.current?.user.id;
  const wasPaged = pages.some(({ people }) => people.some(({ id }) => id === me));
  return wasPaged ? ["ack", "snooze"] : ["ack"];
}

/**
 * @param {IncidentStore} store
 * @param {IncidentPage[]} waiting
 */
function waitingView(store, waiting) {
  const people = waiting.flatMap((page) => page.people);
  const notified = [...new Map(people.map((who) => [who.id, who])).values()];
  const me = session.current?.user.id ?? "";
  // Nobody can acknowledge their own call for help.
  const isOwnCall =
    !me.startsWith("@") &&
    waiting.every((page) => page.started_by?.id === me) &&
    !people.some(({ id }) => id === me);
  const over = waiting.every((page) => page.state === "unanswered");
  return pageBanner(
    store,
    "danger",
    [...(isOwnCall ? [] : silencingVerbs(waiting)), "escalate", "cancel"],
    over ? "Nobody has answered the page." : "Paging.",
    notified.length > 0 && `Notified so far: ${peopleText(notified)}.`,
  );
}

/**
 * A page can be acknowledged only if it notified someone before it was held.
 * @param {IncidentStore} store
 * @param {IncidentPage[]} held
 */
function heldView(store, held) {
  return pageBanner(
    store,
    "warning",
    held.some(({ people }) => people.length > 0) ? ["ack"] : [],
    "Maintenance is holding the page.",
    "If the alert still fires when the ",
    h("a", { href: "#/on-call/services" }, "window"),
    " ends and this incident is open, Muster pages then.",
  );
}

/**
 * @param {IncidentStore} store
 * @param {IncidentPage[]} pages None of them waits.
 */
function answeredView(store, pages) {
  const pause = pages.findLast(({ answer }) => Date.parse(answer?.until ?? "") > Date.now());
  // A later page for the same people has replaced a snooze, as after taking it back.
  const last = pages.findLast(({ policy }) => !pause || policy === pause.policy);
  const answer = last?.answer;
  if (answer?.until && last === pause) {
    const title = `${answer.by.name} ${answer.kind} the page.`;
    const text = `Unless the problem ends, it pages again at ${dateTime(answer.until)}.`;
    const silencing = silencingVerbs(last ? [last] : []);
    return pageBanner(store, "warning", [...silencing, "escalate", "unack"], title, text);
  }
  const ack = answer ? answer.kind === "acknowledged" && answer : last?.acknowledgements[0];
  if (!ack) return null;
  // An answer to a single alert is changed on that alert.
  /** @type {Verb[]} */
  const verbs = answer ? ["escalate", "unack"] : [];
  const title = `${ack.by.name} acknowledged the page`;
  return pageBanner(store, "success", verbs, title, timeAgo(ack.at));
}

/** @param {IncidentPage} page */
const isWaiting = ({ state }) => ["escalating", "unanswered"].includes(state);

/** @param {Incident} incident */
export const isPaging = ({ pages = [] }) => pages.some(isWaiting);

/**
 * @param {IncidentStore} store
 * @param {Incident} incident
 */
export function pagesView(store, { pages = [], state }) {
  const waiting = pages.filter(isWaiting);
  if (waiting.length > 0) return waitingView(store, waiting);
  const held = pages.filter((page) => page.state === "held");
  if (held.length > 0) return heldView(store, held);
  return state !== "resolved" && answeredView(store, pages);
}
