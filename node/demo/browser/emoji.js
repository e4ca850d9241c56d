// Emoji by name. The demo sends those that Muster uses.

import { state } from "./store.js";

/** The choices of the status picker. */
export const STATUSES = [
  { name: "palm_tree", glyph: "🌴", label: "On vacation" },
  { name: "rotating_light", glyph: "🚨", label: "On call" },
  { name: "pizza", glyph: "🍕", label: "At lunch" },
  { name: "spiral_calendar_pad", glyph: "🗓️", label: "In a meeting" },
  { name: "face_with_thermometer", glyph: "🤒", label: "Out sick" },
  { name: "house_with_garden", glyph: "🏡", label: "Working remotely" },
];

const COMMON = new Map([
  ...STATUSES.map(({ name, glyph }) => /** @type {const} */ ([name, glyph])),
  ...Object.entries({
    "+1": "👍", "-1": "👎", bell: "🔔", bug: "🐛", coffee: "☕", eyes: "👀", heart: "❤️",
    lock: "🔒", mag: "🔍", mega: "📣", pray: "🙏", rocket: "🚀", smile: "😄", wave: "👋",
  }),
]);

/**
 * Replaces each known ":name:" by its glyph.
 * @param {string} text
 */
export function withEmoji(text) {
  const { emoji } = state().slack;
  return text.replace(/:([a-z0-9_+-]+):/g, (whole, name) =>
    Object.hasOwn(emoji, name) ? emoji[name] : (COMMON.get(name) ?? whole));
}
