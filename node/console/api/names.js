// The names of users whom a response gives only by id.

import { redraw } from "../ui/dom.js";
import { asApiError, request } from "./client.js";

/** @import { Person } from "./types.js" */

/**
 * Returns a function that gives a user's name, or their id until the name has been loaded.
 * @param {AbortSignal} signal
 */
export function nameLookup(signal) {
  /** @type {Map<string, string>} */
  const names = new Map();
  let queue = Promise.resolve(); // One request at a time leaves connections for the rest.

  /** @param {string} id */
  async function load(id) {
    try {
      /** @type {{people: Person[]}} */
      const { people } = await request("GET", "/people", { query: { q: id }, signal });
      names.set(id, people.find((each) => each.id === id)?.name ?? id);
      redraw();
    } catch (caught) {
      asApiError(caught); // The id stays in place of the name.
    }
  }

  return (/** @type {string} */ id) => {
    if (!names.has(id) && /^([UW][A-Z0-9]+|P-.+)$/.test(id)) {
      names.set(id, id);
      queue = queue.then(() => load(id));
    }
    return names.get(id) ?? id;
  };
}
