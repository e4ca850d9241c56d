// Whom a form can page, and whom an incident would wake.

import { request } from "../api/client.js";
import { Resource } from "../api/resource.js";
import { nameList } from "../ui/format.js";
import { select } from "../ui/widgets.js";

/** @import { DeclarationPreview, Directory, Person } from "../api/types.js" */
/** @import { Props } from "../ui/dom.js" */

const PREVIEW_POLL_MS = 30_000; // A shift can end while the page is open.

/**
 * Returns "Ann Lee and Bob Roy", with each person once.
 * @param {Person[]} people
 */
export const namesOf = (people) =>
  nameList([...new Map(people.map(({ id, name }) => [id, name])).values()]);

/**
 * A name that several entries have is offered once, as what the API takes it for.
 * @param {Directory} directory
 */
function targetsIn({ people, teams, services, schedules, policies }) {
  /** @type {[string, {name: string, title?: string}[]][]} */
  const kinds = [
    ["team", teams],
    ["service", services],
    ["on call", schedules],
    ["policy", policies],
  ];
  /** @type {Map<string, string>} */
  const named = new Map();
  for (const [kind, entries] of kinds) {
    for (const { name, title } of entries) named.set(name, `${title ?? name} (${kind})`);
  }
  for (const { id, name, deactivated } of people) if (!deactivated) named.set(id, name);
  return [...named].toSorted((a, b) => a[1].localeCompare(b[1]));
}

/**
 * @param {Directory} directory
 * @param {{page: string}} choice Is changed in place.
 * @param {string} none Labels the empty choice.
 * @param {Props} props
 */
export const targetMenu = (directory, choice, none, props) =>
  select([["", none], ...targetsIn(directory)], choice.page, (to) => (choice.page = to), props);

/** Asks whom an incident would wake, whenever its facts change. */
export class WakePreview {
  /** @type {Resource<DeclarationPreview> | null} */
  #resource = null;
  #asked = "";
  #replaced = new AbortController();
  #signal;

  /** @param {AbortSignal} signal */
  constructor(signal) {
    this.#signal = signal;
  }

  /**
   * The result never holds the answer for other facts, which would name the wrong people.
   * @param {{severity?: string, service?: string, labels?: Record<string, string>}} body
   */
  of(body) {
    if (!this.#resource || this.#asked !== JSON.stringify(body)) {
      this.#asked = JSON.stringify(body);
      this.#replaced.abort();
      this.#replaced = new AbortController();
      const signal = AbortSignal.any([this.#signal, this.#replaced.signal]);
      this.#resource = new Resource(signal, () =>
        request("POST", "/declaration-preview", { body, signal }),
      ).poll(PREVIEW_POLL_MS);
    }
    return this.#resource;
  }
}
