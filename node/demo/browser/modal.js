// The modal that the app has opened for the chosen user.

import { h } from "../../console/ui/dom.js";
import { button, formError } from "../../console/ui/widgets.js";
import { blockView } from "./blocks.js";
import { plain } from "./mrkdwn.js";
import { act, messageOf, nextPeer, reported, state } from "./store.js";

/** @import { InputBlock, View } from "./types.js" */

const FILE_BYTES_MAX = 700_000; // In base64, this fits the demo's limit of 1 MiB for a request.
const SAMPLE_PHOTOS = [["", "No sample"], ["beach.jpg", "Beach"], ["siren.jpg", "Siren"]];

/**
 * The errors of the last submission, by block_id. "" is the whole form.
 * @type {{hash: string, errors: Map<string, string>}}
 */
let refused = { hash: "", errors: new Map() };
let submitting = false;
/**
 * The element that had the focus when the modal opened.
 * @type {Element | null}
 */
let opener = null;

/** @param {View} view */
const inputsOf = (view) =>
  /** @type {InputBlock[]} */ (view.blocks.filter((block) => block.type === "input"));

/** @param {File} file */
async function base64Of(file) {
  if (file.size > FILE_BYTES_MAX) {
    throw new Error(`The demo accepts files of up to ${FILE_BYTES_MAX / 1000} kB.`);
  }
  const bytes = new Uint8Array(await file.arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/**
 * Returns the form's content in the notation of ModalInput (slack/fake/client.h).
 * @param {View} view
 * @param {FormData} data
 */
async function entered(view, data) {
  /** @type {Record<string, string>} */
  const values = {};
  /** @type {Record<string, string>} */
  const files = {};
  for (const { block_id: id, element } of inputsOf(view)) {
    const all = data.getAll(id);
    const text = all.filter((each) => typeof each === "string").join(",");
    const file = all.find((each) => each instanceof File && each.size > 0);
    if (element.type !== "file_input") values[id] = text;
    else files[id] = file instanceof File ? await base64Of(file) : text;
  }
  return { values, files };
}

/**
 * @param {View} view
 * @param {HTMLFormElement} form
 */
async function submit(view, form) {
  if (submitting) return;
  submitting = true;
  refused = { hash: view.hash, errors: new Map() };
  try {
    await act("submit", await entered(view, new FormData(form)));
  } catch (error) {
    for (const line of messageOf(error).split("\n")) {
      const id = inputsOf(view).find((each) => line.startsWith(`${each.block_id}: `))?.block_id;
      refused.errors.set(id ?? "", id ? line.slice(id.length + 2) : line);
    }
  }
  submitting = false;
}

/**
 * The controls keep their own values, so a redraw leaves what the user has entered.
 * @param {InputBlock} block
 * @param {Record<string, unknown>} props Name the control and its error.
 */
function controlOf({ block_id: name, element, optional }, props) {
  const options = element.type.endsWith("users_select")
    ? state().slack.users.map((user) => [user.id, user.name])
    : (element.options ?? []).map((option) => [option.value, plain(option.text.text)]);
  const initial = [element.initial_user, element.initial_option?.value,
    ...(element.initial_users ?? []), ...(element.initial_options ?? []).map((each) => each.value)];
  const common = { ...props, name, required: !optional };
  /** @param {string[][]} choices */
  const menu = (choices) => choices.map(([value, label]) =>
    h("option", { value, selected: initial.includes(value) }, label));
  /** @param {"radio" | "checkbox"} type */
  const boxes = (type) => h("div.kit-choices", { ...props, role: "group", class: type },
    options.map(([value, label]) => h("label.check",
      h("input", {
        type, name, value, required: type === "radio" && !optional,
        /** @param {HTMLInputElement} input */
        hook: (input) => (input.defaultChecked = initial.includes(value)),
      }), label)));
  switch (element.type) {
    case "static_select":
    case "users_select":
      return h("select.input", common, menu([["", "Choose…"], ...options]));
    case "radio_buttons":
      return boxes("radio");
    case "checkboxes":
    case "multi_static_select":
    case "multi_users_select":
      return boxes("checkbox");
    case "file_input":
      return h("div.row", h("input.grow", { ...props, name, type: "file", accept: "image/*" }),
        h("select.input", { name, "aria-label": "Sample picture" }, menu(SAMPLE_PHOTOS)));
    default:
      return textControl(element, common);
  }
}

/**
 * @param {InputBlock["element"]} element
 * @param {Record<string, unknown>} common
 */
function textControl({ type, multiline, max_length, placeholder, initial_value = "" }, common) {
  const props = {
    ...common,
    maxlength: max_length,
    placeholder: placeholder && plain(placeholder.text),
    /** @param {HTMLInputElement} input */
    hook: (input) => input.defaultValue === initial_value || (input.defaultValue = initial_value),
  };
  if (multiline) return h("textarea.input", { ...props, rows: 2 });
  return h("input.input", { ...props, type: type === "url_text_input" ? "url" : "text" });
}

/**
 * @param {InputBlock} block
 * @param {number} index
 * @param {string | undefined} error
 */
function inputView(block, index, error) {
  const id = `input-${index}`;
  const note = error ?? (block.hint && plain(block.hint.text));
  return h("div.field",
    h("span", h("span", { id }, plain(block.label.text)),
      block.optional && h("span.muted", " (optional)")),
    controlOf(block, { "aria-labelledby": id, "aria-describedby": note && `${id}-note` }),
    note && h("span.small", { id: `${id}-note`, class: error ? "kit-error" : "muted",
      role: error && "alert" }, note));
}

/** The browser returns the focus from a closed dialog, but not from a removed one. */
function returnFocus() {
  const element = opener;
  opener = null;
  if (element instanceof HTMLElement) queueMicrotask(() => element.focus());
}

/** @param {View | null} view */
export function modalView(view) {
  if (!view) {
    returnFocus();
    return null;
  }
  opener ??= document.activeElement;
  const errors = refused.hash === view.hash ? refused.errors : new Map();
  // Closing sends nothing to a peer, so it does not take a peer's turn.
  const close = () => reported(act("close", { peer: nextPeer() }));
  const title = plain(view.title.text);
  return h("dialog.dialog.kit-modal", {
    key: view.hash,
    "aria-label": title,
    /** @param {HTMLDialogElement} dialog */
    hook: (dialog) => dialog.open || !dialog.isConnected || dialog.showModal(),
    /** @param {Event} event */
    oncancel: (event) => {
      event.preventDefault();
      return close();
    },
  }, h("form.stack", {
    /** @param {SubmitEvent & {target: HTMLFormElement}} event */
    onsubmit: (event) => {
      event.preventDefault();
      return submit(view, event.target);
    },
  },
  h("h2", title),
  view.blocks.map((block, index) => block.type === "input"
    ? inputView(/** @type {InputBlock} */ (block), index, errors.get(block.block_id))
    : blockView(block, { place: "modal", index })),
  formError(errors.get("") ?? ""),
  h("div.row.end",
    button(plain(view.close?.text ?? "Close"), { onclick: close }),
    view.submit && button(plain(view.submit.text),
      { type: "submit", class: "primary", "aria-disabled": submitting }))));
}
