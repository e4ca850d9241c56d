// Who is signed in, and the state of the peer that serves this page.

import { apiEvents, asApiError, request } from "./client.js";
import { sleep, visible } from "./timing.js";

/** @import { Session } from "./types.js" */

const POLL_MS = 2000;
const POLL_TIMEOUT_MS = 5000;

class SessionState extends EventTarget {
  /** @type {Session | null} */
  current = null;
  /** Whether the peer has said yet if the browser is signed in. */
  known = false;
  /** Why the peer does not serve this page, or "". */
  outage = "";
  /** Whether the last session expired or was revoked. */
  ended = false;
  /** Counts sign-ins and sign-outs, so that an answer from before one is ignored. */
  #generation = 0;

  get canWrite() {
    return this.current !== null && this.current.user.role !== "reader";
  }

  get isOperator() {
    return this.current?.user.role === "operator";
  }

  /** Whether a person is signed in, and not a token. */
  get isPerson() {
    return this.canWrite && !this.current?.user.id.startsWith("@");
  }

  get hasSlack() {
    return this.current?.slack?.enabled !== false;
  }

  /** Checks the session for as long as the page is open. Fires "change" after each check. */
  async watch() {
    apiEvents.addEventListener("unauthorized", () => void this.#check());
    for (;;) {
      if (this.current || !this.known) await this.#check();
      await sleep(POLL_MS);
      await visible();
    }
  }

  /** @param {{token: string} | {link: string, automatic: boolean}} credential */
  async signIn(credential) {
    const session = await request("POST", "/session", { body: credential });
    ++this.#generation;
    this.#set(session);
  }

  async signOut() {
    await request("DELETE", "/session");
    ++this.#generation;
    this.#set(null);
  }

  async #check() {
    const generation = this.#generation;
    try {
      const session = await request("GET", "/session", { timeoutMs: POLL_TIMEOUT_MS });
      if (generation === this.#generation) this.#set(session);
    } catch (caught) {
      const error = asApiError(caught);
      if (generation !== this.#generation) return;
      if (error.status === 401) return this.#set(null, this.ended || this.current !== null);
      this.outage = error.message;
      this.dispatchEvent(new Event("change"));
    }
  }

  /** @param {Session | null} session */
  #set(session, ended = false) {
    this.current = session;
    this.known = true;
    this.outage = "";
    this.ended = ended;
    this.dispatchEvent(new Event("change"));
  }
}

export const session = new SessionState();
