// Draws Slack's mrkdwn. Entities are decoded last, so escaped text never becomes markup.

import { h } from "../../console/ui/dom.js";
import { formatted } from "../../console/ui/formatting.js";
import { withEmoji } from "./emoji.js";
import { choose, state, userOf } from "./store.js";

/** @import { Text } from "./types.js" */

/** @type {Record<string, string>} */
const ENTITIES = { "&amp;": "&", "&lt;": "<", "&gt;": ">" };

/** @type {Record<string, Intl.DateTimeFormatOptions>} */
const DATE_TOKENS = {
  time: { timeStyle: "short" },
  time_secs: { timeStyle: "medium" },
  date_num: { dateStyle: "short" },
  date_short: { dateStyle: "medium" },
  date: { dateStyle: "long" },
  date_long: { dateStyle: "full" },
};

/** @param {string} text */
const decoded = (text) => text.replace(/&(amp|lt|gt);/g, (entity) => ENTITIES[entity]);

/** @param {string} text The text of a plain_text object. */
export const plain = (text) => decoded(withEmoji(text));

/** @param {string} url */
export const isWebAddress = (url) => /^https?:\/\//i.test(url) && URL.canParse(url);

/**
 * @param {string} target Such as "!date^1790000000^{date_short} at {time}".
 * @param {string} fallback
 */
function dateText(target, fallback) {
  const [, seconds, format = ""] = target.split("^");
  const date = new Date(Number(seconds) * 1000);
  let known = !Number.isNaN(date.getTime());
  const text = format.replace(/\{(\w+?)(_pretty)?\}/g, (whole, token, pretty) => {
    known &&= Object.hasOwn(DATE_TOKENS, token);
    if (!known) return whole;
    const isToday = date.toDateString() === new Date().toDateString();
    return pretty && isToday ? "today" : date.toLocaleString(undefined, DATE_TOKENS[token]);
  });
  return known ? text : fallback;
}

/** @param {string} inside What stands between < and >. */
function reference(inside) {
  const [target, ...rest] = inside.split("|");
  const label = plain(rest.join("|"));
  const id = target.slice(1);
  if (target.startsWith("@")) {
    const name = id === state().slack.app ? "Muster" : userOf(id)?.name;
    return h("span.mention", `@${name ?? (label || id)}`);
  }
  if (target.startsWith("#")) {
    const channel = state().slack.channels.find((each) => each.id === id);
    if (!channel) return h("span.mention", `#${label || "private-channel"}`);
    const onclick = () => choose({ channel: id, tab: "messages" });
    return h("button.mention", { type: "button", onclick }, `#${channel.name}`);
  }
  if (target.startsWith("!date^")) return dateText(target, label);
  if (target.startsWith("!")) return h("span.mention", label || `@${id}`);
  const href = decoded(target);
  if (!isWebAddress(href)) return label || href;
  return h("a", { href, target: "_blank", rel: "noopener noreferrer" }, label || href);
}

/** @type {import("../../console/ui/formatting.js").Dialect} */
const MRKDWN = {
  atom: /<[^<>\n]+>/g,
  drawAtom: (text) => reference(text.slice(1, -1)),
  drawText: plain,
  codeText: decoded,
};

/** @param {string} text */
export const mrkdwn = (text) => h("div.prose", formatted(text, MRKDWN));

/** @param {Text} object */
export const textView = ({ type, text }) =>
  type === "mrkdwn" ? mrkdwn(text) : h("div.prose", plain(text));
