// The dialogs that add or change a heartbeat, and show the command that sends it.

import { ApiError, apiUrl, asApiError, request } from "../../api/client.js";
import { openDialog, openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { Draft } from "../../ui/draft.js";
import { labelLines, labelObject } from "../../ui/label_lines.js";
import { toast } from "../../ui/toasts.js";
import { button } from "../../ui/widgets.js";
import { linesField, menu, textField } from "../settings/controls.js";
import { saveSettings } from "../settings/saving.js";
import { copyNow, heartbeatCommand, snippetView } from "../setup/connect.js";
import { inPlainWords, nameFrom } from "../setup/editor.js";
import { fold } from "./fold.js";

/** @import { Directory, StoredSection } from "../../api/types.js" */
/** @import { Value } from "../settings/editor.js" */

/** @param {unknown} error */
const report = (error) => toast(asApiError(error).message, { failed: true });

/**
 * @param {string} name
 * @param {string} service
 */
export function showCommand(name, service) {
  const url = new URL(apiUrl(`/alerts/heartbeats/${name}`), location.href);
  const draft = new Draft();
  let token = "";
  const grant = async () => {
    ({ token } = await request("POST", `/services/${service}/tokens`, { body: {} }));
  };
  const create = { class: "primary", onclick: () => draft.save(grant, ({ message }) => message) };
  openDialog(`Command for ${name}`, (close) => {
    const text = heartbeatCommand(url.href, token);
    return h(
      "div.stack",
      h("h2", `Command for ${name}`),
      h("p", "Let the job run this after a success, or with /fail after a failure."),
      token && copyNow(text),
      snippetView("Command", text),
      draft.error && h("p.problem", { role: "alert" }, draft.error),
      h(
        "div.row.end",
        button("Close", { onclick: close }),
        !token && button("Create its token", create),
      ),
    );
  });
}

/**
 * @param {Value} form
 * @param {boolean} isNew
 * @param {Directory} directory
 */
function fieldsView(form, isNew, { services }) {
  const options = services.map(({ name, title = name }) => [name, title]);
  return [
    h("p.muted", "When requests to its address stop, Muster alerts its service."),
    isNew && textField("Name", form, "name", { required: true, placeholder: "nightly-backup" }),
    textField("Expected every", form, "every", { required: true, placeholder: "5m or 1d" }),
    menu("Service", form, "service", [["", isNew ? "Choose one" : "None"], ...options]),
    fold(
      "More settings",
      false,
      h(
        "div.fields",
        textField("Grace", form, "grace", { placeholder: "Automatic" }),
        textField("Severity", form, "severity", { placeholder: "error" }),
      ),
      textField("Title of the alert", form, "title", { placeholder: "Optional" }),
      linesField("Labels", form, "labels", { placeholder: "Optional, as NAME=VALUE" }),
    ),
  ];
}

/**
 * Returns its name, or "" if the user declines. Throws an ApiError.
 * @param {Value} form
 * @param {string} known The name of a stored heartbeat, or "".
 * @param {string} version
 */
async function save({ name: typed = "", labels, ...entry }, known, version) {
  const name = known || nameFrom(typed);
  if (!name) throw new ApiError(400, "give it a name with the letters a to z");
  if (!known && !entry.service) throw new ApiError(400, "choose the service to page");
  if (labels) entry.labels = labelObject(labels, name);
  try {
    const plan = await saveSettings({ heartbeats: { [name]: entry } }, { if_version: version });
    return plan ? name : "";
  } catch (caught) {
    const { status, message } = asApiError(caught);
    const isTaken = status === 409 && !known;
    throw new ApiError(status, isTaken ? `the name ${name} is taken` : inPlainWords(message));
  }
}

/**
 * @param {{name: string} | {service: string}} subject A stored heartbeat, or a new one's service.
 * @param {Directory} directory
 * @param {() => Promise<unknown>} reload
 */
export async function openHeartbeatForm(subject, directory, reload) {
  const known = "name" in subject ? subject.name : "";
  const query = { section: "heartbeats", name: known };
  /** @type {Pick<StoredSection, "value" | "version"> | void} */
  const stored = known
    ? await request("GET", "/configuration", { query }).catch(report)
    : { value: { "": subject }, version: "none" };
  if (!stored) return;
  const entry = /** @type {Value} */ (stored.value[known] ?? {});
  /** @type {Value} Keeps the keys that no control shows. */
  const form = { ...entry, labels: labelLines(entry.labels) };
  const remove = async () => {
    const [body, version] = [{ heartbeats: { [known]: null } }, { if_version: stored.version }];
    if (await saveSettings(body, version, `the heartbeat ${known}`).catch(report)) dialog.close();
    await reload();
  };
  const dialog = openForm({
    title: known ? `Edit the heartbeat ${known}` : "Add a heartbeat",
    action: "Save",
    draft: new Draft(),
    mayBeEmpty: true,
    fields: () => [
      fieldsView(form, !known, directory),
      known && h("div", button("Delete", { class: "compact danger", onclick: remove })),
    ],
    async send() {
      const name = await save(form, known, stored.version);
      await reload();
      if (name && !known) dialog.addEventListener("close", () => showCommand(name, form.service));
    },
  });
}
