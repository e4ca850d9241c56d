// Previous and Next for a list that the API pages with a cursor.

import { h } from "./dom.js";
import { button } from "./widgets.js";

export class Pager {
  /** @type {string[]} */
  #cursors = [];

  get after() {
    return this.#cursors.at(-1);
  }

  reset() {
    this.#cursors = [];
  }

  /** @param {{data: {next: string | null} | null, load: () => unknown}} resource */
  view(resource) {
    const next = resource.data?.next;
    if (!next && !this.after) return null;
    /** @param {string[]} cursors */
    const turn = (cursors) => {
      this.#cursors = cursors;
      return resource.load();
    };
    const atEnd = !next || next === this.after;
    return h(
      "div.row.end",
      h("span.muted.small", `Page ${this.#cursors.length + 1}`),
      button("Previous", {
        "aria-disabled": !this.after,
        onclick: () => this.after && turn(this.#cursors.slice(0, -1)),
      }),
      button("Next", {
        "aria-disabled": atEnd,
        onclick: () => !atEnd && turn([...this.#cursors, next]),
      }),
    );
  }
}
