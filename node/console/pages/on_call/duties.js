// A person's duties of the next ten weeks, and their absences.

import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { badge, button, card, loaded } from "../../ui/widgets.js";
import { personAt } from "../setup/controls.js";
import { absencesCard, openAwayForm, personPath } from "./away.js";
import { isRunning } from "./calendar.js";
import { openHandOver } from "./hand_over.js";
import { timeWithin } from "./lanes.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory, PersonsDuties } from "../../api/types.js" */
/** @import { Subject } from "./away.js" */
/** @typedef {PersonsDuties["duties"][number]} Duty */

const LOOK_AHEAD_MS = 70 * 86_400_000;
const SHOWN_AT_FIRST = 6;

export class DutiesCard {
  /** @type {Resource<PersonsDuties>} Its owner loads it. */
  duties;
  #who;
  #reload;
  #limit = SHOWN_AT_FIRST;
  #range;

  /**
   * @param {AbortSignal} signal
   * @param {Subject} who
   * @param {() => Promise<unknown>} [reload] Replaces loading the duties after a change.
   */
  constructor(signal, who, reload = () => this.duties.load()) {
    this.#who = who;
    this.#reload = reload;
    const to = new Date(Date.now() + LOOK_AHEAD_MS).toJSON().replace(/\.\d+/, "");
    this.#range = { start: new Date(0).toJSON(), end: to };
    this.duties = resourceAt(signal, `${personPath(who)}/duties`, () => ({ to }));
  }

  openAwayForm() {
    openAwayForm(this.#who, this.#reload);
  }

  /**
   * @param {Duty} duty
   * @param {string} person
   * @param {Directory} directory
   */
  #handOver(duty, person, directory) {
    const {
      name = "",
      title = name,
      team,
    } = directory.schedules.find((each) => each.name === duty.schedule) ?? {};
    const members = directory.teams.find((each) => each.name === team)?.members ?? [];
    const [holder, ...colleagues] = [person, ...members].map((id) => personAt(directory, id));
    const kind = duty.kind === "shift" ? "shift" : "backup";
    const time = { start: duty.start, end: duty.end, when: timeWithin(duty, this.#range) };
    const schedule = duty.schedule ?? name;
    openHandOver({ schedule, title, kind, holders: [holder], colleagues, ...time }, this.#reload);
  }

  /**
   * @param {Duty} duty
   * @param {string} person
   * @param {Directory} directory
   */
  #row(duty, person, directory) {
    const { kind, schedule, text, away, swap } = duty;
    if (kind === "step") {
      return h("li", h("bdi.prose", text), h("p.muted.small", "At any time, unless away"));
    }
    const when = timeWithin(duty, this.#range);
    const onclick = () => this.#handOver(duty, person, directory);
    const props = { class: "compact", "aria-label": `Hand over: ${text}, ${when}`, onclick };
    return h(
      "li.row.entry-row",
      h(
        "div.grow",
        h(
          "div.row",
          h("a.prose.calm", { href: `#/on-call?schedule=${schedule}` }, text),
          !away && isRunning(duty) && badge("success", "Now"),
          (away || swap) && badge("warning", away ? "Away, needs cover" : "Cover asked for"),
        ),
        h("p.muted.small", when),
      ),
      session.canWrite && button("Hand over", props),
    );
  }

  /**
   * @param {PersonsDuties} data
   * @param {Directory} directory
   */
  #listView({ duties: held, needs_cover: left = [], person }, directory) {
    const duties = [...held, ...left].toSorted((a, b) => a.start.localeCompare(b.start));
    const timed = duties.filter(({ kind }) => kind !== "step");
    const steps = duties.filter(({ kind }) => kind === "step");
    const rows = [...timed.slice(0, this.#limit), ...steps.slice(0, this.#limit)];
    const all = { class: "compact", onclick: () => (this.#limit = Infinity) };
    if (rows.length === 0) {
      const link = h("a.button", { href: "#/on-call" }, "See the schedules");
      return h("div.empty", h("p", "There is no duty in the next ten weeks."), link);
    }
    return [
      h(
        "ul.items",
        rows.map((duty) => this.#row(duty, person, directory)),
      ),
      rows.length < duties.length && h("div.card-foot", button(`Show all ${duties.length}`, all)),
    ];
  }

  /**
   * @param {Directory} directory
   * @param {boolean} mayManage Whether the user can change the person's absences.
   */
  view(directory, mayManage) {
    const away = { class: "primary", onclick: () => this.openAwayForm() };
    return [
      card(
        this.#who ? "Their duties" : "Your duties",
        mayManage && button(this.#who ? "They are away" : "I am away", away),
        loaded(this.duties, (data) => this.#listView(data, directory)),
      ),
      absencesCard(this.#who, this.duties.data?.away ?? [], mayManage && this.#reload),
    ];
  }
}
