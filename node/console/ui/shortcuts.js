// Keyboard shortcuts. A control declares its own with the attribute aria-keyshortcuts.

/**
 * Focuses the element `step` places after the focused one.
 * @param {NodeListOf<Element>} elements
 * @param {number} step
 */
export function moveFocus(elements, step) {
  const index = [...elements].findIndex((element) => element === document.activeElement);
  const next = elements[index < 0 ? 0 : index + step];
  if (next instanceof HTMLElement) next.focus();
}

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
  if (control.matches(typing)) control.focus();
  else control.click();
}
