// Small views that several pages use.

import { h } from "./dom.js";
import { ago, dateTime } from "./format.js";
import { formatted, unformatted } from "./formatting.js";
import { icon } from "./icons.js";

/** @import { Resource } from "../api/resource.js" */
/** @import { Person } from "../api/types.js" */
/** @import { Child, Props } from "./dom.js" */
/** @import { IconName } from "./icons.js" */
/** @typedef {"neutral" | "accent" | "info" | "success" | "warning" | "danger"} Tone */

const AVATAR_TONES = ["accent", "info", "success", "warning"];

/**
 * Only http and https addresses become links, and each shows its own target.
 * @type {import("./formatting.js").Dialect}
 */
const USER_TEXT = {
  atom: /\bhttps?:\/\/[^\s<>"|`\p{Cf}]*[^\s<>"|`\p{Cf}.,;:!?'”’)\]*_]/giu,
  drawAtom: (url) =>
    URL.canParse(url)
      ? h("a", { href: url, target: "_blank", rel: "noopener noreferrer" }, url)
      : url,
  drawText: (text) => text,
  codeText: (text) => text,
};

/**
 * Shows a user's text as Slack does.
 * @param {string} text
 */
export const prose = (text) => h("span.prose", formatted(text, USER_TEXT));

/**
 * Shows a user's text with its formatting marks, for comparing versions.
 * @param {string} text
 */
export const verbatim = (text) => h("span.prose", unformatted(text, USER_TEXT));

/**
 * @param {Tone} tone
 * @param {...Child} content
 */
export const badge = (tone, ...content) => h("span.badge", { class: tone }, content);

/**
 * @param {Tone} tone
 * @param {IconName} name
 * @param {string} title
 * @param {...Child} content
 */
export function banner(tone, name, title, ...content) {
  return h(
    "div.banner",
    { class: tone },
    icon(name),
    h("div.grow", title && [h("strong", title), " "], content),
  );
}

/**
 * A link to another site. Any address other than http or https leaves only the text.
 * @param {string} href
 * @param {string} text
 */
export const outsideLink = (href, text) =>
  /^https?:\/\//i.test(href)
    ? h("a.prose", { href, target: "_blank", rel: "noopener noreferrer" }, text)
    : h("span.prose", text);

/** @param {string} message May be empty. */
export const formError = (message) =>
  message && h("div", { role: "alert" }, banner("danger", "alert", "", message));

/**
 * @param {Child} label
 * @param {Props} props
 */
export const button = (label, props) => h("button.button", { type: "button", ...props }, label);

/**
 * @param {IconName} name
 * @param {string} label
 * @param {Props} props
 */
export const iconButton = (name, label, props) =>
  button(icon(name), {
    class: "quiet compact square",
    "aria-label": label,
    title: label,
    ...props,
  });

/**
 * @param {string} label
 * @param {Child} control
 */
export const field = (label, control) => h("label.field", h("span", label), control);

/**
 * @param {string} label
 * @param {boolean} checked
 * @param {(checked: boolean) => unknown} change
 */
export function checkbox(label, checked, change) {
  /** @param {{target: HTMLInputElement}} event */
  const onclick = (event) => change(event.target.checked);
  return h("label.check", h("input", { type: "checkbox", checked, onclick }), label);
}

/**
 * @param {string[][]} options Pairs of a value and its label.
 * @param {string} value
 * @param {(value: string) => unknown} choose
 * @param {Props} [props]
 */
export function select(options, value, choose, props) {
  /** @param {{target: HTMLSelectElement}} event */
  const oninput = (event) => choose(event.target.value);
  return h(
    "select.input",
    { value, oninput, ...props },
    options.map(([each, label]) => h("option", { key: each, value: each }, label)),
  );
}

/**
 * @param {string} name
 * @param {string[][]} options Pairs of a value and its label.
 * @param {string} value
 * @param {(value: string) => unknown} choose
 */
export function segments(name, options, value, choose) {
  return h(
    "div.segments",
    { role: "group", "aria-label": name },
    options.map(([each, label]) =>
      h(
        "button",
        { type: "button", "aria-pressed": each === value, onclick: () => choose(each) },
        label,
      ),
    ),
  );
}

/**
 * @param {string} label
 * @param {string} value
 * @param {(text: string) => unknown} search
 */
export function searchBox(label, value, search) {
  /** @param {{target: HTMLInputElement}} event */
  const oninput = (event) => search(event.target.value);
  return h(
    "div.search",
    icon("search"),
    h("input.input", {
      type: "search",
      placeholder: label,
      "aria-label": label,
      "aria-keyshortcuts": "/",
      value,
      oninput,
    }),
  );
}

/** @param {Person} who */
export function avatar(who) {
  const hash = [...who.id].reduce((sum, letter) => (sum * 33 + letter.charCodeAt(0)) % 9973, 0);
  const initial = who.name.match(/[\p{L}\p{N}]/u)?.[0].toUpperCase() ?? "?";
  const tone = AVATAR_TONES[hash % AVATAR_TONES.length];
  return h("span.avatar", { class: tone, "aria-hidden": true, "data-initial": initial });
}

/** @param {Person | null} who */
export const person = (who) => who && h("span.person", avatar(who), h("bdi", who.name));

/** @param {string} time */
export const timeAgo = (time) => h("time", { datetime: time, title: dateTime(time) }, ago(time));

/**
 * @param {string} title
 * @param {Child} actions
 * @param {...Child} content
 */
export function card(title, actions, ...content) {
  return h(
    "section.card",
    { "aria-label": title, tabindex: -1 },
    h("div.card-head", h("h2", title), actions),
    content,
  );
}

/**
 * A row of a `dl.properties`.
 * @param {string} label
 * @param {Child} value
 * @param {false | ((event: Event) => void)} [edit]
 */
export function property(label, value, edit, key = label) {
  const content = value ?? h("span.muted", "Not set");
  return h(
    "div.property",
    { key },
    h("dt", label),
    h(
      "dd",
      edit
        ? button([h("span.visually-hidden", `${label}: `), h("span.grow", content), icon("down")], {
            class: "quiet chooser",
            "aria-haspopup": "dialog",
            onclick: edit,
          })
        : content,
    ),
  );
}

/**
 * @param {string} title
 * @param {string} subtitle
 * @param {...Child} actions
 */
export function pageHead(title, subtitle, ...actions) {
  return h("div.page-head", h("div.grow", h("h1", title), h("p.muted", subtitle)), actions);
}

/**
 * @param {string} name
 * @param {string[][]} links Pairs of a path and its label.
 * @param {string} current
 */
export function tabs(name, links, current) {
  return h(
    "nav.tabs",
    { "aria-label": name },
    links.map(([path, label]) =>
      h("a", { href: `#${path}`, "aria-current": path === current ? "page" : null }, label),
    ),
  );
}

/** @param {[string, Child][]} figures Pairs of a label and its value. */
export function stats(figures) {
  return h(
    "dl.stats",
    figures.map(([label, value]) => h("div.card.stat", h("dt", label), h("dd", value))),
  );
}

/**
 * Returns the attributes with which the keyboard can scroll a wide table that has no links.
 * @param {string} name
 */
export function scrollable(name) {
  return { tabindex: 0, role: "group", "aria-label": `${name} table` };
}

/**
 * At phone width each row becomes a block, in which each cell shows its heading.
 * @param {string} name
 * @param {string[]} headings
 * @param {{key: string, cells: Child[]}[]} rows
 * @param {{scrolls?: boolean}} [options] See scrollable().
 */
export function table(name, headings, rows, { scrolls = false } = {}) {
  return h(
    "div.table-wrap",
    scrolls ? scrollable(name) : {},
    h(
      "table.table.stacking",
      { "aria-label": name },
      h(
        "thead",
        h(
          "tr",
          headings.map((heading) => h("th", { scope: "col" }, heading)),
        ),
      ),
      h(
        "tbody",
        rows.map(({ key, cells }) =>
          h(
            "tr",
            { key },
            cells.map((cell, index) => h("td", { "data-label": headings[index] }, h("div", cell))),
          ),
        ),
      ),
    ),
  );
}

/**
 * @param {IconName} name
 * @param {string} title
 * @param {Child} text
 * @param {Child} [action]
 * @param {Tone} [tone]
 */
export function empty(name, title, text, action, tone = "neutral") {
  return h("div.empty", { class: tone }, icon(name), h("strong", title), h("p", text), action);
}

/**
 * Shows a resource's data, or its loading or error state.
 * @template T
 * @param {Resource<T>} resource
 * @param {(data: T) => Child} view
 */
export function loaded(resource, view) {
  if (resource.data) return view(resource.data);
  if (!resource.error) {
    return h(
      "div.card-body.stack",
      { role: "status", "aria-label": "Loading" },
      [1, 2, 3, 4].map(() => h("div.skeleton")),
    );
  }
  const retry = button("Try again", { onclick: () => resource.load() });
  return h(
    "div",
    { role: "alert" },
    empty("alert", "This could not be loaded", resource.error.message, retry, "danger"),
  );
}
