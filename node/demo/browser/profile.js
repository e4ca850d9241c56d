// Profile pictures, and the dialog in which a user sets a status.

import { openDialog } from "../../console/ui/dialog.js";
import { h } from "../../console/ui/dom.js";
import { button, formError } from "../../console/ui/widgets.js";
import { STATUSES, withEmoji } from "./emoji.js";
import { act, chosen, messageOf, userOf } from "./store.js";

/** @import { User } from "./types.js" */

const TONES = ["accent", "success", "warning", "info"];

/** @param {User | undefined} user Nothing stands for the app. */
export function photo(user) {
  if (!user) return h("img.photo", { src: "console/logo.svg", alt: "" });
  if (user.photo) {
    const query = new URLSearchParams({ user: user.id, version: user.photo });
    return h("img.photo", { src: `picture?${query}`, alt: "" });
  }
  const tone = TONES[user.handle.charCodeAt(1) % TONES.length];
  return h("span.photo", { class: tone, "aria-hidden": true }, user.handle[0].toUpperCase());
}

/** @param {User} user */
export const statusOf = (user) => user.status && h("span", withEmoji(user.status));

export function openStatusPicker() {
  let error = "";
  /** @param {string} emoji */
  const set = async (emoji) => {
    error = await act("status", { emoji }).then(() => "", messageOf);
  };
  /** @param {SubmitEvent & {target: HTMLFormElement}} event */
  const onsubmit = (event) => {
    event.preventDefault();
    return set(String(new FormData(event.target).get("emoji")));
  };
  openDialog("Set a status", (close) => {
    const user = userOf(chosen.user);
    return user && h("div.stack",
      h("h2", "Set a status"),
      h("div.profile-preview", { role: "status" }, photo(user),
        h("div.grow", h("strong", h("bdi", user.name), " ", statusOf(user)),
          h("p.muted.small", "Your name and picture follow your status. Ann has pairs for the ",
            "first two. Type ", h("code", "/persona"), " to add your own."))),
      h("div.status-choices", STATUSES.map(({ name, glyph, label }) =>
        button([h("span", { "aria-hidden": true }, glyph), label],
          { "aria-pressed": user.status === `:${name}:`, onclick: () => set(`:${name}:`) }))),
      h("form.row", { onsubmit },
        h("input.input.grow",
          { name: "emoji", required: true, placeholder: ":coffee:", "aria-label": "Other emoji" }),
        button("Set", { type: "submit" })),
      formError(error),
      h("div.row.end",
        button("Clear status", { onclick: () => set("") }),
        button("Done", { class: "primary", onclick: close })));
  });
}
