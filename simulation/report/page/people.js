// What each person typed and saw, and the boards at the end of the run.

import { h } from "../../../node/console/ui/dom.js";
import { plural } from "../../../node/console/ui/format.js";
import { badge, card } from "../../../node/console/ui/widgets.js";
import { timeText } from "./describe.js";
import { fold } from "./fold.js";
import { run } from "./run.js";

/** @import { Entry, Transcript } from "./run.js" */

// With more than this in the whole card, its sections start folded.
const OPEN_ENTRIES_MAX = 20;
const OPEN_BOARDS_MAX = 3;

/**
 * @param {Entry} entry
 * @param {boolean} namesPerson
 */
function entryView({ at, person, context, typed, shown }, namesPerson) {
  const isSplit = person && run.partitions.some(({ began, ended }) => began <= at && at < ended);
  const facts = [timeText(at, 3), namesPerson && person, context].filter(Boolean);
  return h(
    "li",
    h("div.row.small.muted", facts.join(" · "), isSplit && badge("warning", "During a partition")),
    typed && h("p.mono.prose", typed),
    shown && h("p.shown.prose", shown),
  );
}

/**
 * @param {Transcript} transcript
 * @param {boolean} namesPeople
 */
function transcriptView({ entries, left_out }, namesPeople) {
  const rows = entries.map((entry) => entryView(entry, namesPeople));
  if (left_out > 0) rows.splice(rows.length / 2, 0, h("li.note", `${left_out} omitted here.`));
  return h("ol.transcript", rows);
}

/** @param {Transcript} transcript */
function sizeText({ entries, left_out }) {
  if (left_out > 0) return `${entries.length + left_out} commands and messages`;
  const commands = entries.filter(({ typed }) => typed).length;
  const messages = entries.length - commands;
  const parts = [commands && plural(commands, "command"), messages && plural(messages, "message")];
  return parts.filter(Boolean).join(", ");
}

export function peopleCard() {
  const { people, steps, commands_left_out } = run;
  const isShort = people.flatMap(({ entries }) => entries).length <= OPEN_ENTRIES_MAX;
  const sections = people.map((transcript) => {
    const [{ person }] = transcript.entries;
    const summary = [h("strong.prose", person), " ", sizeText(transcript)];
    return fold(`person ${person}`, isShort, summary, () => transcriptView(transcript, false));
  });
  return card(
    "What each person saw",
    null,
    h(
      "div.card-body.stack",
      people.length > 0 ? h("div.folds", sections) : h("p.muted", "No command was recorded."),
      steps && fold("steps", false, "All steps in order", () => transcriptView(steps, true)),
    ),
    commands_left_out > 0 && h("p.note", "The earliest commands are omitted."),
  );
}

export function boardsCard() {
  const { boards, boards_left_out } = run;
  const sections = boards.map(({ channel, text }, index) =>
    fold(
      `board ${index}`,
      boards.length <= OPEN_BOARDS_MAX,
      [h("strong.prose", channel), " ", h("span.prose", text.split("\n")[0])],
      () => h("p.shown.prose", text),
    ),
  );
  return card(
    "Final boards",
    null,
    h("div.card-body.folds", boards.length > 0 ? sections : h("p.muted", "No board was recorded.")),
    boards_left_out > 0 && h("p.note", `Omitted: ${plural(boards_left_out, "more board")}.`),
  );
}
