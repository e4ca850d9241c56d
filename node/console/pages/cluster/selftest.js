// Starts the self-test, and shows its steps. Only operators see this.

import { asApiError, write } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { toast } from "../../ui/toasts.js";
import { badge, banner, button, card, loaded, timeAgo } from "../../ui/widgets.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Selftest } from "../../api/types.js" */
/** @typedef {NonNullable<Selftest["run"]>} Run */
/** @typedef {Run["steps"][number]} Step */

const RUNNING_POLL_MS = 1000;
const IDLE_POLL_MS = 3000;
const LABELS = /** @type {const} */ ({
  pending: ["neutral", "Waiting"],
  running: ["info", "Running"],
  passed: ["success", "Passed"],
  skipped: ["neutral", "Skipped"],
  stopped: ["neutral", "Stopped"],
  failed: ["danger", "Failed"],
});

/** @param {keyof typeof LABELS} state */
const stateBadge = (state) => badge(LABELS[state][0], LABELS[state][1]);

/** @param {Step} step */
const stepView = ({ name, state, reason, remedy }) =>
  h(
    "li.row",
    stateBadge(state),
    h(
      "div.grow",
      h("p.mono", name),
      reason && h("p.small.prose", reason),
      remedy && h("p.muted.small.prose", remedy),
    ),
  );

/** @param {Run} run */
function runView({ state, started_at: startedAt, prompt, steps }) {
  /** @param {Step["state"]} wanted */
  const stepsIn = (wanted) => steps.filter((step) => step.state === wanted);
  const failed = stepsIn("failed");
  const counts = `${stepsIn("passed").length} passed, ${stepsIn("skipped").length} skipped, ${failed.length} failed. Started `;
  return [
    h(
      "div.card-body.stack",
      h("p.row", stateBadge(state), h("span", counts, timeAgo(startedAt))),
      h("div", { role: "status" }, prompt && banner("info", "info", "Your turn", prompt)),
    ),
    failed.length > 0 && h("ul.items", { "aria-label": "Failed steps" }, failed.map(stepView)),
    h("details.card-body", h("summary", "All steps"), h("ul.items", steps.map(stepView))),
  ];
}

/**
 * @param {AbortSignal} signal
 * @returns {() => import("../../ui/dom.js").Child}
 */
export function selftestSection(signal) {
  /** @type {Resource<Selftest>} */
  const selftest = resourceAt(signal, "/selftest");
  const isRunning = () => selftest.data?.run?.state === "running";
  selftest.poll(() => (isRunning() ? RUNNING_POLL_MS : IDLE_POLL_MS));

  /**
   * @param {"POST" | "DELETE"} method
   * @param {{persona: boolean}} [body]
   */
  async function send(method, body) {
    try {
      await write(method, "/selftest", body);
    } catch (caught) {
      toast(asApiError(caught).message, { failed: true });
    }
    await selftest.load();
  }

  async function start() {
    let persona = false;
    const text = [
      (selftest.data?.plan ?? []).map((line) => h("p.prose", line)),
      !session.isPerson &&
        h("p.prose", "You are signed in with a token, so it skips the steps that need a person."),
      session.isPerson &&
        session.hasSlack &&
        h(
          "label.row",
          h("input", { type: "checkbox", onchange: () => (persona = !persona) }),
          "Include the persona test",
        ),
    ];
    if (await ask({ title: "Run the self-test?", text: h("div.stack", text), yes: "Start" }))
      await send("POST", { persona });
  }

  return () =>
    card(
      "Self-test",
      selftest.data &&
        (isRunning()
          ? button("Stop the self-test", { class: "compact", onclick: () => send("DELETE") })
          : button("Run the self-test", { class: "compact", onclick: start })),
      loaded(selftest, ({ run }) =>
        run
          ? runView(run)
          : h("p.card-body.muted", "It tries your setup from end to end, in about two minutes."),
      ),
    );
}
