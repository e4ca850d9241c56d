// The list of keyboard shortcuts.

import { openDialog } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { button } from "../ui/widgets.js";

export const MENU_KEYS = /Mac|iPhone|iPad/.test(navigator.userAgent) ? "⌘ K" : "Ctrl K";

const SHORTCUTS = [
  [MENU_KEYS, "Find anything"],
  ["0 … 9", "Go to a section"],
  ["/", "Search this list"],
  ["j k", "Next or previous row"],
  ["x", "Select the row's alerts"],
  ["a", "Acknowledge the row or the selection"],
  ["s", "Snooze the row or the selection"],
  ["n", "Declare an incident"],
  ["t", "Add a task"],
  ["u", "Write an update or a note"],
  ["Ctrl Enter", "Post it"],
  ["[ ]", "Step back or forward in time"],
  ["Esc", "Leave a field or close a dialog"],
];

/** @param {string[]} shortcut */
const shortcutView = ([keys, effect]) =>
  h(
    "div.row",
    h("dt.grow", effect),
    h(
      "dd.row",
      keys.split(" ").map((key) => (key === "…" ? key : h("kbd", key))),
    ),
  );

export function showShortcuts() {
  openDialog("Keyboard shortcuts", (close) =>
    h(
      "div.stack",
      h("h2", "Keyboard shortcuts"),
      h("dl.stack.tight", SHORTCUTS.map(shortcutView)),
      h("div.row.end", button("Close", { onclick: close })),
    ),
  );
}
