// Text that the user is writing. It outlives redraws, failed writes, page changes and the end of a
// session.

import { asApiError } from "../api/client.js";
import { redraw } from "./dom.js";

/** @import { ApiError } from "../api/client.js" */

const DRAFTS_MAX = 200;

/** @param {ApiError} error */
const withRetryAdvice = ({ message, transient }) =>
  transient ? `${message} Your text is kept; it is safe to try again.` : message;

export class Draft {
  text = "";
  error = "";
  busy = false;
  /** Whether to ask before its text is lost by signing out or leaving the console. */
  guarded = false;

  /** The properties that connect an input to this draft. */
  get input() {
    /** @param {{target: HTMLInputElement}} event */
    const oninput = (event) => (this.text = event.target.value);
    return { value: this.text, oninput, autocomplete: "off" };
  }

  /**
   * Calls `send`, unless the draft is already being saved.
   * @param {() => Promise<void>} send
   * @param {(error: ApiError) => string | Promise<string>} explain Returns the draft's error.
   */
  async save(send, explain) {
    if (this.busy) return;
    Object.assign(this, { busy: true, error: "" });
    try {
      await send();
    } catch (caught) {
      this.error = await explain(asApiError(caught));
    } finally {
      this.busy = false;
      redraw();
    }
  }

  /**
   * Returns a form's submit listener. It removes the text only once `send` has succeeded, and keeps
   * what was typed in the meantime.
   * @param {(text: string) => Promise<unknown>} send
   */
  submit(send, { mayBeEmpty = false, keepsText = false } = {}) {
    return async (/** @type {Event} */ event) => {
      event.preventDefault();
      const sent = this.text;
      if (this.busy) return;
      this.error = sent.trim() || mayBeEmpty ? "" : "Enter some text first.";
      if (this.error) return;
      await this.save(async () => {
        await send(sent.trim());
        if (!keepsText && this.text.startsWith(sent)) this.text = this.text.slice(sent.length);
      }, withRetryAdvice);
    };
  }
}

/** @type {Map<string, Draft>} In the order of their last use. */
const drafts = new Map();

/** @param {string} name */
export function draftOf(name) {
  const draft = drafts.get(name) ?? new Draft();
  drafts.delete(name);
  drafts.set(name, draft);
  if (drafts.size > DRAFTS_MAX) drafts.delete([...drafts.keys()][0]);
  return draft;
}

export function hasGuardedText() {
  return [...drafts.values()].some(({ guarded, text }) => guarded && text !== "");
}

export function clearDrafts() {
  drafts.clear();
}

/**
 * A keydown listener that submits a text area's form on Ctrl+Enter or Cmd+Enter.
 * @param {KeyboardEvent & {target: HTMLTextAreaElement}} event
 */
export function submitOnControlEnter(event) {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) event.target.form?.requestSubmit();
}
