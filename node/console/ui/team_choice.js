// The team that lists are narrowed to. It begins as the user's own, and lasts as long as the tab.

import { asApiError, request } from "../api/client.js";
import { ownTeams } from "../api/directory.js";
import { session } from "../api/session.js";
import { select } from "./widgets.js";

/** @import { Directory, Team } from "../api/types.js" */

const REUSED_FOR_MS = 60_000;

/** @type {{user: string, at: number, directory: Promise<Directory | null>} | null} */
let latest = null;

const storageKey = () => `muster-team ${session.current?.user.id}`;

function loadDirectory() {
  const user = session.current?.user.id ?? "";
  if (latest?.user !== user || latest.at + REUSED_FOR_MS < Date.now()) {
    // A guest may not read it, and then has no teams to choose from.
    const directory = request("GET", "/directory").catch((error) => asApiError(error) && null);
    latest = { user, at: Date.now(), directory };
  }
  return latest.directory;
}

export class TeamChoice {
  /** The team's name, or "" for all. */
  value = "";
  /** @type {Team[]} */
  #teams = [];

  /** @param {Directory} directory */
  use(directory) {
    this.#teams = directory.teams;
    // Someone in several teams must see the alerts of each.
    const own = ownTeams(directory);
    const wanted = sessionStorage.getItem(storageKey()) ?? (own.length === 1 ? own[0].name : "");
    this.value = this.#teams.find(({ name }) => name === wanted)?.name ?? "";
  }

  /** Returns the team's name once the teams are known. */
  async load() {
    const directory = await loadDirectory();
    if (directory) this.use(directory);
    return this.value;
  }

  /** @param {string} name */
  set(name) {
    sessionStorage.setItem(storageKey(), name);
    this.value = name;
  }

  /** @param {() => unknown} [changed] */
  view(changed) {
    const options = [["", "All teams"], ...this.#teams.map(({ name, title }) => [name, title])];
    /** @param {string} name */
    const choose = (name) => {
      this.set(name);
      return changed?.();
    };
    return this.#teams.length > 0 && select(options, this.value, choose, { "aria-label": "Team" });
  }
}
