// What has become of the messages to each contact, and of the last test page.

import { h } from "../../ui/dom.js";
import { badge } from "../../ui/widgets.js";

/** @import { Contact, Contacts, ContactStatus, TestResults } from "../../api/types.js" */

/** @type {Record<ContactStatus["state"], [Parameters<typeof badge>[0], string]>} */
const BADGES = {
  accepted: ["info", "Sent"],
  delivered: ["success", "Delivered"],
  unanswered: ["warning", "Not answered"],
  failed: ["danger", "Failed"],
};

/**
 * Returns the provider's report about a test. The results have the order of the contacts.
 * @param {TestResults} tested
 * @param {Contacts} stored
 * @param {number} index
 */
function reportOn({ sent_at }, { statuses }, index) {
  const status = statuses?.[index];
  const isNew = status && sent_at && Date.parse(status.sent_at) >= Date.parse(sent_at);
  return isNew && status.state !== "accepted" ? status : null;
}

/**
 * @param {TestResults} tested
 * @param {Contacts} stored
 */
export const awaitsReports = (tested, stored) =>
  tested.results.some((result, index) => result.awaits_report && !reportOn(tested, stored, index));

/**
 * @param {Contact} contact
 * @param {ContactStatus["state"]} state
 * @param {string} note
 */
function line(contact, state, note) {
  /** @param {string} name */
  const view = (name) =>
    h(
      "li.row",
      badge(...BADGES[state]),
      h("span.prose", name),
      note && h(state === "failed" ? "span.problem" : "span.muted.small", note),
    );
  return { contact, view };
}

/**
 * Returns a line for each result of the test. Before one, it has the contacts that have failed.
 * @param {TestResults | null} tested
 * @param {Contacts} stored
 */
export function statusLines(tested, stored) {
  if (!tested) {
    return stored.contacts.flatMap((contact, index) => {
      const status = stored.statuses?.[index];
      return status?.state === "failed" ? [line(contact, "failed", status.error ?? "")] : [];
    });
  }
  return tested.results.map((result, index) => {
    if (result.error) return line(result, "failed", `${result.error}`);
    const report = reportOn(tested, stored, index);
    if (report) return line(result, report.state, report.error ?? "");
    const note = result.awaits_report ? "Delivery is not confirmed yet." : "Check that it arrived.";
    return line(result, "accepted", note);
  });
}
