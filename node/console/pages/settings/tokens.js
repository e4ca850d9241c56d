// The tokens that work on every peer.

import { asApiError, request } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { ask } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { titleOf } from "../../ui/format.js";
import { toast } from "../../ui/toasts.js";
import {
  badge,
  banner,
  button,
  card,
  checkbox,
  field,
  formError,
  loaded,
  select,
  table,
} from "../../ui/widgets.js";
import { copyButton } from "../setup/copy.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { StoredSection, Token } from "../../api/types.js" */

const POLL_MS = 5000;
const HEADINGS = ["Name", "Role", "Granted by", "State"];
const ROLES = [
  ["alerts", "Alerts: only delivers alerts"],
  ["responder", "Responder: works on incidents"],
  ["scribe", "Scribe: reads, and adds tasks and notes"],
  ["planner", "Planner: only previews changes to settings"],
  ["reader", "Reader: changes nothing"],
  ["operator", "Operator: may do everything"],
];

const VERSION = /\.v(\d+)$/;

/**
 * Returns a sentence about the token's firing alerts, or "" if none is known.
 * @param {string} name
 */
async function firingText(name) {
  /** @type {{alerts: {token?: string | null}[]}} */
  const { alerts } = await request("GET", "/alerts").catch(() => ({ alerts: [] }));
  const sender = name.replace(VERSION, "");
  const count = alerts.filter(({ token }) => token?.replace(VERSION, "") === sender).length;
  if (count === 0) return "";
  const next = `${sender}.v${Number(name.match(VERSION)?.[1] ?? 1) + 1}`;
  const firing = count === 1 ? "1 firing alert" : `${count} firing alerts`;
  return ` It has ${firing}, which its monitor can resolve with a token named ${next}.`;
}

/**
 * @param {string} name
 * @param {string} [path] That of the list of tokens.
 */
export async function revoke(name, path = "/tokens") {
  const firing = await firingText(name);
  const text = `It stops working on every peer, and its name cannot be used again.${firing}`;
  if (!(await ask({ title: `Revoke the token ${name}?`, text, yes: "Revoke" }))) return;
  try {
    const { gave } = await request("POST", `${path}/revoke`, { body: { name } });
    const others = gave.length > 0 ? ` Check the tokens that it granted: ${gave.join(", ")}.` : "";
    toast(`The token ${name} is revoked.${others}`);
  } catch (caught) {
    toast(asApiError(caught).message, { failed: true });
  }
}

/** @param {string} token */
const secretView = (token) =>
  banner(
    "success",
    "lock",
    "Copy it now.",
    "It is not shown again.",
    h("p.secret.mono", token),
    h("div.row", copyButton(token, "compact")),
  );

/** @param {AbortSignal} signal */
export function tokensSection(signal) {
  /** @type {Resource<{admins: Token[]}>} */
  const list = resourceAt(signal, "/tokens");
  list.poll(POLL_MS);
  /** @type {Resource<StoredSection>} */
  const services = resourceAt(signal, "/configuration", () => ({ section: "services" }));
  services.poll(POLL_MS);
  const draft = draftOf("settings token");
  let role = ROLES[0][0];
  let service = "";
  let routingKey = false;
  let created = "";

  /** @param {string} name */
  async function grant(name) {
    const sender = { service: service || undefined, routing_key: routingKey || undefined };
    const body = { name, role, ...(role === "alerts" && sender) };
    created = (await request("POST", "/tokens", { body })).token;
    await list.load();
  }

  /** @param {Token} token */
  const row = ({ name, role: granted, granted_by, state, service: owner }) => ({
    key: name,
    cells: [
      h("strong", name),
      titleOf(granted) + (owner ? ` for ${owner}` : ""),
      granted_by,
      state === "granted"
        ? button("Revoke", {
            class: "compact danger",
            "aria-label": `Revoke ${name}`,
            onclick: () => revoke(name).then(() => list.load()),
          })
        : badge("neutral", titleOf(state)),
    ],
  });

  function serviceField() {
    const names = Object.keys(services.data?.value ?? {});
    const options = [["", "None: the rules decide"], ...names.map((name) => [name, name])];
    return field(
      "Service",
      select(options, service, (name) => (service = name)),
    );
  }

  const form = () =>
    h(
      "form.card-body.stack.tight",
      { onsubmit: draft.submit(grant) },
      h(
        "div.fields.wide",
        field("Name", h("input.input", { ...draft.input, required: true })),
        field(
          "Role",
          select(ROLES, role, (value) => (role = value)),
        ),
        role === "alerts" && serviceField(),
      ),
      role === "alerts" &&
        checkbox(
          "Make it a routing key, for a monitor that sends PagerDuty events",
          routingKey,
          (checked) => (routingKey = checked),
        ),
      formError(draft.error),
      h("div", { role: "status" }, created && secretView(created)),
      h(
        "div.row.end",
        button("Create token", { type: "submit", class: "primary", "aria-disabled": draft.busy }),
      ),
    );

  return () => [
    card("New token", null, form()),
    card(
      "Tokens",
      null,
      loaded(list, ({ admins }) =>
        admins.length > 0
          ? table("Tokens", HEADINGS, admins.map(row))
          : h("p.card-body.muted", "No token has been granted."),
      ),
    ),
  ];
}
