// Keyboard shortcuts. A control declares its own with the attribute aria-keyshortcuts.

/**
 * Focuses the element `step` places after the focused one.
 * @param {NodeListOf<Element>} elements
 * @param {number} step
 */
export function moveFocus(elements, step) {
  const focused = document.activeElement;
  // From a row's button or check box, it goes on as from the row's link.
  const current = focused?.closest(".incident-row")?.querySelector("[data-row]") ?? focused;
  const index = [...elements].findIndex((element) => element === current);
  const next = elements[index < 0 ? 0 : index + step];
  if (next instanceof HTMLElement) next.focus();
}

/**
 * Whether a key has just gone down by itself. One that is held would answer the next page too.
 * @param {KeyboardEvent} event
 */
export const isPlainPress = ({ ctrlKey, metaKey, altKey, repeat }) =>
  !ctrlKey && !metaKey && !altKey && !repeat;

/** @param {KeyboardEvent} event */
export function handleShortcut(event) {
  if (event.ctrlKey || event.metaKey || event.isComposing) return;
  if (event.altKey && /^\w$/.test(event.key)) return; // Some layouts need Alt to type "[".
  const typing = "input:not([type=checkbox], [type=range]), textarea, select";
  if (event.target instanceof HTMLElement && event.target.closest(`${typing}, dialog`)) {
    if (event.key === "Escape" && !event.target.closest("dialog")) {
      event.preventDefault(); // Chromium would clear a search field without an input event.
      /** @type {HTMLElement | null} */ (event.target.closest("[tabindex='-1']"))?.focus();
    }
    return;
  }
  if (event.key === "j" || event.key === "k") {
    moveFocus(document.querySelectorAll("[data-row]"), event.key === "j" ? 1 : -1);
    return;
  }
  const control = document.querySelector(`[aria-keyshortcuts="${CSS.escape(event.key)}"]`);
  if (!(control instanceof HTMLElement)) return;
  event.preventDefault();
  if (event.key === "a" && !isPlainPress(event)) return;
  if (control.matches(typing)) control.focus();
  else control.click();
}
