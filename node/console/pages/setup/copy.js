// A button that copies a text.

import { redraw } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { toast } from "../../ui/toasts.js";
import { button } from "../../ui/widgets.js";

const CONFIRMED_FOR_MS = 3000;

let copied = "";

/**
 * navigator.clipboard does not exist on plain-HTTP origins.
 * @param {string} text
 */
function copyByCommand(text) {
  /** @param {ClipboardEvent} event */
  const fill = (event) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", fill);
  const isCopied = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  return isCopied;
}

/** @param {string} text */
async function copy(text) {
  try {
    if (!copyByCommand(text)) await navigator.clipboard.writeText(text);
  } catch {
    return toast("The browser refuses to copy. Select the text instead.", { failed: true });
  }
  copied = text;
  setTimeout(() => {
    copied = "";
    redraw();
  }, CONFIRMED_FOR_MS);
}

/** @param {string} text */
export const copyButton = (text, look = "") =>
  button(copied === text ? [icon("check"), "Copied"] : "Copy", {
    class: look,
    "aria-live": "polite",
    onclick: () => copy(text),
  });
