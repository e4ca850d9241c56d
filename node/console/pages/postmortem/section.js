// One section of a postmortem: its text, its editor, and its concurrent versions.

import { asApiError } from "../../api/client.js";
import { ask } from "../../ui/dialog.js";
import { h, redraw } from "../../ui/dom.js";
import { submitOnControlEnter } from "../../ui/draft.js";
import { titleOf } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { markdownView } from "../../ui/markdown.js";
import { banner, button, card, formError, person, timeAgo } from "../../ui/widgets.js";

/** @import { PostmortemSection } from "../../api/types.js" */
/** @import { IncidentStore } from "../incident/store.js" */

export class SectionCard {
  #prompt;
  #save;
  #draft;
  /** Holds the version that the user began to edit, as JSON. Empty while they do not edit. */
  #base;
  #focus = false;

  /**
   * @param {IncidentStore} store
   * @param {string} name
   * @param {string} prompt
   * @param {(body: object) => Promise<unknown>} save Throws an ApiError.
   */
  constructor(store, name, prompt, save) {
    this.name = name;
    this.#prompt = prompt;
    this.#save = save;
    this.#draft = store.draft(`postmortem ${name}`);
    this.#base = store.draft(`postmortem ${name} version`);
    this.#base.guarded = true;
  }

  get #editing() {
    return this.#base.text !== "";
  }

  /**
   * @param {PostmortemSection} section
   * @param {boolean} editable
   */
  view(section, editable) {
    const title = titleOf(this.name);
    if (this.#editing) return card(title, null, this.#editor(section));
    if (section.texts.length > 1) return card(title, null, this.#versions(section, editable));
    const [only] = section.texts;
    const verb = only ? "Edit" : "Write";
    return card(
      title,
      [
        only && h("span.row.muted.small", person(only.by), timeAgo(only.at)),
        editable &&
          button([icon("edit"), verb], {
            class: "compact",
            "aria-label": `${verb} the ${this.name}`,
            onclick: () => this.#edit(section, section.text),
          }),
      ],
      h("div.card-body", only ? markdownView(only.html) : h("p.muted", this.#prompt)),
    );
  }

  /**
   * @param {PostmortemSection} section
   * @param {string} text
   */
  #edit({ version }, text) {
    Object.assign(this.#draft, { text, error: "" });
    this.#base.text = JSON.stringify(version);
    this.#focus = true;
  }

  /**
   * @param {PostmortemSection} section
   * @param {boolean} editable
   */
  #versions(section, editable) {
    const combine = () => this.#edit(section, section.text);
    return h(
      "div.card-body.stack",
      banner(
        "warning",
        "conflict",
        `${section.texts.length} versions were written at the same time.`,
        "They are kept until someone combines them or chooses one.",
      ),
      h(
        "ul.conflict-values.versions",
        section.texts.map(({ text, html, by, at }) =>
          h(
            "li",
            h("div.row.muted.small", person(by), timeAgo(at)),
            markdownView(html),
            editable &&
              button("Use only this", {
                class: "compact",
                "aria-label": `Use only this version, by ${by?.name ?? "Muster"}`,
                onclick: () => this.#edit(section, text),
              }),
          ),
        ),
      ),
      editable && h("div.row.end", button("Combine them", { class: "primary", onclick: combine })),
    );
  }

  /**
   * A peer does not know the version if it is behind, or if the incident has been merged into
   * another. The text is then saved beside all others.
   * @param {string} text
   * @param {string} version
   */
  async #send(text, version) {
    /** @param {string} seen */
    const save = (seen) => this.#save({ [this.name]: text, versions: { [this.name]: seen } });
    await save(version).catch((caught) => {
      if (asApiError(caught).status !== 409) throw caught;
      return save("");
    });
  }

  /** @param {PostmortemSection} section */
  #editor(section) {
    const draft = this.#draft;
    const version = JSON.parse(this.#base.text);
    const close = () => (this.#base.text = "");
    const cancel = async () => {
      const question = { title: "Discard your changes?", yes: "Discard", no: "Keep editing" };
      const text = `Your changes to the ${this.name} have not been saved.`;
      if (draft.text === section.text || (await ask({ ...question, text }))) close();
      redraw();
    };
    /** @param {string} text */
    const send = (text) => this.#send(text, version).then(close);
    /** @param {HTMLElement} element */
    const hook = (element) => {
      if (this.#focus) element.focus();
      this.#focus = false;
    };
    return h(
      "form.card-body.stack.tight",
      { onsubmit: draft.submit(send, { mayBeEmpty: true }) },
      version !== section.version &&
        !draft.busy &&
        banner("info", "info", "Someone has changed this section.", "Saving keeps both versions."),
      h("textarea.input", {
        ...draft.input,
        rows: Math.min(24, Math.max(8, draft.text.split("\n").length + 1)),
        readonly: draft.busy,
        placeholder: this.#prompt,
        "aria-label": titleOf(this.name),
        onkeydown: submitOnControlEnter,
        hook,
      }),
      formError(draft.error),
      h(
        "div.row",
        h("span.grow.muted.small", "Markdown works, without HTML."),
        button("Cancel", { onclick: cancel }),
        button("Save", { type: "submit", class: "primary", "aria-disabled": draft.busy }),
      ),
    );
  }
}
