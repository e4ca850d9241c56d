// The form for the public status page.

import { h } from "../../ui/dom.js";
import { checkbox } from "../../ui/widgets.js";
import { fold } from "../on_call/fold.js";
import { peopleField } from "../setup/controls.js";
import { nameFrom } from "../setup/editor.js";
import { editableList, textField } from "./controls.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Directory } from "../../api/types.js" */
/** @import { Layout, Value } from "./editor.js" */

const UNPLACED = 1001;

/** @param {[string, Value | string | null]} entry */
const readComponent = ([id, value]) => ({
  id,
  name: id,
  position: UNPLACED,
  ...(typeof value === "object" ? value : { name: `${value}` }),
});

/** @param {Value} stored */
function readPage({ components, publishers, ...page }) {
  const allowed = [publishers ?? "anyone"].flat();
  return {
    isOn: Boolean(page.title),
    page: { url: new URL("status", location.href).href, ...page },
    components: Object.entries(components ?? {})
      .map(readComponent)
      .toSorted((a, b) => a.position - b.position || `${a.name}`.localeCompare(b.name)),
    anyone: allowed.includes("anyone"),
    lead: allowed.includes("lead"),
    people: allowed.filter((one) => !["anyone", "lead"].includes(one)),
  };
}

/**
 * A component keeps its id, to which past incidents refer.
 * @param {Value[]} components
 */
function writeComponents(components) {
  const ids = new Set(components.map(({ id }) => id));
  const unusedId = (/** @type {string} */ name) => {
    const stem = nameFrom(name, true).slice(0, 28) || "component";
    let id = stem;
    for (let count = 2; ids.has(id); ++count) id = `${stem}-${count}`;
    ids.add(id);
    return id;
  };
  return Object.fromEntries(
    components.map(({ id, ...one }, position) => [id ?? unusedId(one.name), { ...one, position }]),
  );
}

/** @param {Value} form */
function writePage({ isOn, page, components, anyone, lead, people }) {
  const publishers = anyone ? undefined : [...(lead ? ["lead"] : []), ...people];
  return isOn ? { ...page, components: writeComponents(components), publishers } : null;
}

/** @param {Value} component */
const componentView = (component) =>
  h(
    "div.fields.wide",
    textField("Name", component, "name", { required: true }),
    textField("Description", component, "description", { placeholder: "Optional" }),
  );

/**
 * @param {Value} form
 * @param {Directory | null} directory
 */
const pageFields = (form, directory) => [
  textField("Title", form.page, "title", { required: true, placeholder: "Acme Status" }),
  textField("Public address", form.page, "url", { required: true, type: "url" }),
  h(
    "p.muted.small",
    "An address that ends with /ui/status works at once, for everyone who can reach this console. " +
      "Another one needs status.listen in each peer's file, or a copy in S3.",
  ),
  editableList("component", form.components, componentView),
  fold(
    "Publishers, time zone, reminders and copies",
    false,
    checkbox("Every responder can publish", form.anyone, (checked) => (form.anyone = checked)),
    !form.anyone && [
      checkbox("An incident's lead can publish", form.lead, (checked) => (form.lead = checked)),
      directory && peopleField("Publishers", form, "people", directory, { add: "Add a publisher" }),
    ],
    h(
      "div.fields.wide",
      textField("Time zone", form.page, "zone", { placeholder: "UTC, or such as Asia/Tokyo" }),
      textField("Remind of an update after", form.page, "remind_after", { placeholder: "Default" }),
      textField("Keep a copy in S3", form.page, "s3", { placeholder: "Optional, as s3://bucket" }),
    ),
  ),
];

/**
 * @param {Resource<Directory>} directory
 * @returns {Layout<Value>}
 */
export const statusPageLayout = (directory) => ({
  section: "status_page",
  title: "Status page",
  read: readPage,
  write: writePage,
  view: (form) => [
    checkbox("Publish a status page", form.isOn, (checked) => (form.isOn = checked)),
    form.isOn && pageFields(form, directory.data),
  ],
});
