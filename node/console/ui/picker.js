// A list of choices that opens beside a button. Unlike a <select>, it chooses nothing while the
// arrow keys move through it, so browsing the choices writes nothing.

import { resourceAt } from "../api/resource.js";
import { session } from "../api/session.js";
import { openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { icon } from "./icons.js";
import { moveFocus } from "./shortcuts.js";
import { loaded, person } from "./widgets.js";

/** @import { Resource } from "../api/resource.js" */
/** @import { Person } from "../api/types.js" */
/** @import { Child } from "./dom.js" */
/** @typedef {{key: string, label: Child, chosen?: boolean, choose: () => unknown}} Choice */
/** @typedef {Pick<Event, "currentTarget">} Anchor The click on a button. */

const MARGIN_PX = 8;
const TYPED_ID = /^(@[\w.-]{1,64}|[UW][A-Z0-9]{8,})$/;

/**
 * @param {Choice[]} choices
 * @param {() => void} close
 */
function choiceList(choices, close, focusChosen = true) {
  return h(
    "div.choices",
    choices.map(({ key, label, chosen, choose }) =>
      h(
        "button",
        {
          key,
          type: "button",
          "aria-pressed": chosen,
          autofocus: focusChosen && chosen,
          onclick: () => {
            close();
            return choose();
          },
        },
        h("span.grow", label),
        chosen && icon("check"),
      ),
    ),
  );
}

/**
 * @param {Anchor} event
 * @param {string} label
 * @param {(close: () => void) => Child} view
 */
function openBeside(event, label, view) {
  const anchor = /** @type {Element} */ (event.currentTarget).getBoundingClientRect();
  const dialog = openDialog(label, view, "picker");
  const left = Math.min(anchor.left, window.innerWidth - dialog.offsetWidth - MARGIN_PX);
  dialog.style.left = `${Math.max(MARGIN_PX, left)}px`;
  const below = window.innerHeight - anchor.bottom;
  const opensDown = below >= Math.min(anchor.top, 340);
  if (opensDown) dialog.style.top = `${anchor.bottom + 4}px`;
  else dialog.style.bottom = `${window.innerHeight - anchor.top + 4}px`;
  dialog.style.maxHeight = `${Math.min(340, (opensDown ? below : anchor.top) - MARGIN_PX)}px`;
  dialog.addEventListener("click", ({ target }) => target === dialog && dialog.close());
  dialog.addEventListener("keydown", (press) => {
    if (press.key !== "ArrowDown" && press.key !== "ArrowUp") return;
    press.preventDefault();
    moveFocus(dialog.querySelectorAll("input, button"), press.key === "ArrowDown" ? 1 : -1);
  });
  return dialog;
}

/**
 * @param {Anchor} event
 * @param {string} label
 * @param {Choice[]} choices
 */
export function pick(event, label, choices) {
  openBeside(event, label, (close) => choiceList(choices, close));
}

/**
 * Offers the signed-in user, the people in `chosen` and `nearby`, the others that match a
 * search, and an id that is typed in full.
 * @param {Anchor} event
 * @param {{label: string, chosen: Person[], nearby?: Person[], none?: string, teams?: Choice[],
 *   peopleOnly?: boolean, choose: (who: Person | null) => unknown}} options `none` labels a choice
 *   of nobody. `teams` come before the people, and are found by their keys.
 */
export function pickPerson(event, options) {
  const { label, chosen, nearby = [], none, teams = [], peopleOnly = false, choose } = options;
  const closed = new AbortController();
  let search = "";
  /** @type {Resource<{people: Person[]}>} */
  const found = resourceAt(closed.signal, "/people", () => ({ q: search.trim() }));
  const me = session.current ? [session.current.user] : [];

  /** @returns {Choice[]} */
  const choices = () => {
    const words = search.trim().toLowerCase();
    // The server's answer may still be that for an earlier search.
    const known = [...me, ...chosen, ...nearby, ...(found.data?.people ?? [])];
    const matches = known.filter(({ id, name }) => `${name} ${id}`.toLowerCase().includes(words));
    if (TYPED_ID.test(search.trim())) {
      matches.unshift({ id: search.trim(), name: search.trim().replace("@", "") });
    }
    const offered = matches.filter(({ id }) => !peopleOnly || !id.startsWith("@"));
    const people = new Map(offered.map((who) => [who.id, who]));
    const list = [...people.values()].map((who) => ({
      key: who.id,
      label: [person(who), who.id === me[0]?.id && h("span.muted", " (you)")],
      chosen: chosen.some(({ id }) => id === who.id),
      choose: () => choose(who),
    }));
    const all = [...teams.filter(({ key }) => key.includes(words)), ...list];
    if (!none || chosen.length === 0 || words) return all;
    return [...all, { key: "", label: h("span.muted", none), choose: () => choose(null) }];
  };
  /** @param {{target: HTMLInputElement}} typed */
  const oninput = (typed) => {
    search = typed.target.value;
    return found.load();
  };
  /** @param {KeyboardEvent} press */
  const onkeydown = (press) => {
    if (press.key !== "Enter" || press.isComposing || !search.trim()) return;
    press.preventDefault();
    dialog.querySelector("button")?.click();
  };
  const dialog = openBeside(event, label, (close) => [
    h("input.input", {
      type: "search",
      placeholder: teams.length > 0 ? "Person, schedule or policy" : "Name",
      "aria-label": "Search people",
      value: search,
      oninput,
      onkeydown,
    }),
    choiceList(choices(), close, false),
    loaded(found, () => choices().length === 0 && h("p.muted.small", "Nobody matches.")),
  ]);
  dialog.addEventListener("close", () => closed.abort());
  void found.load();
}
