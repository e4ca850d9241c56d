// The command menu: one field that finds screens, actions, and all that the user may see.

import { request } from "../api/client.js";
import { Resource, resourceAt } from "../api/resource.js";
import { session } from "../api/session.js";
import { loadFiring } from "../pages/alerts/groups.js";
import { openDialog } from "../ui/dialog.js";
import { h } from "../ui/dom.js";
import { icon } from "../ui/icons.js";
import { iconButton } from "../ui/widgets.js";
import {
  actionEntries,
  alertEntries,
  directoryEntries,
  incidentEntry,
  screenEntries,
  settingEntries,
  taskEntry,
} from "./entries.js";

/** @import { Alert, Directory, IncidentList, Settings, TaskPage } from "../api/types.js" */
/** @import { Entry } from "./entries.js" */

const LABEL = "Find anything";
const SHOWN_PER_KIND = 6;
const TASKS_READ = 200; // The search among incidents finds the incidents of the others.
const SEARCH_CHARS_MAX = 150;
const TYPING_PAUSE_MS = 150;

/** @param {string} text */
const folded = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** @param {Entry} entry */
const keyOf = ({ kind, id, title }) => `${kind} ${id ?? title}`;

/**
 * Returns the entries that have every word. Those whose titles match best come first.
 * @param {Entry[]} entries
 * @param {string} search
 */
function matching(entries, search) {
  const wanted = folded(search);
  const words = wanted.split(/\s+/);
  /** @param {string} text */
  const has = (text) => words.every((word) => text.includes(word));
  /** @type {Entry[][]} */
  const ranks = [[], [], [], []];
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const entry of entries) {
    const title = folded(entry.title);
    const all = folded([entry.title, entry.kind, entry.detail, entry.words].join(" "));
    const rank = [title === wanted, title.startsWith(wanted), has(title), has(all)].indexOf(true);
    if (rank >= 0) ranks[rank].push(entry);
  }
  return ranks.flat().filter(({ kind }) => {
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return (counts.get(kind) ?? 0) <= SHOWN_PER_KIND;
  });
}

class CommandMenu {
  #text = "";
  /** The key of the entry that the arrow keys have reached, or "" for the first. */
  #active = "";
  /** @type {HTMLElement | null} The entry that was last scrolled into view. */
  #revealed = null;
  #timer = 0;
  /** @type {Resource<Settings>} Outlasts the menu, for the form that declares. */
  #settings = resourceAt(new AbortController().signal, "/settings");
  /** @type {Resource<Directory>} */
  #directory;
  /** @type {Resource<Alert[]>} */
  #alerts;
  /** @type {Resource<TaskPage>} */
  #tasks;
  /** @type {Resource<IncidentList & {search: string}>} */
  #incidents;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#directory = resourceAt(signal, "/directory");
    this.#alerts = new Resource(signal, () => loadFiring({}, signal));
    this.#tasks = resourceAt(signal, "/tasks", () => ({ limit: TASKS_READ }));
    this.#incidents = new Resource(signal, async () => {
      const search = this.#search;
      const query = { q: search, state: search ? "" : "open", limit: SHOWN_PER_KIND };
      return { ...(await request("GET", "/incidents", { query, signal })), search };
    });
    for (const source of [this.#settings, ...this.#sources]) void source.load();
    signal.addEventListener("abort", () => clearTimeout(this.#timer));
  }

  get #search() {
    return this.#text.trim();
  }

  get #sources() {
    return [this.#directory, this.#alerts, this.#tasks, this.#incidents];
  }

  #entries() {
    const found = this.#incidents.data;
    const incidents = found?.search === this.#search ? found.incidents.map(incidentEntry) : [];
    const actions = actionEntries(this.#settings);
    if (!this.#search) return [...actions, ...screenEntries(), ...incidents];
    const known = [
      ...actions,
      ...screenEntries(),
      ...alertEntries(this.#alerts.data ?? [], this.#settings.data),
      ...(this.#directory.data ? directoryEntries(this.#directory.data) : []),
      ...settingEntries(),
    ];
    const tasks = this.#tasks.data?.tasks.map(taskEntry) ?? [];
    // The peer has searched all of an incident's text, so its title need not match.
    return [...matching(known, this.#search), ...incidents, ...matching(tasks, this.#search)];
  }

  /** @param {number} count */
  #statusText(count) {
    // A guest may not read everything.
    const error = this.#sources.find((one) => one.error && one.error.status !== 403)?.error;
    if (error) return `Some results may be missing. ${error.message}`;
    if (count > 0) return "";
    const isLoading =
      this.#sources.some((one) => !one.data && !one.error) ||
      this.#incidents.data?.search !== this.#search;
    return isLoading ? "Searching…" : "Nothing matches.";
  }

  /** @param {{target: HTMLInputElement}} event */
  #oninput = ({ target }) => {
    this.#text = target.value;
    this.#active = "";
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#incidents.load(), TYPING_PAUSE_MS);
  };

  /** @param {() => void} close */
  view(close) {
    const entries = this.#entries();
    const active = Math.max(0, entries.map(keyOf).indexOf(this.#active));
    /** @param {Entry} entry */
    const choose = ({ target }) => {
      close();
      if (typeof target === "string") location.hash = target;
      else target();
    };
    /** @param {KeyboardEvent} event */
    const onkeydown = (event) => {
      const step = ["ArrowUp", "Enter", "ArrowDown"].indexOf(event.key) - 1;
      if (step < -1 || event.isComposing || entries.length === 0) return;
      event.preventDefault();
      if (step === 0) choose(entries[active]);
      else this.#active = keyOf(entries[(active + step + entries.length) % entries.length]);
    };
    const status = this.#statusText(entries.length);
    return [
      h(
        "div.row.command-field",
        icon("search"),
        h("input.grow", {
          role: "combobox",
          placeholder: "Alerts, incidents, people, settings…",
          "aria-label": LABEL,
          "aria-expanded": entries.length > 0,
          "aria-controls": "command-results",
          "aria-activedescendant": entries.length > 0 ? `command-${active}` : null,
          autocomplete: "off",
          autocapitalize: "off",
          maxlength: SEARCH_CHARS_MAX,
          value: this.#text,
          oninput: this.#oninput,
          onkeydown,
        }),
        iconButton("close", "Close", { onclick: close }),
      ),
      h(
        "ul.command-results",
        { id: "command-results", role: "listbox", "aria-label": "Results", hidden: !entries[0] },
        entries.map((entry, index) => this.#option(entry, index, index === active, choose)),
      ),
      h("div", { role: "status" }, status && h("p.card-body.muted", status)),
    ];
  }

  /**
   * @param {Entry} entry
   * @param {number} index
   * @param {boolean} isActive
   * @param {(entry: Entry) => void} choose
   */
  #option(entry, index, isActive, choose) {
    /** @param {HTMLElement} element */
    const hook = (element) => {
      if (isActive && element !== this.#revealed) element.scrollIntoView({ block: "nearest" });
      if (isActive) this.#revealed = element;
    };
    const props = { role: "option", id: `command-${index}`, "aria-selected": isActive, hook };
    return h(
      "li",
      { key: keyOf(entry), ...props, onclick: () => choose(entry) },
      icon(entry.icon),
      h("span.grow", h("bdi", entry.title), " ", h("bdi.muted.small", entry.detail)),
      h("span.muted.small", entry.kind),
    );
  }
}

export function openCommandMenu() {
  const closed = new AbortController();
  const menu = new CommandMenu(closed.signal);
  const dialog = openDialog(LABEL, (close) => menu.view(close), "dialog command-menu");
  dialog.addEventListener("close", () => closed.abort());
  dialog.addEventListener("click", ({ target }) => target === dialog && dialog.close());
}

/**
 * Ctrl+K or Cmd+K opens the menu, also from a field, and closes it. Another dialog stays as it is.
 * @param {KeyboardEvent} event
 */
export function handleMenuKey(event) {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
  if (!(ctrlKey || metaKey) || altKey || shiftKey || !/^k$/i.test(key) || !session.current) return;
  event.preventDefault();
  const open = document.querySelector("dialog[open]");
  if (!open) openCommandMenu();
  else if (open instanceof HTMLDialogElement && open.matches(".command-menu")) open.close();
}
