// Form controls that change one key of an object in place.

import { ApiError } from "../../api/client.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { button, field, iconButton, select } from "../../ui/widgets.js";

/** @import { Child, Props } from "../../ui/dom.js" */
/** @import { Value } from "./editor.js" */

/**
 * Sets a key, or deletes it if the value is empty or false.
 * @param {Value} object
 * @param {string} key
 * @param {unknown} value
 */
export function setKey(object, key, value) {
  if (value || value === 0) object[key] = value;
  else delete object[key];
}

/**
 * @param {string} label
 * @param {Value} object
 * @param {string} key
 * @param {Props} [props] With `rows`, the control is a text area.
 */
export function textField(label, object, key, props = {}) {
  /** @param {{target: HTMLInputElement}} event */
  const oninput = ({ target }) =>
    setKey(object, key, props.type === "number" ? target.valueAsNumber : target.value);
  const all = { value: `${object[key] ?? ""}`, oninput, autocomplete: "off", ...props };
  return field(label, h(props.rows ? "textarea.input" : "input.input", all));
}

/**
 * A text area in a fixed-width font that grows with its lines.
 * @param {string} label
 * @param {Value} object
 * @param {string} key
 * @param {Props} props
 */
export function linesField(label, object, key, props) {
  const rows = Math.max(2, object[key]?.split("\n").length ?? 0);
  return textField(label, object, key, { rows, class: "mono", autocapitalize: "off", ...props });
}

/**
 * @param {string} label
 * @param {Value} object
 * @param {string} key
 * @param {string[][]} options The stored value is offered too.
 */
export function menu(label, object, key, options) {
  const stored = `${object[key] ?? ""}`;
  const known = options.find((names) => names.includes(stored));
  const choose = (/** @type {string} */ chosen) => setKey(object, key, chosen);
  const all = known ? options : [...options, [stored, stored]];
  return field(label, select(all, known?.[0] ?? stored, choose));
}

/**
 * Turns a list of named items into a section. Throws an ApiError if a name is used twice.
 * @param {string} nouns
 * @param {Value[]} items
 * @param {(item: Value, name: string) => Value} write Gets an item without its name.
 */
export function byName(nouns, items, write) {
  const section = new Map();
  for (const { name: typed = "", ...rest } of items) {
    const name = typed.trim().toLowerCase().replace(/\s+/g, "-");
    if (section.has(name)) throw new ApiError(400, `two ${nouns} have the name ${name}`);
    section.set(name, write(rest, name));
  }
  return Object.fromEntries(section);
}

/**
 * A list whose items can be added and removed, and moved up if it is ordered.
 * @param {string} noun
 * @param {Value[]} items
 * @param {(item: Value, index: number) => Child} view
 * @param {{ordered?: boolean, blank?: Value}} [options]
 */
export function editableList(noun, items, view, { ordered = true, blank = {} } = {}) {
  const rows = items.map((item, index) => {
    const name = `${noun} ${index + 1}`;
    const moveUp = () => index > 0 && items.splice(index - 1, 0, ...items.splice(index, 1));
    return h(
      "div.editable",
      { role: "group", "aria-label": name },
      ordered && h("span.position.muted", index + 1),
      h("div.grow", view(item, index)),
      h(
        "div.actions",
        ordered &&
          iconButton("up", `Move ${name} up`, { onclick: moveUp, "aria-disabled": index === 0 }),
        iconButton("trash", `Remove ${name}`, { onclick: () => items.splice(index, 1) }),
      ),
    );
  });
  const add = button([icon("plus"), `Add a ${noun}`], {
    class: "compact",
    onclick: () => items.push(structuredClone(blank)),
  });
  return h("div.stack.tight", rows, h("div", add));
}
