// What the editors of sections and of entries share: the form, and changes that others have made.

import { h } from "../../ui/dom.js";
import { banner, button, formError } from "../../ui/widgets.js";

/** @import { StoredSection } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { Draft } from "../../ui/draft.js" */

/**
 * @param {string} label
 * @param {unknown} value
 */
const jsonDetails = (label, value) =>
  h("details", h("summary", label), h("pre.prose.mono", JSON.stringify(value, null, 2)));

/** @param {StoredSection["conflicts"][number]} rival */
const rivalView = ({ key, set_by, value }) =>
  banner(
    "warning",
    "conflict",
    `${set_by} set ${key} on another peer at the same time.`,
    "The form shows the value in effect. Saving drops the other one.",
    jsonDetails("Show the other value", value),
  );

/**
 * @param {StoredSection} stored
 * @param {Record<string, () => unknown>} choices By the label of their buttons.
 */
export const concurrentEditView = (stored, choices) =>
  banner(
    "warning",
    "conflict",
    "Someone else has changed this since you began.",
    jsonDetails("Show their version", stored.value),
    h(
      "div.row",
      Object.entries(choices).map(([text, onclick]) => button(text, { class: "compact", onclick })),
    ),
  );

/**
 * @param {StoredSection} stored
 * @param {Draft} draft
 * @param {{fields: Child[], actions: Child[], isPrimary: boolean, save: () => unknown}} parts
 */
export function storedFormView(stored, { busy, error }, { fields, actions, isPrimary, save }) {
  /** @param {Event} event */
  const onsubmit = (event) => {
    event.preventDefault();
    return save();
  };
  const look = { type: "submit", class: isPrimary && "primary", "aria-disabled": busy };
  return h(
    "form.card-body.stack",
    { onsubmit },
    stored.conflicts.map(rivalView),
    ...fields,
    formError(error),
    h("div.row.end", ...actions, button("Save", look)),
  );
}
