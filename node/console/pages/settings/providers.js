// Sets and tests the providers through which every peer sends pages.

import { asApiError, request } from "../../api/client.js";
import { resourceAt } from "../../api/resource.js";
import { ask, openForm } from "../../ui/dialog.js";
import { h } from "../../ui/dom.js";
import { draftOf } from "../../ui/draft.js";
import { toast } from "../../ui/toasts.js";
import { badge, button, card, checkbox, field, loaded } from "../../ui/widgets.js";
import { channelTitle } from "../on_call/contacts.js";
import { menu, setKey, textField } from "./controls.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Provider, ProviderForm } from "../../api/types.js" */
/** @import { Value } from "./editor.js" */
/**
 * Each setting and secret has a key, a label and an example.
 * @typedef {{title: string, to: string, settings: string[][], secrets: string[][]}} Kind
 */

const POLL_MS = 5000;
const TEST_TIMEOUT_MS = 75_000;
const OTHER_SERVER = ["url", "Server", "The provider's own"];

/** @type {Record<string, Kind>} */
const KINDS = {
  ntfy: {
    title: "ntfy",
    to: "Topic",
    settings: [["url", "Server", "https://ntfy.sh"]],
    secrets: [["token", "Access token", "Optional"]],
  },
  pushover: {
    title: "Pushover",
    to: "User key",
    settings: [OTHER_SERVER],
    secrets: [["token", "Application token"]],
  },
  email: {
    title: "E-mail",
    to: "Address",
    settings: [
      ["url", "Server", "smtp://mail.example.com:587"],
      ["from", "Sender", "muster@example.com"],
      ["tls", "TLS: required, optional or off", "required"],
      ["user", "User name", "Optional"],
    ],
    secrets: [["password", "Password"]],
  },
  twilio: {
    title: "Twilio",
    to: "Phone number",
    settings: [["account_sid", "Account SID"], ["from", "Sender", "+15005550006"], OTHER_SERVER],
    secrets: [["auth_token", "Auth token"]],
  },
  sms_gateway: {
    title: "SMS gateway",
    to: "Phone number",
    settings: [
      ["url", "Address", "https://sms.example.com/send?to=${to}&text=${text}&key=${secret}"],
      ["body", "Body", "Optional. It can have the same placeholders."],
      ["header", "Header", "Optional, as Authorization: Bearer ${secret}"],
      ["success", "A good response contains", "Optional"],
    ],
    secrets: [["secret", "Secret", "For ${secret}"]],
  },
  mailbox: {
    title: "Mailbox for incoming alerts",
    to: "",
    settings: [
      ["url", "Server", "imaps://mail.example.com"],
      ["user", "User name", "alerts@example.com"],
      ["service", "Service for other mail, and for outages", "None: the rules decide"],
      ["senders", "Senders who may wake someone", "ups@example.com, @example.net; or anyone"],
      ["token_url", "OAuth: token address", "Only without a password"],
      ["client_id", "OAuth: client ID"],
      ["scope", "OAuth: scope"],
    ],
    secrets: [
      ["password", "Password"],
      ["client_secret", "OAuth: client secret"],
      ["refresh_token", "OAuth: refresh token", "Optional"],
    ],
  },
  webhook: {
    title: "Webhook",
    to: "Label",
    settings: [["url", "Address"]],
    secrets: [["secret", "Signing secret", "Optional"]],
  },
  pagerduty: { title: "PagerDuty", to: "Service", settings: [OTHER_SERVER], secrets: [] },
  telegram: {
    title: "Telegram",
    to: "Number from the bot",
    settings: [OTHER_SERVER],
    secrets: [["token", "Bot token"]],
  },
};

/**
 * Shows the result.
 * @param {string} path Of a room or a provider.
 * @param {object} body
 */
export async function sendTestPage(path, body) {
  const error = await request("POST", `${path}/test-page`, {
    body,
    timeoutMs: TEST_TIMEOUT_MS,
  }).then(
    ({ results }) => results[0].error,
    (caught) => asApiError(caught).message,
  );
  const text = error ? `The test page was not sent: ${error}` : "The test page is sent.";
  toast(text, { failed: Boolean(error), topic: "tested" });
}

async function testMailbox() {
  const error = await request("POST", "/mailbox/test", { timeoutMs: TEST_TIMEOUT_MS }).then(
    (result) => result.error,
    (caught) => asApiError(caught).message,
  );
  const text = error ? `The mailbox's test has failed: ${error}` : "The mailbox works.";
  toast(text, { failed: Boolean(error), topic: "tested" });
}

/** @param {Provider} provider */
function openTest({ name, channels }) {
  const { title, to } = KINDS[name];
  const draft = draftOf(`test ${name}`);
  const chosen = { channel: channels[0] };
  const options = channels.map((channel) => [channel, channelTitle(channel)]);
  const fields = () => [
    options.length > 1 && menu("Channel", chosen, "channel", options),
    field(to, h("input.input", { ...draft.input, autocapitalize: "off" })),
  ];
  /** @param {string} text */
  const send = (text) => sendTestPage(`/providers/${chosen.channel}`, { to: text });
  openForm({ title: `Test ${title}`, action: "Send", draft, fields, send });
}

/**
 * @param {string[]} secret
 * @param {Value} typed Has null for a secret to remove.
 * @param {boolean} isStored
 */
function secretField([key, label, example], typed, isStored) {
  const placeholder = isStored ? "Stored. Leave it empty to keep it." : example;
  const remove = (/** @type {boolean} */ checked) => (typed[key] = checked ? null : undefined);
  return [
    typed[key] !== null &&
      textField(label, typed, key, { type: "password", autocomplete: "new-password", placeholder }),
    isStored && checkbox(`Remove: ${label}`, typed[key] === null, remove),
  ];
}

/**
 * Sends only what has changed, because the form has neither the secrets nor a URL's query.
 * @param {Provider} provider
 * @param {() => Promise<unknown>} reload
 */
function openSettings({ name, cluster, file }, reload) {
  const { title, settings, secrets } = KINDS[name];
  /** @type {ProviderForm} */
  const stored = cluster ?? file ?? { settings: {}, secrets: [] };
  const others = stored.secrets.filter((key) => !secrets.some(([known]) => known === key));
  /** @type {Value[]} */
  const [form, typed, service] = [{ ...stored.settings }, {}, {}];
  const fields = () => [
    settings.map(([key, label, placeholder]) =>
      textField(label, form, key, { placeholder, autocapitalize: "off" }),
    ),
    /^\s*http:/i.test(form.url ?? "") &&
      checkbox("Allow HTTP without encryption", Boolean(form.allow_http), (checked) =>
        setKey(form, "allow_http", checked),
      ),
    [...secrets, ...others.map((key) => [key, key])].map((secret) =>
      secretField(secret, typed, stored.secrets.includes(secret[0])),
    ),
    name === "pagerduty" && [
      textField("Name of a new service", service, "name", { required: Boolean(service.key) }),
      secretField(["key", "Its routing key"], service, false),
    ],
  ];
  const send = async () => {
    const body = { ...typed };
    for (const key of Object.keys({ ...stored.settings, ...form })) {
      if (form[key] !== stored.settings[key]) body[key] = form[key] ?? null;
    }
    if (service.key) body[`services.${service.name.trim().toLowerCase()}`] = service.key;
    await request("PATCH", `/providers/${name}`, { body });
    toast(`${title} is set for the cluster.`, { topic: "saved" });
    if (name === "mailbox") testMailbox();
    await reload();
  };
  const draft = draftOf(`provider ${name}`);
  openForm({ title, action: "Save", draft, fields, send, mayBeEmpty: true });
}

/** @param {string} name */
async function remove(name) {
  const title = `Remove ${KINDS[name].title}?`;
  const text = "Nobody is paged through it any more, except by peers whose own files have it.";
  if (!(await ask({ title, text, yes: "Remove" }))) return;
  await request("DELETE", `/providers/${name}`).catch((error) =>
    toast(asApiError(error).message, { failed: true }),
  );
}

/**
 * @param {Provider} provider
 * @param {string} peer
 * @param {() => Promise<unknown>} reload
 */
function providerRow(provider, peer, reload) {
  const { name, cluster, file } = provider;
  const { title } = KINDS[name];
  /** @type {(label: string, onclick: () => unknown) => import("../../ui/dom.js").Child} */
  const action = (label, onclick) =>
    button(label, { class: "compact", "aria-label": `${label} ${title}`, onclick });
  const note = cluster
    ? `The peer ${peer} uses paging.${name} in its config.json instead, until that is removed.`
    : `Set in the config.json of the peer ${peer}. Share it so that every peer has it.`;
  return h(
    "li.row",
    { key: name },
    h(
      "div.grow",
      h("div.row", h("strong", title), cluster && badge("success", "Set for the cluster")),
      file && h("p.muted.small", note),
    ),
    (cluster || file) && provider.channels[0] && action("Test", () => openTest(provider)),
    action(cluster ? "Edit" : file ? "Share" : "Set up", () => openSettings(provider, reload)),
    cluster && action("Remove", () => remove(name).then(reload)),
  );
}

/** @param {AbortSignal} signal */
export function providersSection(signal) {
  /** @type {Resource<{peer: string, providers: Provider[]}>} */
  const list = resourceAt(signal, "/providers").poll(POLL_MS);
  const rows = () =>
    loaded(list, ({ peer, providers }) =>
      h(
        "ul.items",
        providers
          .filter(({ name }) => name in KINDS)
          .map((provider) => providerRow(provider, peer, () => list.load())),
      ),
    );
  return () => card("Providers", null, rows());
}
