// One form that sets up a team with its people, schedule, policy, service and fallback.

import { ApiError, request } from "../../api/client.js";
import { memberOf } from "../../api/directory.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { badge, banner, button, card, field, formError, select } from "../../ui/widgets.js";
import { menu, textField } from "../settings/controls.js";
import { saveSettings } from "../settings/saving.js";
import { parseAddresses } from "./addresses.js";
import { browserZone, zoneField } from "./controls.js";
import { inPlainWords } from "./editor.js";
import { recruitsOf, teamFile, teamNameOf, whyTaken } from "./team_file.js";
import { welcome } from "./team_ready.js";

/** @import { Directory, StoredSection } from "../../api/types.js" */
/** @import { Value } from "../settings/editor.js" */
/** @import { Recruit } from "./team_file.js" */

const TURNS_MAX = 100; // Of one rotation.
const NONE_OF_THEM = "-";
const USUAL_HANDOFF = { days: "7", weekday: "mon", time: "09:00" };
const PERIODS = [
  ["7", "Every week"],
  ["14", "Every two weeks"],
  ["1", "Every day"],
];
const WEEKDAYS = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"].map(
  (day) => [day.slice(0, 3).toLowerCase(), day],
);

/** @type {WeakMap<object, Value>} What was typed lasts as long as its draft. */
const forms = new WeakMap();

/**
 * @param {Value} form
 * @param {Directory} directory
 */
function readPeople({ title = "", addresses: text = "" }, directory) {
  const { addresses, unread } = parseAddresses(text);
  return { recruits: recruitsOf(addresses, teamNameOf(title, directory), directory), unread };
}

/**
 * Returns what is wrong with the list of people, or "".
 * @param {{recruits: Recruit[], unread: string[]}} people
 */
function problemWith({ recruits, unread }) {
  const leaver = recruits.find(({ hasLeft }) => hasLeft);
  if (unread.length > 0) {
    return `“${unread[0]}” is not an e-mail address. Write a person as Ann Lee <ann@example.com>.`;
  }
  if (leaver) return `${leaver.name} has left, and cannot be paged. Remove ${leaver.email}.`;
  if (recruits.length > TURNS_MAX) return `At most ${TURNS_MAX} people can take turns.`;
  return recruits.length === 0 ? "Enter at least one e-mail address." : "";
}

/**
 * Saves nothing if one of the entries exists. Throws an ApiError.
 * @param {Value} form
 * @returns {Promise<Parameters<typeof welcome>[0] | null>} Null if the user declines.
 */
async function createTeam(form) {
  /** @type {[Directory, StoredSection]} */
  const [directory, safeguards] = await Promise.all([
    request("GET", "/directory"),
    request("GET", "/configuration", { query: { section: "safeguards" } }),
  ]);
  const title = `${form.title ?? ""}`.trim().replace(/\s+/g, " ");
  const { recruits, unread } = readPeople(form, directory);
  const problem = title ? whyTaken(title, directory) : "Give the team a name.";
  if (problem || problemWith({ recruits, unread })) {
    throw new ApiError(400, problem || problemWith({ recruits, unread }));
  }
  const self = recruits.find(({ email, isNew }) => isNew && email === form.self);
  const user = memberOf(directory, session.current?.user.id ?? "");
  const own = (self ?? recruits.find(({ entry }) => entry === user?.entry))?.entry ?? "";
  const { days, weekday, time } = form;
  const handoff = { days, weekday, time, zone: form.zone?.trim() || "UTC" };
  const file = teamFile({ title, recruits, handoff, own }, safeguards.value, directory);
  // Either version holds only while none of the file's other entries is stored.
  const version = file.safeguards ? safeguards.version : "none";
  const plan = await saveSettings(file, { if_version: version });
  const invited = recruits.filter((one) => one.isNew && one !== self).map(({ entry }) => entry);
  const canMail = directory.channels.includes("email");
  return plan && { team: teamNameOf(title, directory), self: self?.entry, invited, canMail };
}

/** @param {Recruit[]} recruits */
const turnsView = (recruits) =>
  h(
    "ol.turns",
    { "aria-label": "Order of turns" },
    recruits
      .slice(0, TURNS_MAX)
      .map(({ name, email, isNew, hasLeft }, index) =>
        h(
          "li",
          h(
            "div.row",
            h("bdi.prose", name),
            h("span.muted.small.prose", email),
            index === 0 && badge("success", "On call first"),
            hasLeft ? badge("danger", "Has left") : !isNew && badge("neutral", "Already in Muster"),
          ),
        ),
      ),
  );

/**
 * The link from `muster setup` signs in as a token, which cannot sign in again by e-mail.
 * @param {Value} form
 * @param {Recruit[]} recruits
 * @param {Directory} directory
 */
function selfField(form, recruits, { people }) {
  const offered = recruits.filter(({ isNew }) => isNew).map(({ email, name }) => [email, name]);
  if (form.self !== NONE_OF_THEM && !offered.some(([email]) => email === form.self)) form.self = "";
  if (session.isPerson || offered.length === 0 || people.some((who) => who.operator)) return null;
  const options = [["", "Choose one"], ...offered, [NONE_OF_THEM, "None of them"]];
  const choose = (/** @type {string} */ email) => (form.self = email);
  return h(
    "div.stack.tight",
    field("Which one is you?", select(options, form.self, choose, { required: true })),
    h("p.muted.small", "You continue under your own name, as an operator."),
  );
}

/** @param {Value} form */
const handoffFields = (form) =>
  h(
    "div.fields.handoff",
    menu("Handoff", form, "days", PERIODS),
    form.days !== "1" && menu("On", form, "weekday", WEEKDAYS),
    textField("At", form, "time", { type: "time", required: true }),
    zoneField(form),
  );

/** @param {Directory} directory */
const mailNotice = ({ channels }) =>
  !channels.includes("email") &&
  banner(
    "warning",
    "alert",
    "Muster cannot send e-mail yet.",
    "Until it can, nobody is invited or paged at these addresses. You can also go on, and pass " +
      "each person a link with which they add another contact. What you type here is kept.",
    h("div.row", h("a.button.compact", { href: "#/settings/providers" }, "Set up e-mail")),
  );

/** @param {Directory} directory */
export function teamForm(directory) {
  const draft = draftOf("new team");
  const form = forms.get(draft) ?? { ...USUAL_HANDOFF, zone: browserZone() };
  forms.set(draft, form);
  const save = async () => {
    const created = await createTeam(form);
    if (created) await welcome(created).finally(() => forms.delete(draft));
  };
  /** @param {Event} event */
  const onsubmit = (event) => {
    event.preventDefault();
    return draft.save(save, ({ status, message }) =>
      status === 409
        ? "Someone has just changed the setup, so nothing was saved. Try again."
        : inPlainWords(message),
    );
  };
  const { recruits } = readPeople(form, directory);
  const submit = { type: "submit", class: "primary", "aria-disabled": draft.busy };
  const last = directory.fallback ? "the fallback" : "the whole team";
  return card(
    "Set up a team",
    null,
    h(
      "form.card-body.stack",
      { onsubmit },
      h("p.muted", `Its alerts page whoever is on call, then the backup, then ${last}.`),
      mailNotice(directory),
      textField("Team name", form, "title", { required: true, maxlength: 80 }),
      textField("E-mail addresses, in the order of their turns", form, "addresses", {
        rows: 4,
        required: true,
        autocapitalize: "off",
        spellcheck: "false",
        placeholder: "Ann Lee <ann@example.com>, bob@example.com",
      }),
      recruits.length > 0 && turnsView(recruits),
      selfField(form, recruits, directory),
      handoffFields(form),
      formError(draft.error),
      h("div.row.end", button("Set up the team", submit)),
    ),
  );
}
