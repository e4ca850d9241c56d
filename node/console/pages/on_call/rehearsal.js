// Runs a rehearsal, and shows who would be woken. Only operators see this.

import { asApiError, postForEvents } from "../../api/client.js";
import { h, redraw } from "../../ui/dom.js";
import { sentence } from "../../ui/format.js";
import { badge, banner, button, card, formError, table } from "../../ui/widgets.js";

/** @import { Rehearsal } from "../../api/types.js" */

const TONES = /** @type {const} */ ({ ok: "success", warning: "warning", failure: "danger" });

/** @param {Rehearsal["findings"][number]} finding */
const findingView = ({ number, level, text, scenario }) =>
  h(
    "li.stack.tight",
    { key: `${number}` },
    h("p.prose", badge(TONES[level], level === "failure" ? "Not woken" : "Warning"), " ", text),
    h("details.small", h("summary", "As a scenario"), h("p.mono.prose", scenario)),
  );

/** @param {Rehearsal} result */
function resultView({ passed, summary, findings, grid, notes }) {
  const rows = grid.rows.map(({ service, cells }) => ({
    key: service,
    cells: [
      h("strong.prose", service),
      ...cells.map(({ level, text, note }) => [
        badge(TONES[level], text),
        note && h("p.small.muted", note),
      ]),
    ],
  }));
  return [
    banner(passed ? "success" : "danger", passed ? "check" : "alert", summary),
    findings.length > 0 && card("Findings", null, h("ul.items", findings.map(findingView))),
    card(
      "Longest time to the first ring",
      null,
      table("Services and failures", ["Service", ...grid.columns], rows, { scrolls: true }),
    ),
    notes.map((note) => h("p.small.muted.prose", note)),
  ];
}

/** @param {AbortSignal} signal Leaving the page ends the rehearsal. */
export function rehearsalTab(signal) {
  /** @type {{done: number, total: number} | null} */
  let progress = null;
  /** @type {Rehearsal | null} */
  let result = null;
  let error = "";

  async function run() {
    [progress, result, error] = [{ done: 0, total: 1 }, null, ""];
    redraw();
    try {
      for await (const { name, data } of postForEvents("/rehearsal", signal)) {
        if (name === "progress") progress = data;
        if (name === "result") result = data;
        if (name === "error") error = sentence(data.error);
        redraw();
      }
      if (!result && !error) error = "The connection ended before the rehearsal did.";
    } catch (caught) {
      error = asApiError(caught).message;
    }
    progress = null;
    redraw();
  }

  return () => [
    card(
      "Who would be woken?",
      button("Rehearse", { class: "primary", disabled: progress !== null, onclick: run }),
      h(
        "div.card-body.stack",
        h(
          "p",
          "For each service and each set of people on call in the next four weeks, an urgent " +
            "alert fires in a simulated cluster, and nobody answers. That is repeated with each " +
            "site, each provider and Slack lost. Nothing is sent or stored.",
        ),
        progress &&
          h("progress", { value: progress.done, max: progress.total, "aria-label": "Progress" }),
        formError(error),
      ),
    ),
    h("div.stack", { "aria-live": "polite" }, result && resultView(result)),
  ];
}
