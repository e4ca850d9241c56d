// Edits one section of the file for `muster apply`, and notices when someone else changes it.

import { resourceAt } from "../../api/resource.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { capitalized } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, card, loaded } from "../../ui/widgets.js";
import { saveSettings } from "./saving.js";
import { concurrentEditView, storedFormView } from "./stored_form.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { StoredSection } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @typedef {Record<string, any>} Value */
/**
 * @template Form
 * @typedef {object} Layout
 * @property {string} section
 * @property {string} title
 * @property {(stored: Value) => Form} read
 * @property {(form: Form, stored: Value) => Value | null} write Keeps what the form does not show.
 *   Throws an ApiError if the form is invalid.
 * @property {(form: Form) => Promise<void>} [prepare] Stores what the form refers to.
 * @property {(form: Form) => Child} view Its controls change the form in place.
 */

const POLL_MS = 3000;
const ITEMS = {
  rules: "rule",
  tasks: "task",
  severities: "severity",
  fields: "field",
  links: "link",
};
const SECTION =
  /^(\$\.)?(settings|alerts|playbooks|reviews|sources|heartbeats|safeguards|rooms|status_page)\./i;

/** @type {WeakMap<object, any>} The editors' states, which last as long as their drafts. */
const states = new WeakMap();

/**
 * Turns "alerts.rules[1].page: ..." into "Rule 2, page: ...".
 * @param {string} message
 */
export function inPlainWords(message) {
  const numbered = message
    .replace(SECTION, "")
    .replace(/^\S+(?=:)/, (path) => path.replaceAll(".", ", "))
    .replace(
      /(rules|tasks|severities|fields|links)\[(\d+)\]/gi,
      (_, list, index) => `${Reflect.get(ITEMS, list.toLowerCase())} ${Number(index) + 1}`,
    );
  return capitalized(numbered);
}

/** @template Form */
export class SectionEditor {
  #layout;
  #draft;
  /** @type {Resource<StoredSection>} */
  #stored;
  /** @type {string[]} */
  #warnings = [];

  /**
   * @param {AbortSignal} signal
   * @param {Layout<Form>} layout
   */
  constructor(signal, layout) {
    this.#layout = layout;
    this.#draft = draftOf(`settings ${layout.section}`);
    this.#stored = resourceAt(signal, "/configuration", () => ({ section: layout.section }));
    this.#stored.poll(POLL_MS);
  }

  /** The section with the user's edits. Throws an ApiError if they are invalid. */
  get value() {
    const stored = this.#stored.data;
    return stored && this.#layout.write(this.#state(stored).form, stored.value ?? {});
  }

  /** The section without the user's edits. Empty until it has loaded. */
  get saved() {
    return this.#stored.data?.value ?? {};
  }

  view() {
    return card(
      this.#layout.title,
      null,
      loaded(this.#stored, (stored) => this.#form(stored)),
    );
  }

  /**
   * Returns the form and the version that it began with. An unchanged form follows the store.
   * @param {StoredSection} stored
   * @returns {{form: Form, version: string, clean: string}}
   */
  #state({ value, version }) {
    const state = states.get(this.#draft);
    if (state && (state.version === version || JSON.stringify(state.form) !== state.clean)) {
      return state;
    }
    const form = this.#layout.read(structuredClone(value ?? {}));
    states.set(this.#draft, { form, version, clean: JSON.stringify(form) });
    return states.get(this.#draft);
  }

  /** @param {string} version The one to replace. */
  #save(version) {
    const save = async () => {
      await this.#layout.prepare?.(states.get(this.#draft).form);
      const body = { [this.#layout.section]: this.value };
      const query = { if_version: version, prune: "true" };
      const plan = await saveSettings(body, query).finally(() => this.#stored.load());
      if (!plan) return;
      this.#warnings = plan.warnings;
      states.delete(this.#draft);
      toast(`${this.#layout.title} saved.`);
    };
    return this.#draft.save(save, async ({ status, message }) =>
      status === 409 ? "Nothing was saved." : inPlainWords(message),
    );
  }

  #discard() {
    states.delete(this.#draft);
    this.#draft.error = "";
  }

  /** @param {StoredSection} stored */
  #form(stored) {
    const { form, version, clean } = this.#state(stored);
    const changed = JSON.stringify(form) !== clean;
    const choices = {
      "Take theirs": () => this.#discard(),
      "Replace it with mine": () => this.#save(stored.version),
    };
    const messages = h(
      "div.stack.tight.messages",
      { role: "status" },
      this.#warnings.map((text) => banner("warning", "alert", "", inPlainWords(text))),
      version !== stored.version && !this.#draft.busy && concurrentEditView(stored, choices),
    );
    return storedFormView(stored, this.#draft, {
      fields: [this.#layout.view(form), messages],
      actions: [changed && button("Discard changes", { onclick: () => this.#discard() })],
      isPrimary: changed,
      save: () => this.#save(version),
    });
  }
}
