// Edits one entry of a section of the file for `muster apply`, such as one schedule.

import { ApiError, asApiError, request } from "../../api/client.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { editText } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { capitalized } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { toast } from "../../ui/toasts.js";
import { button, card, loaded } from "../../ui/widgets.js";
import { fold } from "../on_call/fold.js";
import { textField } from "../settings/controls.js";
import { saveSettings } from "../settings/saving.js";
import { concurrentEditView, storedFormView } from "../settings/stored_form.js";

/** @import { Directory, StoredSection } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { Value } from "../settings/editor.js" */

/**
 * @typedef {object} Form
 * @property {Value} value Keeps the keys that no control shows.
 * @property {Value} before The stored value when the edit began.
 * @property {string} name
 * @property {string} version
 * @property {boolean} isNew
 */

/**
 * @typedef {object} Kind
 * @property {"people" | "teams" | "schedules" | "policies" | "services"} section
 * @property {string} noun
 * @property {(directory: Directory) => Value} blank
 * @property {(form: Form, directory: Directory) => Child} fields They change the form in place.
 * @property {(stored: Value) => Value} [read] Returns the value as the form edits it.
 * @property {(value: Value, form: Form) => Value} [write] Its inverse. Throws an ApiError.
 * @property {(form: Form) => string} [suggestName] If set, the user need not give a name.
 * @property {(preview: any, form: Form, directory: Directory) => Child} [preview] Shows the answer
 *   of the preview route.
 * @property {(form: Form, name: string, directory: Directory) => Promise<string>} [saved] Returns
 *   the path to go on to.
 */

export const NEW = "+new";
/** The path and the title of the tab that lists each section. */
const TABS = {
  people: ["/people", "People"],
  teams: ["/people", "People"],
  schedules: ["", "Schedules"],
  policies: ["/policies", "Policies"],
  services: ["/services", "Services"],
};
const PREVIEW_DELAY_MS = 200;
const NAME_RULE = "give it a short name that starts with a letter a to z";
const ITEMS = { layers: "rotation", steps: "step", restrictions: "hours", routes: "route" };

/** @type {WeakMap<object, Form>} Edits last as long as their drafts. */
const forms = new WeakMap();

/**
 * Turns "schedules.main.layers[1].start: ..." into "Rotation 2, start: ...".
 * @param {string} message
 */
export function inPlainWords(message) {
  const [, path = "", rest] = /^(?:(\S+): )?(.*)$/s.exec(message) ?? [];
  const place = path
    .replace(/^(\$\.)?((people|teams|schedules|policies|services|heartbeats)\.[^.]+\.?)?/i, "")
    .replace(/(\w+)\[(\d+)\]/g, (_, list, index) => {
      const noun = Reflect.get(ITEMS, list.toLowerCase());
      return noun ? `${noun} ${Number(index) + 1}` : list;
    })
    .replaceAll(".", ", ");
  return capitalized(place ? `${place}: ${rest}` : rest);
}

/**
 * Turns "Ann Lee" into "ann-lee".
 * @param {string} text
 */
export const nameFrom = (text, isHandle = false) =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\p{M}/gu, "")
    .replace(/[^a-z0-9_-]+/g, "-")
    .replace(isHandle ? /^[^a-z]+|-+$/g : /^[-_]+|-+$/g, "")
    .slice(0, 30);

export class EntryEditor {
  #kind;
  #name;
  #draft;
  #signal;
  /** @type {Resource<StoredSection>} */
  #stored;
  /** @type {Resource<any> | null} */
  #preview = null;
  #previewed = "";
  #previewTimer = 0;

  /**
   * @param {AbortSignal} signal
   * @param {Kind} kind
   * @param {string} name Or NEW.
   */
  constructor(signal, kind, name) {
    this.#kind = kind;
    this.#name = name;
    this.#signal = signal;
    this.#draft = draftOf(`entry ${kind.section} ${name}`);
    this.#stored = resourceAt(signal, "/configuration", () => ({ section: kind.section, name }));
    if (name === NEW) this.#stored.data = { value: {}, conflicts: [], version: "none" };
    else void this.#stored.load();
    const form = forms.get(this.#draft);
    if (form && JSON.stringify(form.value) === JSON.stringify(form.before)) this.#forget();
    signal.addEventListener("abort", () => clearTimeout(this.#previewTimer));
  }

  get #list() {
    return `/on-call${TABS[this.#kind.section][0]}`;
  }

  /** @param {Directory} directory */
  view(directory) {
    const { noun, section } = this.#kind;
    const content = loaded(this.#stored, (stored) => this.#formView(stored, directory));
    const form = forms.get(this.#draft);
    const known = form?.before.name ?? `the ${noun} ${this.#name}`;
    const title = this.#name === NEW ? `New ${noun}` : `Edit ${known}`;
    return [
      h("a.back", { href: `#${this.#list}` }, icon("left"), TABS[section][1]),
      h("div.editor", card(title, null, content), form && this.#previewView(form, directory)),
    ];
  }

  #forget() {
    forms.delete(this.#draft);
    this.#draft.error = "";
  }

  /**
   * @param {StoredSection} stored
   * @param {Directory} directory
   */
  #formOf({ value, version }, directory) {
    const known = forms.get(this.#draft);
    if (known) return known;
    const entry = value?.[this.#name] ?? this.#kind.blank(directory);
    const before = this.#kind.read?.(entry) ?? entry;
    const isNew = !value?.[this.#name];
    const name = this.#name === NEW ? "" : this.#name;
    const form = { value: structuredClone(before), before, name, version, isNew };
    forms.set(this.#draft, form);
    return form;
  }

  /**
   * @param {Form} form
   * @param {Directory} directory
   */
  #previewView(form, directory) {
    const { preview: view, section, write } = this.#kind;
    if (!view) return null;
    const path = `/${section}/${this.#name === NEW ? "-" : this.#name}/preview`;
    const options = () => {
      const latest = forms.get(this.#draft) ?? form;
      return { body: write?.(latest.value, latest) ?? latest.value, signal: this.#signal };
    };
    const preview = (this.#preview ??= new Resource(this.#signal, () =>
      request("POST", path, options()),
    ));
    if (this.#previewed !== JSON.stringify(form.value)) {
      this.#previewed = JSON.stringify(form.value);
      clearTimeout(this.#previewTimer);
      this.#previewTimer = setTimeout(() => preview.load(), PREVIEW_DELAY_MS);
    }
    const incomplete = preview.error && h("p.card-body.muted", inPlainWords(preview.error.message));
    const content = incomplete || loaded(preview, (data) => view(data, form, directory));
    return card("Preview", null, content);
  }

  /**
   * @param {Form} form
   * @param {Value | null} value Null deletes the entry.
   * @param {Directory} directory
   */
  #store(form, value, directory) {
    const { section, noun, suggestName, write, saved } = this.#kind;
    const typed = form.name || (suggestName?.(form) ?? "");
    const name = this.#name === NEW ? nameFrom(typed, section === "people") : this.#name;
    const save = async () => {
      if (!name) throw new ApiError(400, NAME_RULE);
      const entry = value && { ...(write?.(value, form) ?? value) };
      if (entry && !suggestName && typed.trim() !== name) entry.name = typed.trim();
      const body = { [section]: { [name]: entry } };
      const deleted = value ? "" : `the ${noun} ${name}`;
      const plan = await saveSettings(body, { if_version: form.version }, deleted);
      if (!plan) return;
      const path = `$.${section}.${name}`;
      const warnings = plan.warnings.filter(
        (text) =>
          text.startsWith(`${path}.routes[`) ||
          (form.isNew && text.startsWith(`${path}:`) && !plan.shared_with?.includes(text)),
      );
      if (warnings.length > 0) toast(warnings.map(inPlainWords).join(" "), { stays: true });
      this.#forget();
      const known = (entry ?? form.before).name ?? name;
      toast(`The ${noun} ${known} is ${value ? "saved" : "deleted"}.`, { topic: "saved" });
      location.hash = (value && (await saved?.(form, name, directory))) || this.#list;
    };
    return this.#draft.save(save, async ({ status, message }) => {
      if (status !== 409) return inPlainWords(message);
      if (form.isNew) return `The name ${name} is taken.`;
      await this.#stored.load();
      return "Nothing was saved.";
    });
  }

  /** @param {Form} form */
  #rename(form) {
    const { section, noun } = this.#kind;
    if (JSON.stringify(form.value) !== JSON.stringify(form.before)) {
      this.#draft.error = "Save or cancel your changes before you rename it.";
      return;
    }
    /** @param {string} typed */
    const send = async (typed) => {
      const name = nameFrom(typed);
      if (!name) throw new ApiError(400, NAME_RULE);
      const body = { [section]: { [name]: { renamed_from: this.#name } } };
      const plan = await saveSettings(body, {}).catch((caught) => {
        throw new ApiError(asApiError(caught).status, caught.message.replace(/^\S+: /, ""));
      });
      if (!plan) return;
      this.#forget();
      toast(`The ${noun} ${this.#name} is now ${name}.`, { topic: "saved" });
      location.hash = this.#list;
    };
    editText({
      name: `rename ${section} ${this.#name}`,
      title: `Rename the ${noun} ${this.#name}`,
      label: "Short name. Everything that uses the old one follows.",
      value: this.#name,
      action: "Rename",
      send,
    });
  }

  /**
   * @param {StoredSection} stored
   * @param {Directory} directory
   */
  #formView(stored, directory) {
    const form = this.#formOf(stored, directory);
    const { fields, suggestName, section } = this.#kind;
    const nameField = suggestName
      ? textField("Short name, for files and commands", form, "name", {
          placeholder: nameFrom(suggestName(form), this.#kind.section === "people"),
          autocapitalize: "off",
        })
      : textField("Name", form, "name", { required: true, autocapitalize: "off" });
    const mayDelete = !form.isNew && (session.isOperator || section !== "teams");
    const cancel = { href: `#${this.#list}`, onclick: () => this.#forget() };
    const choices = {
      "Take theirs": () => this.#forget(),
      "Keep editing mine": () => {
        form.version = stored.version;
        this.#draft.error = "";
      },
    };
    return storedFormView(stored, this.#draft, {
      fields: [
        !suggestName &&
          (this.#name === NEW
            ? nameField
            : textField("Display name", form.value, "name", { placeholder: this.#name })),
        fields(form, directory),
        this.#name === NEW && suggestName && fold("More settings", false, nameField),
        form.version !== stored.version && concurrentEditView(stored, choices),
      ],
      actions: [
        mayDelete && button("Delete", { onclick: () => this.#store(form, null, directory) }),
        mayDelete &&
          section !== "people" &&
          button("Rename", { onclick: () => this.#rename(form) }),
        h("span.grow"),
        h("a.button", cancel, "Cancel"),
      ],
      isPrimary: true,
      save: () => this.#store(form, form.value, directory),
    });
  }
}
