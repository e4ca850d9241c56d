// The form that corrects the words of a public incident, and nothing else.

import { write } from "../../api/client.js";
import { openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { Draft } from "../../ui/draft.js";
import { dateTime, titleOf } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";
import { field } from "../../ui/widgets.js";

/** @param {string} text */
const draftWith = (text) => Object.assign(new Draft(), { text });

/**
 * @param {import("../../api/types.js").PublicIncident} incident
 * @param {() => Promise<unknown>} reload
 */
export function openCorrectionForm({ id, title, updates }, reload) {
  const draft = draftWith(title);
  const bodies = updates.map(({ body }) => draftWith(body));
  const fields = () => [
    h("p.muted", "A correction is public at once. Times, states and uptime stay as they are."),
    field("Public title", h("input.input", { ...draft.input, required: true, maxlength: 150 })),
    updates.map(({ status, at }, index) =>
      field(
        `${titleOf(status)}, ${dateTime(at)}`,
        h("textarea.input", { ...bodies[index].input, required: true, rows: 3 }),
      ),
    ),
  ];
  /** @param {string} newTitle */
  const send = async (newTitle) => {
    const path = `/status/incidents/${id}/updates`;
    if (newTitle !== title) await write("PATCH", `${path}/${updates[0].id}`, { title: newTitle });
    for (const [index, update] of updates.entries()) {
      const body = bodies[index].text;
      if (body !== update.body) await write("PATCH", `${path}/${update.id}`, { body });
    }
    toast("Corrected on the status page.");
    await reload();
  };
  openForm({ title: "Correct the text", action: "Publish the correction", draft, fields, send });
}
