// The form with which a person goes away, and the list of their absences.

import { ApiError, asApiError, request, write } from "../../api/client.js";
import { Resource } from "../../api/resource.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { clock, date, localInputText } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";
import { badge, button, card, checkbox, field } from "../../ui/widgets.js";
import { browserZone } from "../setup/controls.js";
import { isRunning, periodText } from "./calendar.js";
import { openLiveForm } from "./live_form.js";

/** @import { PersonsDuties, Member } from "../../api/types.js" */
/** @import { Period } from "./calendar.js" */
/** @typedef {Pick<Member, "entry" | "name"> | null} Subject Null is the user. */

const PREVIEW_DELAY_MS = 200;

/** @param {Subject} who */
export const personPath = (who) => `/people/${encodeURIComponent(who?.entry ?? "me")}`;

/**
 * Whole days are shown as they are entered, with the last one included.
 * @param {Period} absence
 */
export function absenceText(absence) {
  if ([absence.start, absence.end].some((time) => clock(time) !== "00:00")) {
    return periodText(absence);
  }
  const [first, last] = [date(absence.start), date(new Date(Date.parse(absence.end) - 1))];
  return first === last ? first : `${first} to ${last}`;
}

/** @param {PersonsDuties["duties"][number]} duty */
const dutyRow = (duty) =>
  h(
    "li",
    h("bdi.prose", duty.text),
    h(
      "p.muted.small",
      duty.kind === "step" ? "Skipped, while someone else can be paged" : periodText(duty),
    ),
  );

class AwayForm {
  #who;
  #dates = { start: localInputText(new Date()).slice(0, 10), end: "" };
  #asks = true;
  /** @type {Resource<Pick<PersonsDuties, "duties" | "zone"> & {asked: string}>} */
  #preview;
  #timer = 0;

  /**
   * @param {AbortSignal} signal
   * @param {Subject} who
   */
  constructor(signal, who) {
    this.#who = who;
    this.#preview = new Resource(signal, async () => {
      const body = { ...this.#dates };
      const options = { query: { dry_run: "true" }, body, signal };
      const answer = await request("POST", `${personPath(who)}/away`, options);
      return { ...answer, asked: JSON.stringify(body) };
    });
    signal.addEventListener("abort", () => clearTimeout(this.#timer));
  }

  /** Null until the duties of the present dates have loaded. */
  get #found() {
    const { data } = this.#preview;
    return data?.asked === JSON.stringify(this.#dates) ? data : null;
  }

  get #needsCover() {
    return this.#found?.duties.some(({ kind }) => kind !== "step");
  }

  get action() {
    return this.#needsCover && this.#asks ? "Save and ask for cover" : "Save";
  }

  async send() {
    if (!this.#found) {
      const found = await this.#preview.load();
      if (found?.duties.length) throw new ApiError(400, "look at these duties, and then save");
    }
    const body = { ...this.#dates, ask_for_cover: this.#asks };
    /** @type {Pick<PersonsDuties, "duties">} */
    const { duties } = await write("POST", `${personPath(this.#who)}/away`, body);
    const open = duties.filter(({ kind }) => kind !== "step");
    const rest = this.#asks ? " Colleagues are asked for cover." : " Its duties need cover.";
    toast(`The absence is saved.${open.length > 0 ? rest : ""}`, { topic: "saved" });
  }

  /**
   * @param {string} label
   * @param {"start" | "end"} key
   */
  #dateField(label, key) {
    /** @param {{target: HTMLInputElement}} event */
    const oninput = ({ target }) => {
      this.#dates[key] = target.value;
      this.#preview.error = null;
      clearTimeout(this.#timer);
      if (!this.#dates.start || !this.#dates.end) return;
      this.#timer = setTimeout(() => this.#preview.load(), PREVIEW_DELAY_MS);
    };
    const min = key === "end" ? this.#dates.start : null;
    const props = { type: "date", required: true, min, value: this.#dates[key], oninput };
    return field(label, h("input.input", props));
  }

  #dutiesView() {
    const { start, end } = this.#dates;
    if (!start || !end) return h("p.muted", "Every duty between the two days is shown here.");
    if (this.#preview.error) return h("p.problem", this.#preview.error.message);
    if (!this.#found) return h("div.skeleton");
    const { zone } = this.#found;
    const rank = (/** @type {{kind: string}} */ { kind }) => Number(kind === "step");
    const duties = this.#found.duties.toSorted((a, b) => rank(a) - rank(b));
    return [
      h("strong", duties.length > 0 ? "Duties in that time" : "There is no duty in that time."),
      duties.length > 0 && h("ul.stack.tight", duties.map(dutyRow)),
      zone !== browserZone() &&
        h("p.muted.small", `The two days are in ${zone}, and these times in ${browserZone()}.`),
    ];
  }

  view() {
    const warning = "Without cover, the next person of the rotation who is present takes a shift.";
    return [
      h(
        "div.field-pair",
        this.#dateField("First day", "start"),
        this.#dateField("Last day", "end"),
      ),
      h("div.stack.tight", { role: "status", "aria-label": "Duties" }, this.#dutiesView()),
      this.#needsCover && [
        checkbox(
          "Send colleagues a request for cover",
          this.#asks,
          (checked) => (this.#asks = checked),
        ),
        h("p.muted.small", warning),
      ],
    ];
  }
}

/**
 * @param {Subject} who
 * @param {() => Promise<unknown>} reload
 */
export function openAwayForm(who, reload) {
  const title = who ? `${who.name} is away` : "I am away";
  openLiveForm(title, (signal) => new AwayForm(signal, who), reload);
}

/**
 * @param {Subject} who
 * @param {PersonsDuties["away"]} absences
 * @param {false | (() => Promise<unknown>)} reload False if the user may not end them.
 */
export function absencesCard(who, absences, reload) {
  /** @param {PersonsDuties["away"][number]} absence */
  const row = (absence) => {
    const when = absenceText(absence);
    const verb = isRunning(absence) ? "End" : "Remove";
    const onclick = async () => {
      const text = `${when}\n\nIts open requests are withdrawn. What is covered stays covered.`;
      if (!(await ask({ title: `${verb} this absence?`, text, yes: `${verb} it` }))) return;
      await write("DELETE", `${personPath(who)}/away/${absence.id}`).catch((error) =>
        toast(asApiError(error).message, { failed: true }),
      );
      if (reload) await reload();
    };
    return h(
      "li.row.entry-row",
      h("div.grow.row", when, isRunning(absence) && badge("info", "Away now")),
      absence.id
        ? reload && button(verb, { "aria-label": `${verb} the absence ${when}`, onclick })
        : h("span.muted.small", "From the file"),
    );
  };
  return absences.length > 0 && card("Absences", null, h("ul.items", absences.map(row)));
}
