// The dialog that hands over all or part of a shift or of being the backup, or asks for cover.

import { ApiError, request, write } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { localInputText, nameList } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { pickPerson } from "../../ui/picker.js";
import { toast } from "../../ui/toasts.js";
import { banner, button, checkbox, field, person, segments, select } from "../../ui/widgets.js";
import { isRunning, overlap, periodText, shiftList } from "./calendar.js";
import { openLiveForm } from "./live_form.js";
import { fold } from "./fold.js";

/** @import { Person, Schedule } from "../../api/types.js" */
/**
 * @typedef {object} Offer
 * @property {string} schedule
 * @property {string} title The schedule's.
 * @property {"shift" | "backup"} kind
 * @property {Person[]} holders Empty for a gap.
 * @property {Person[]} colleagues
 * @property {string} start
 * @property {string} end
 * @property {string} when Its time in words.
 */
/**
 * @typedef {Pick<Schedule, "shifts" | "backup" | "away" | "names"> &
 *   {unreachable?: string[]}} Outcome
 */

const PREVIEW_DELAY_MS = 150;
const RESULT_ROWS_MAX = 8;
const WAYS = [
  ["give", "Hand over"],
  ["ask", "Ask for cover"],
];

class HandOver {
  #offer;
  #user = session.isPerson ? session.current?.user : undefined;
  /** @type {Person | undefined} Whose part is handed over. */
  #holder;
  /** @type {Person | null | undefined} Null is nobody, and undefined is not chosen yet. */
  #taker;
  #asks = false;
  #joins = false;
  /** The texts of the two inputs, at first and now. */
  #whole;
  #times;
  /** @type {Resource<Outcome & {asked: string}>} */
  #outcome;
  #previewed = "";
  #timer = 0;

  /**
   * @param {AbortSignal} signal
   * @param {Offer} offer
   */
  constructor(signal, offer) {
    this.#offer = offer;
    this.#holder = offer.holders.find(({ id }) => id === this.#user?.id) ?? offer.holders[0];
    this.#taker = this.#isOwn ? undefined : this.#user;
    const start = localInputText(isRunning(offer) ? new Date() : new Date(offer.start));
    this.#whole = { start, end: localInputText(new Date(offer.end)) };
    this.#times = { ...this.#whole };
    this.#outcome = new Resource(signal, () => this.#preview());
    signal.addEventListener("abort", () => clearTimeout(this.#timer));
  }

  get #isOwn() {
    return Boolean(this.#user) && this.#holder?.id === this.#user?.id;
  }

  get #isAsking() {
    return this.#asks && this.#isOwn;
  }

  get action() {
    if (this.#isAsking) return "Ask colleagues";
    return this.#user && this.#taker?.id === this.#user.id ? "Take it" : "Hand it over";
  }

  /** An unchanged time is exact, also in the hour that repeats when the clocks go back. */
  get #period() {
    const [start, end] = /** @type {const} */ (["start", "end"]).map((key) =>
      new Date(
        this.#times[key] === this.#whole[key] ? this.#offer[key] : this.#times[key],
      ).toJSON(),
    );
    if (!start || !end) throw new ApiError(400, "enter when it begins and ends");
    if (end <= start) throw new ApiError(400, "the end must be after the start");
    // The past keeps its people.
    return Date.parse(start) > Date.now() ? { start, end } : { end };
  }

  /** It never takes off anyone but the holder. Throws an ApiError. */
  get #override() {
    if (this.#taker === undefined) throw new ApiError(400, "choose who takes it");
    if (this.#taker?.id === this.#holder?.id) throw new ApiError(400, "choose someone else");
    const place = this.#holder && !this.#joins ? { replaces: this.#holder.id } : { adds: true };
    return { person: this.#taker?.id ?? null, ...this.#period, ...place };
  }

  get #state() {
    return JSON.stringify([this.#holder?.id, this.#taker, this.#joins, this.#times]);
  }

  async #preview() {
    const path = `/schedules/${this.#offer.schedule}/overrides/preview`;
    const asked = this.#state;
    return { ...(await request("POST", path, { body: this.#override })), asked };
  }

  async send() {
    const path = `/schedules/${this.#offer.schedule}`;
    if (this.#isAsking) {
      await write("POST", `${path}/swaps`, this.#period);
      return toast("Your colleagues are asked. It stays yours until someone covers it.");
    }
    await write("POST", `${path}/overrides`, this.#override);
    toast(`It is handed over to ${this.#taker?.name ?? "nobody"}.`, { topic: "saved" });
  }

  #takerField() {
    const taker = this.#taker;
    const name = taker === undefined ? "Choose a colleague" : (taker?.name ?? "Nobody");
    /** @param {Event} event */
    const onclick = (event) =>
      pickPerson(event, {
        label: "To",
        chosen: taker ? [taker] : [],
        nearby: this.#offer.colleagues,
        none: this.#holder && "Nobody",
        peopleOnly: true,
        choose: (chosen) => (this.#taker = chosen),
      });
    const props = { "aria-label": `To: ${name}`, "aria-haspopup": "dialog", onclick };
    const label = [h("span.grow", taker ? person(taker) : name), icon("down")];
    return h("div.field", h("span", "To"), button(label, { class: "chooser", ...props }));
  }

  /**
   * @param {string} label
   * @param {"start" | "end"} key
   */
  #timeField(label, key) {
    /** @param {{target: HTMLInputElement}} event */
    const oninput = ({ target }) => (this.#times[key] = target.value);
    const props = { type: "datetime-local", required: true, value: this.#times[key], oninput };
    return field(label, h("input.input", props));
  }

  #resultView() {
    if (this.#isAsking) {
      return h("p.muted", "Everyone in the schedule is asked. It stays yours until one covers it.");
    }
    if (this.#taker === undefined) return null;
    if (this.#previewed !== this.#state) {
      this.#previewed = this.#state;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#outcome.load(), PREVIEW_DELAY_MS);
    }
    const { data, error } = this.#outcome;
    if (error) return h("p.muted", error.message);
    return data?.asked === this.#state ? outcomeView(data, this.#taker) : h("div.skeleton");
  }

  view() {
    const { title, kind, holders, when } = this.#offer;
    const names = nameList(holders.map(({ name }) => name)) || "Nobody";
    const options = holders.map(({ id, name }) => [id, name]);
    /** @param {string} chosen */
    const choose = (chosen) => (this.#holder = holders.find(({ id }) => id === chosen));
    const joins = `They join ${this.#holder?.name}, who stays on call`;
    return [
      h(
        "div",
        h("p.prose", `${kind === "shift" ? "On call" : "Backup"} for ${title}: ${names}`),
        h("p.muted.small", when),
      ),
      holders.length > 1 && field("Whose part", select(options, this.#holder?.id ?? "", choose)),
      this.#isOwn &&
        segments("How", WAYS, this.#asks ? "ask" : "give", (way) => (this.#asks = way === "ask")),
      !this.#isAsking && this.#takerField(),
      h("div.fields.wide", this.#timeField("From", "start"), this.#timeField("Until", "end")),
      !this.#isAsking &&
        kind === "shift" &&
        this.#holder &&
        fold(
          "More",
          false,
          checkbox(joins, this.#joins, (checked) => (this.#joins = checked)),
        ),
      h("div.stack.tight", { role: "status", "aria-label": "Result" }, this.#resultView()),
    ];
  }
}

/**
 * @param {Outcome} outcome
 * @param {Person | null} taker
 */
function outcomeView({ shifts, backup = [], away = [], unreachable = [], names }, taker) {
  const isAway = away.some(
    (one) => one.person === taker?.id && shifts.some(overlap.bind(null, one)),
  );
  const isCut = Math.max(shifts.length, backup.length) > RESULT_ROWS_MAX;
  return [
    h("strong", "The result"),
    taker &&
      unreachable.includes(taker.id) &&
      banner("danger", "alert", "", `${taker.name} cannot be paged.`),
    taker && isAway && banner("warning", "alert", "", `${taker.name} is away in that time.`),
    shiftList("On call", shifts.slice(0, RESULT_ROWS_MAX), names, periodText),
    shiftList("Backup", backup.slice(0, RESULT_ROWS_MAX), names, periodText),
    isCut && h("p.muted.small", "Later shifts are not shown."),
  ];
}

/**
 * @param {Offer} offer
 * @param {() => Promise<unknown>} reload
 */
export function openHandOver(offer, reload) {
  const handOver = offer.kind === "shift" ? "Hand over a shift" : "Hand over being the backup";
  const title = offer.holders.length > 0 ? handOver : "Fill a gap";
  openLiveForm(title, (signal) => new HandOver(signal, offer), reload);
}
