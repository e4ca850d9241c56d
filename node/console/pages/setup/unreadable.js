// Shows the latest body that Muster could not read, and tries a mapping on it.

import { asApiError, request } from "../../api/client.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { labelLines } from "../../ui/label_lines.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, card, formError, timeAgo } from "../../ui/widgets.js";
import { linesField } from "../settings/controls.js";
import { saveSettings } from "../settings/saving.js";

/** @import { TriedMapping, UnreadableBody } from "../../api/types.js" */

/**
 * Returns the path of each plain value.
 * @param {unknown} value
 * @param {string[]} path
 * @returns {string[]}
 */
const pathsIn = (value, path = []) =>
  value instanceof Object
    ? Object.entries(value).flatMap(([key, item]) => pathsIn(item, [...path, key]))
    : [path.join(".")];

/**
 * Returns the body laid out for reading, and a guess at its mapping.
 * @param {string} body
 */
function firstForm(body) {
  /** @type {string[]} */
  let paths = [];
  try {
    const parsed = JSON.parse(body);
    const item = Array.isArray(parsed) ? parsed[0] : parsed;
    [paths, body] = [pathsIn(item), JSON.stringify(parsed, null, 2)];
  } catch {
    // The user can correct the text.
  }
  const find = (/** @type {RegExp} */ name) => paths.find((path) => name.test(path));
  const title = find(/(title|subject|summary|name|message)$/i) ?? paths[0] ?? "name";
  const fields = { title, key: find(/(id|key)$/i), status: find(/(status|state)$/i) };
  const found = Object.entries(fields).filter(([, path]) => path);
  const when = found.map(([, path]) => `${JSON.stringify(path)}: "*"`);
  const lines = found.map(([key, path]) => `${key}: ${JSON.stringify(`\${${path}}`)}`);
  return { body, mapping: [`when: {${[...new Set(when)].join(", ")}}`, ...lines].join("\n") };
}

/** @param {TriedMapping} tried */
function triedView({ status, title, key, severity, labels, recognized }) {
  const facts = `Status: ${status}. Key: ${key}. Severity: ${severity || "none, which is urgent"}.`;
  return [
    banner("success", "check", title, facts, h("pre.prose.mono", labelLines(labels))),
    !recognized &&
      banner("warning", "alert", "", "Its `when` does not match, so it would not get this body."),
  ];
}

export class UnreadableCard {
  #service;
  #unreadable;
  #form;
  /** @type {TriedMapping | null} */
  #tried = null;
  #error = "";

  /**
   * @param {string} service
   * @param {UnreadableBody} unreadable
   */
  constructor(service, unreadable) {
    this.#service = service;
    this.#unreadable = unreadable;
    this.#form = firstForm(unreadable.body);
  }

  /** @param {Event} event */
  async #try(event) {
    event.preventDefault();
    [this.#tried, this.#error] = [null, ""];
    const path = `/services/${this.#service}/try-mapping`;
    try {
      this.#tried = await request("POST", path, { body: this.#form });
    } catch (caught) {
      this.#error = asApiError(caught).message;
    }
  }

  /** @param {Event} event */
  async #save(event) {
    await this.#try(event);
    if (!this.#tried?.recognized) return;
    // The name is that of this body, so that the mapping of another monitor stays.
    const suffix = (Date.parse(this.#unreadable.at) / 1000).toString(36);
    const name = `${this.#service.slice(0, 24)}-${suffix}`;
    try {
      const saved = await saveSettings({ sources: { [name]: this.#tried.mapping } }, {});
      if (saved) toast(`It is ${name} under Settings > Alerts > Monitors.`, { topic: "saved" });
      const path = `$.sources.${name}.`;
      for (const text of saved?.warnings ?? []) {
        if (text.startsWith(path)) toast(text.slice(path.length), { stays: true });
      }
    } catch (caught) {
      this.#error = asApiError(caught).message;
    }
  }

  view() {
    const { at, error } = this.#unreadable;
    const save = session.isOperator
      ? button("Save the mapping", { class: "primary", onclick: this.#save.bind(this) })
      : h("span.muted", "An operator can save it here.");
    return card(
      "Latest unreadable body",
      null,
      h(
        "form.card-body.stack.tight",
        { onsubmit: this.#try.bind(this) },
        h("p.prose", "It arrived ", timeAgo(at), `, and raised an alert. The error is: ${error}`),
        linesField("Body, without secrets", this.#form, "body", { required: true, rows: 8 }),
        linesField("Mapping", this.#form, "mapping", { required: true }),
        formError(this.#error),
        h("div.stack.tight", { role: "status" }, this.#tried && triedView(this.#tried)),
        h(
          "div.row.end",
          button("Try the mapping", { type: "submit" }),
          this.#tried?.recognized && save,
        ),
      ),
    );
  }
}
