// A dialog for a form that keeps its own state, and loads a preview while it is open.

import { openForm } from "../../ui/dialog.js";
import { Draft } from "../../ui/draft.js";

/** @import { Child } from "../../ui/dom.js" */
/** @typedef {{readonly action: string, view: () => Child, send: () => Promise<unknown>}} Form */

/**
 * @param {string} title
 * @param {(signal: AbortSignal) => Form} create Its signal aborts when the dialog closes.
 * @param {() => Promise<unknown>} reload
 */
export function openLiveForm(title, create, reload) {
  const closed = new AbortController();
  const form = create(closed.signal);
  openForm({
    title,
    action: () => form.action,
    draft: new Draft(),
    mayBeEmpty: true,
    fields: () => form.view(),
    send: () => form.send().then(reload),
  }).addEventListener("close", () => closed.abort());
}
