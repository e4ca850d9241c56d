// A person's contacts, test page and calendar address.

import { asApiError, request, write } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { sleep } from "../../api/timing.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { titleOf } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { toast } from "../../ui/toasts.js";
import {
  button,
  card,
  checkbox,
  field,
  formError,
  iconButton,
  loaded,
  select,
} from "../../ui/widgets.js";
import { copyButton } from "../setup/copy.js";
import { awaitsReports, statusLines } from "./contact_status.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Contact, Contacts, TestResults } from "../../api/types.js" */
/**
 * `urgentOnly` is absent while the channel's default applies.
 * @typedef {{channel: string, address: string, after: string, urgentOnly?: boolean}} Row
 */

const TEST_TIMEOUT_MS = 75_000;
const REPORT_POLL_MS = 2000;
const REPORT_WAIT_MS = 300_000;

/** @type {Record<string, string[]>} A channel's name, that of its address, and an example. */
const CHANNELS = {
  ntfy: ["ntfy", "Topic", "A name that nobody can guess"],
  pushover: ["Pushover", "User key", ""],
  telegram: ["Telegram", "Your number from the bot", "Send the bot /start"],
  sms: ["Text message", "Phone number", "+15005550001"],
  voice: ["Phone call", "Phone number", "+15005550001"],
  email: ["E-mail", "Address", "ann@example.com"],
  webhook: ["Webhook", "Label", "Optional"],
  slack: ["Slack", "", ""],
};

/** @param {string} channel */
export const channelTitle = (channel) => CHANNELS[channel]?.[0] ?? titleOf(channel);

const SECRET_TOPIC_CHARS_MIN = 20;

/**
 * Anyone who knows an ntfy topic can read it, so it is generated.
 * @param {string} channel
 */
function firstAddress(channel) {
  if (channel !== "ntfy") return "";
  const bytes = [...crypto.getRandomValues(new Uint8Array(12))];
  return `muster-${bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("")}`;
}

/**
 * @param {string} server
 * @param {string} topic
 */
function topicHint(server, topic) {
  const href = `${server.replace(/\/$/, "")}/${encodeURIComponent(topic)}`;
  return h(
    "p.hint.muted.small",
    h("a", { href, target: "_blank", rel: "noopener noreferrer" }, "Subscribe"),
    ` to this topic in the ntfy app, with the server ${server}.`,
    topic.length < SECRET_TOPIC_CHARS_MIN &&
      " A topic this short can be guessed, so its pages sign nobody in.",
  );
}

/**
 * @param {Contact} contact
 * @returns {Row}
 */
function rowOf(contact) {
  const channel = Object.keys(CHANNELS).find((name) => name in contact) ?? "slack";
  const address = contact[channel];
  return {
    channel,
    address: typeof address === "string" ? address : "",
    after: `${contact.after}`,
    urgentOnly: typeof contact.urgent_only === "boolean" ? contact.urgent_only : undefined,
  };
}

/** @param {Row} row */
const contactOf = ({ channel, address, after, urgentOnly }) => ({
  [channel]: channel === "slack" || (channel === "webhook" && !address) ? true : address,
  after: after.trim() || "0s",
  urgent_only: urgentOnly,
});

/**
 * Turns "contacts[1].sms: expected ..." into "Contact 2: expected ...".
 * @param {string} message
 */
const inPlainWords = (message) =>
  message.replace(/^contacts\[(\d+)\]\S*:/i, (_, index) => `Contact ${Number(index) + 1}:`);

export class ContactsCard {
  /** @type {Resource<Contacts>} */
  #stored;
  /** @type {Row[] | null} Null until the user edits the list. */
  #edited = null;
  /** @type {TestResults | null} Of the last test page. */
  #tested = null;
  #signal;
  #path;
  #isOwn;
  #error = "";
  #busy = false;
  #calendarUrl = "";

  /**
   * @param {AbortSignal} signal
   * @param {string} [other] The entry of someone whom an operator edits.
   */
  constructor(signal, other = "") {
    this.#path = `/people/${encodeURIComponent(other || "me")}`;
    this.#isOwn = !other;
    this.#signal = signal;
    this.#stored = resourceAt(signal, `${this.#path}/contacts`);
    void this.#stored.load();
  }

  view() {
    return card(
      this.#isOwn ? "Your contacts" : "Their contacts",
      null,
      loaded(this.#stored, (stored) => this.#form(stored)),
    );
  }

  /** @param {() => Promise<unknown>} work */
  async #run(work) {
    if (this.#busy) return;
    this.#busy = true;
    this.#error = "";
    await work().catch((error) => (this.#error = inPlainWords(asApiError(error).message)));
    this.#busy = false;
  }

  async #save() {
    if (!this.#edited) return;
    const contacts = this.#edited.map(contactOf);
    this.#stored.data = await write("PUT", `${this.#path}/contacts`, { contacts });
    this.#edited = this.#tested = null;
    toast(`${this.#isOwn ? "Your" : "Their"} contacts are saved.`);
  }

  async #test() {
    await this.#save();
    this.#tested = null;
    const options = { timeoutMs: TEST_TIMEOUT_MS };
    this.#tested = await request("POST", `${this.#path}/test-page`, options);
    void this.#followReports(this.#tested);
  }

  /** @param {TestResults | null} tested */
  async #followReports(tested) {
    const until = performance.now() + REPORT_WAIT_MS;
    while (tested && tested === this.#tested && !this.#signal.aborted) {
      const stored = await this.#stored.load();
      if ((stored && !awaitsReports(tested, stored)) || performance.now() > until) return;
      await sleep(REPORT_POLL_MS, this.#signal);
    }
  }

  async #revokeCalendar() {
    const text = "Calendars that use it will stop updating.";
    if (!(await ask({ title: "Revoke this address?", text, yes: "Revoke" }))) return;
    await write("DELETE", `${this.#path}/calendar`);
    this.#calendarUrl = "";
  }

  /**
   * @param {Row[]} rows
   * @param {number} index
   * @param {Contacts} stored
   */
  #rowView(rows, index, { channels: available, urgent_only_by_default: ringing, ntfy_server }) {
    const row = rows[index];
    const [, label, placeholder] = CHANNELS[row.channel];
    /** @param {Partial<Row>} change */
    const edit = (change) =>
      (this.#edited = rows.map((each) => (each === row ? { ...row, ...change } : each)));
    /** @param {"address" | "after"} key */
    const bound = (key) => ({
      value: row[key],
      autocapitalize: "off",
      oninput: (/** @type {{target: HTMLInputElement}} */ { target }) =>
        edit({ [key]: target.value }),
    });
    const choices = Object.entries(CHANNELS)
      .filter(([name]) => available.includes(name) || name === row.channel)
      .map(([name, [title]]) => [name, available.includes(name) ? title : `${title} (not set up)`]);
    return h(
      "li.contact",
      field(
        "Channel",
        select(choices, row.channel, (channel) =>
          edit({ channel, address: firstAddress(channel), urgentOnly: undefined }),
        ),
      ),
      label ? field(label, h("input.input", { ...bound("address"), placeholder })) : h("p.field"),
      field("After", h("input.input", { ...bound("after"), placeholder: "5m" })),
      iconButton("trash", `Remove contact ${index + 1}`, {
        onclick: () => (this.#edited = rows.filter((each) => each !== row)),
      }),
      row.channel === "ntfy" && ntfy_server && topicHint(ntfy_server, row.address.trim()),
      ringing &&
        checkbox("Urgent pages only", row.urgentOnly ?? ringing.includes(row.channel), (checked) =>
          edit({ urgentOnly: checked }),
        ),
    );
  }

  /** @param {Contacts} stored */
  #form(stored) {
    const { contacts, channels } = stored;
    const rows = this.#edited ?? contacts.map(rowOf);
    const channel = Object.keys(CHANNELS).find((name) => channels.includes(name)) ?? "slack";
    const add = () =>
      (this.#edited = [...rows, { channel, address: firstAddress(channel), after: "0s" }]);
    /** @param {Event} event */
    const onsubmit = (event) => {
      event.preventDefault();
      return this.#run(() => this.#save());
    };
    return h(
      "form.card-body.stack",
      { onsubmit },
      h(
        "p.muted.small",
        `Only ${this.#isOwn ? "you" : "they"} and operators see these.`,
        channels.includes("slack") &&
          ` ${this.#isOwn ? "You" : "They"} also get a message in Slack.`,
      ),
      h(
        "ul.stack",
        rows.map((_, index) => this.#rowView(rows, index, stored)),
      ),
      formError(this.#error),
      h(
        "div.row",
        button([icon("plus"), "Add a contact"], { onclick: add }),
        button("Send a test page", {
          "aria-disabled": this.#busy,
          onclick: () => this.#run(() => this.#test()),
        }),
        this.#edited && button("Save", { type: "submit", class: "primary" }),
      ),
      h("ul.stack.tight", { "aria-live": "polite" }, this.#statusViews(stored)),
      this.#isOwn && this.#calendarView(),
    );
  }

  /** @param {Contacts} stored */
  #statusViews(stored) {
    return statusLines(this.#tested, stored).map(({ contact, view }) => {
      const { channel, address } = rowOf(contact);
      return view(`${CHANNELS[channel][0]} ${address}`);
    });
  }

  #calendarView() {
    const show = async () =>
      (this.#calendarUrl = (await write("POST", `${this.#path}/calendar`)).url);
    if (!this.#calendarUrl) {
      return h("div", button("Add my duties to a calendar", { onclick: () => this.#run(show) }));
    }
    const revoke = () => this.#run(() => this.#revokeCalendar());
    return h(
      "div.stack.tight",
      field(
        "Subscribe to this address, and keep it private",
        h("input.input", { readonly: true, value: this.#calendarUrl }),
      ),
      h("div.row", copyButton(this.#calendarUrl), button("Revoke", { onclick: revoke })),
    );
  }
}
