// The form for playbooks.

import { ApiError } from "../../api/client.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { plural } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { labelLines, parseMatch } from "../../ui/label_lines.js";
import { button, checkbox, iconButton } from "../../ui/widgets.js";
import { byName, editableList, linesField, menu, textField } from "./controls.js";
import { severityChoices } from "./layouts.js";
import { PLAYBOOK_EXAMPLES } from "./playbook_examples.js";
import { inviteField, ownersField } from "./playbook_people.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory, Settings } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { Layout, Value } from "./editor.js" */
/** @import { Names, Party } from "./playbook_people.js" */

const BUILT_IN_LABELS = ["service", "severity", "phase"];
const BLANK_TASK = { owners: [] };

/** @type {WeakSet<Value>} The playbooks whose controls are shown. */
const opened = new WeakSet();

/** @param {unknown} stored */
function readTask(stored) {
  /** @type {Value} */
  const task = stored?.constructor === Object ? stored : { text: `${stored}` };
  const { assignees = [], role, on_call, ...rest } = task;
  const owners = [role && { role }, on_call && { on_call }, ...assignees].filter(Boolean);
  return { ...rest, owners };
}

/** @param {Value} task */
function writeTask({ owners, text = "", ...rest }) {
  /** @type {Party[]} */
  const parties = owners;
  const assignees = parties.filter((party) => typeof party === "string");
  Object.assign(rest, ...parties.filter((party) => typeof party !== "string"));
  if (assignees.length > 0) rest.assignees = assignees;
  return Object.keys(rest).length > 0 ? { text, ...rest } : text;
}

/**
 * The form keeps `match` beside its text, so that what the lines cannot express survives.
 * @param {string} name
 * @param {Value} playbook
 * @returns {Value}
 */
const readPlaybook = (name, playbook) => ({
  ...playbook,
  name,
  conditions: labelLines(playbook.match),
  always: Boolean(playbook.match) && Object.keys(playbook.match).length === 0,
  announce: [playbook.announce ?? []].flat().join(", "),
  invite: [playbook.invite ?? []].flat(),
  links: [playbook.links ?? []].flat(),
  tasks: (playbook.tasks ?? []).map(readTask),
});

/**
 * @param {Value} playbook
 * @param {string} name
 */
function writePlaybook({ conditions = "", always, match, announce = "", ...rest }, name) {
  if (conditions.trim()) {
    rest.match = conditions === labelLines(match) ? match : parseMatch(conditions, name);
  } else if (always) {
    rest.match = {};
  }
  rest.announce = announce.split(/[\s,]+/).filter(Boolean);
  rest.tasks = rest.tasks.map(writeTask);
  for (const key of ["announce", "invite", "links", "tasks"]) {
    if (rest[key].length === 0) delete rest[key];
  }
  if (Object.keys(rest).every((key) => ["match", "severities"].includes(key))) {
    throw new ApiError(400, `${name}: give it a task, or something else to do`);
  }
  return rest;
}

/**
 * @param {Value} playbook
 * @param {Settings | null} settings
 */
function summaryOf({ severities = [], conditions = "", always, page, tasks }, settings) {
  const levels = severities.map(
    (/** @type {unknown} */ level) =>
      settings?.severities.find(({ name }) => name === `${level}`)?.label ?? level,
  );
  const when = [
    levels.length > 0 && `at ${levels.join(" or ")}`,
    conditions.trim() && `if ${conditions.trim().replace(/\s*\n\s*/g, ", ")}`,
  ].filter(Boolean);
  const otherwise = always ? "for every incident" : "only by hand";
  const effects = [page && `Pages ${page}.`, tasks[0] && `${plural(tasks.length, "task")}.`];
  return [`Runs ${when.join(" ") || otherwise}.`, ...effects].filter(Boolean).join(" ");
}

/**
 * @param {Value} playbook
 * @param {Resource<Settings>} settings
 */
function triggerView(playbook, settings) {
  const known = [...BUILT_IN_LABELS, ...(settings.data?.fields ?? []).map(({ name }) => name)];
  /** @type {string} */
  const conditions = playbook.conditions ?? "";
  const used = [...conditions.matchAll(/^\s*([\w.-]+)\s*[!=]/gm)].map(([, name]) => name);
  const unknown = [...new Set(used)].filter((name) => !known.includes(name));
  return [
    severityChoices("Runs by itself at", playbook, "severities", settings),
    linesField("Conditions, one on each line", playbook, "conditions", {
      placeholder: "service=checkout",
    }),
    h("p.muted.small", `They work as in alert rules, on ${known.join(", ")} and other labels.`),
    unknown.length > 0 &&
      h(
        "p.small",
        `The form that declares an incident does not ask for ${unknown.join(" or ")}. `,
        h("a", { href: "#/settings/incidents/fields" }, "Add a field"),
      ),
    !conditions.trim() &&
      (playbook.always || !playbook.severities) &&
      checkbox("Run for every incident", playbook.always, (on) => (playbook.always = on)),
  ];
}

/** @param {Directory | null} directory */
function pageOptions(directory) {
  const targets = directory ? [...directory.policies, ...directory.schedules] : [];
  const names = [...new Set(targets.map(({ name }) => name))];
  return [["", "Nobody"], ...names.map((name) => [name, name])];
}

/** @param {Value} link */
const linkView = (link) =>
  h(
    "div.fields.wide",
    textField("Title", link, "title", { required: true }),
    textField("Address", link, "url", { required: true, autocapitalize: "off" }),
  );

/**
 * @param {Value} playbook
 * @param {Resource<Settings>} settings
 * @param {Names} names
 */
function controlsView(playbook, settings, names) {
  /** @param {Value} task */
  const taskView = (task) =>
    h(
      "div.stack.tight.preset",
      textField("Task", task, "text", { required: true, rows: task.text?.split("\n").length ?? 1 }),
      ownersField(task.owners, names),
    );
  return [
    textField("Name", playbook, "name", { required: true, autocapitalize: "off" }),
    h("h3", "When it runs"),
    triggerView(playbook, settings),
    h("h3", "What it does"),
    h(
      "div.fields.wide",
      menu("Page", playbook, "page", pageOptions(names.directory)),
      textField("Ask for an update every", playbook, "update_every", {
        placeholder: "Such as 15 minutes",
      }),
      textField("Link of the call", playbook, "call", { autocapitalize: "off" }),
      session.hasSlack &&
        textField("Announce in Slack channels", playbook, "announce", {
          placeholder: "Ids, such as C012AB3CD",
        }),
    ),
    inviteField(playbook.invite, names),
    h("h3", "Links"),
    editableList("link", playbook.links, linkView, { ordered: false }),
    h("h3", "Tasks"),
    editableList("task", playbook.tasks, taskView, { blank: BLANK_TASK }),
    h(
      "p.muted.small",
      "Links, the call, and the tasks of a playbook with conditions can use ",
      ["service", "severity", "incident"].map((name) => [h("code", `\${${name}}`), ", "]),
      "and ",
      h("code", "${labels.NAME}"),
      ".",
    ),
  ];
}

/** @param {Value[]} playbooks */
function addButtons(playbooks) {
  /** @type {(label: string, name: string, playbook: Value) => Child} */
  const adder = (label, name, playbook) =>
    button([icon("plus"), label], {
      class: "compact",
      onclick() {
        const added = readPlaybook(name, structuredClone(playbook));
        opened.add(added);
        playbooks.push(added);
      },
    });
  const examples = PLAYBOOK_EXAMPLES.filter(({ name }) => !playbooks.some((p) => p.name === name));
  return [
    h("div", adder("Add a playbook", "", {})),
    examples.length > 0 &&
      h(
        "div.row",
        { role: "group", "aria-label": "Examples" },
        h("span.muted", "Or start from an example:"),
        examples.map(({ title, name, playbook }) => adder(title, name, playbook)),
      ),
  ];
}

/**
 * @param {Resource<Settings>} settings
 * @param {Resource<Directory>} directory
 * @param {(id: string) => string} nameOf
 * @returns {Layout<Value[]>}
 */
export function playbooksLayout(settings, directory, nameOf) {
  /** @type {(playbook: Value, index: number, all: Value[]) => Child} */
  function playbookView(playbook, index, all) {
    const isOpen = opened.has(playbook);
    const name = playbook.name || "New playbook";
    return h(
      "div.playbook.stack.tight",
      { role: "group", "aria-label": `playbook ${index + 1}` },
      h(
        "div.row",
        h("div.grow", h("strong", name), h("p.muted.small", summaryOf(playbook, settings.data))),
        button(isOpen ? "Hide" : "Edit", {
          class: "compact",
          "aria-label": `${isOpen ? "Hide" : "Edit"} ${name}`,
          "aria-expanded": isOpen,
          onclick: () => opened.delete(playbook) || opened.add(playbook),
        }),
        iconButton("trash", `Remove ${name}`, { onclick: () => all.splice(index, 1) }),
      ),
      isOpen && controlsView(playbook, settings, { directory: directory.data, nameOf }),
    );
  }
  return {
    section: "playbooks",
    title: "Playbooks",
    read: (stored) => Object.entries(stored).map(([name, each]) => readPlaybook(name, each)),
    write: (playbooks) => byName("playbooks", playbooks, writePlaybook),
    view: (playbooks) => [
      h("p.muted", "A playbook brings in people and hands out tasks, once for each incident."),
      playbooks.map(playbookView),
      addButtons(playbooks),
    ],
  };
}
