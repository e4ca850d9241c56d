// The form of an escalation policy, and whom it would page.

import { titleOfTeam } from "../../api/directory.js";
import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { duration, plural } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, checkbox, person } from "../../ui/widgets.js";
import { channelTitle } from "../on_call/contacts.js";
import { fold } from "../on_call/fold.js";
import { titleIn } from "../on_call/steps.js";
import { editableList, setKey, textField } from "../settings/controls.js";
import { addButton, chips, personAt, teamField } from "./controls.js";
import { defaultOwner } from "./schedule.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory, PolicyPreview, StoredSection } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { Value } from "../settings/editor.js" */
/** @import { Form, Kind } from "./editor.js" */

const ACK_TIMEOUT = "24h"; // The default of `safeguards.ack_timeout`.
const BLANK_STEP = { notify: [], wait: "5m" };

/**
 * @param {Value} target
 * @param {Directory} directory
 * @returns {[string, Child]}
 */
function describeTarget(target, directory) {
  if (target.person) {
    const who = personAt(directory, target.person);
    return [who.name, person(who)];
  }
  if (target.team) {
    const title = `The team ${titleOfTeam(directory, target.team) || target.team}`;
    return [title, h("span.person", title)];
  }
  if (target.next) {
    const title = `Backup for ${titleIn(directory.schedules, target.next)}`;
    return [title, h("span.person", icon("calendar"), title)];
  }
  const other = target.room ? `The room ${target.room}` : `PagerDuty: ${target.pagerduty}`;
  const schedule = target.schedule && titleIn(directory.schedules, target.schedule);
  const name = schedule ? `On call for ${schedule}` : other;
  return [name, h("span.person", icon(target.schedule ? "calendar" : "message"), name)];
}

/**
 * @param {Value} step
 * @param {Directory} directory
 */
function stepView(step, directory) {
  /** @param {Value} target */
  const choice = (target) => ({
    key: `${describeTarget(target, directory)[0]} ${Object.values(target)}`.toLowerCase(),
    label: describeTarget(target, directory)[0],
    choose: () => step.notify.push(target),
  });
  const others = [
    ...directory.schedules.map(({ name }) => choice({ schedule: name })),
    ...directory.schedules.map(({ name }) => choice({ next: name })),
    ...directory.teams.map(({ name }) => choice({ team: name })),
    ...directory.rooms.map((room) => choice({ room })),
  ];
  const add = addButton("Add", directory, (who) => step.notify.push({ person: who }), others);
  return h(
    "div.stack.tight",
    chips("Page", step.notify, (target) => describeTarget(target, directory), add),
    (step.take_turns || step.notify.length > 1 || step.notify[0]?.team) &&
      checkbox("Page one of them, in turn", Boolean(step.take_turns), (checked) =>
        setKey(step, "take_turns", checked),
      ),
    h("div.fields", textField("If nobody answers, wait", step, "wait", { placeholder: "5m" })),
  );
}

/**
 * @param {PolicyPreview} preview
 * @param {Form} form
 * @param {Directory} directory
 */
function previewView({ steps, round_seconds, fallback }, { value: { repeat = 0 } }, directory) {
  /** @param {PolicyPreview["steps"][number]["people"][number]} who */
  const paged = (who) =>
    h("div.row", person(who), h("span.muted.small", who.by.map(channelTitle).join(", ")));
  const rows = steps.map(({ after_seconds: after, people }) => [
    h("dt.muted", after > 0 ? `After ${duration(after)}` : "At once"),
    h("dd", people.length > 0 ? people.map(paged) : badge("warning", "Nobody; it is skipped")),
  ]);
  const end = steps[0].after_seconds + round_seconds * (1 + repeat);
  const title = fallback && titleIn([...directory.policies, ...directory.schedules], fallback);
  const last = title ? `The fallback is paged: ${title}.` : "The alert is unattended.";
  return [
    h("p.card-body.muted", "If an urgent alert fired now, and nobody answered:"),
    h(
      "dl.card-body.pairs",
      rows,
      repeat > 0 && [h("dt.muted", "Then"), h("dd", `All steps repeat ${plural(repeat, "time")}.`)],
      h("dt.muted", `After ${duration(end)}`),
      h("dd", last),
    ),
  ];
}

/**
 * Says how long an acknowledgement lasts if the policy does not. Only operators can read that.
 * @param {AbortSignal} signal
 */
function usualAckTimeout(signal) {
  /** @type {Resource<StoredSection>} */
  const stored = resourceAt(signal, "/configuration", () => ({ section: "safeguards" }));
  if (session.isOperator) void stored.load();
  return () => {
    if (!stored.data) return `The cluster's time, by default ${ACK_TIMEOUT}`;
    const timeout = stored.data.value.ack_timeout ?? ACK_TIMEOUT;
    return timeout === "never" ? "Until the alert ends" : `${timeout}`;
  };
}

/**
 * @param {AbortSignal} signal
 * @returns {Kind}
 */
export function policyKind(signal) {
  const usual = usualAckTimeout(signal);
  const count = { type: "number", min: 0, placeholder: "0" };
  return {
    section: "policies",
    noun: "policy",
    blank: (directory) => ({ ...defaultOwner(directory), steps: [structuredClone(BLANK_STEP)] }),
    fields: ({ value, before }, directory) => [
      teamField(value, directory),
      editableList("step", value.steps, (step) => stepView(step, directory), { blank: BLANK_STEP }),
      fold(
        "More settings",
        before.repeat || before.delay || before.ack_timeout,
        h(
          "div.fields.wide",
          textField("Times to repeat", value, "repeat", count),
          textField("Wait before the first step", value, "delay", { placeholder: "No wait" }),
        ),
        textField("An acknowledgement lasts", value, "ack_timeout", { placeholder: usual() }),
      ),
    ],
    preview: previewView,
  };
}
