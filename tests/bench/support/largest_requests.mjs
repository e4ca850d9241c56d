// A request for every operation of the OpenAPI document, with the largest input that it allows.
//
// Texts and limits come from the document. The tables below add what it cannot express.
import { readFileSync } from "node:fs";
import { require } from "../../browser/support/browser.mjs";
import { companyFile, membersOf } from "./company.mjs";
import { named, range } from "./numbered.mjs";

const API = require("js-yaml").load(
  readFileSync(new URL("../../../docs/openapi.yaml", import.meta.url), "utf8"),
);
const MIB = 1 << 20;

function resolved(part) {
  const steps = part?.$ref?.split("/").slice(1);
  return steps ? resolved(steps.reduce((at, key) => at[key], API)) : part;
}

const text = (length) => "disk full ".repeat(length / 10 + 1).slice(0, length);
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();
const INCIDENT = "/incidents/{workspace}/{key}";

const OLD_HOURLY_LAYERS = range(50).map(() => ({
  start: "1970-01-05T00:00",
  period: { hours: 1 },
  participants: membersOf(0).slice(0, 3),
  skip_idle_turns: true,
  restrictions: [{ from: "09:00", to: "17:00" }],
}));

// A delivery of just under 16 MiB.
function largestGroup(groupKey) {
  const alerts = range(10_000).map((n) => ({
    status: "firing",
    startsAt: inDays(0),
    labels: { alertname: groupKey, instance: `host${n}`, service: "s1", severity: "error" },
    annotations: { description: text(1400) },
  }));
  return { groupKey, alerts };
}

const routesLike = (regex) => ({
  services: {
    s0: {
      team: "t0",
      policy: "p0",
      routes: range(100).map((n) => ({ match: { host: { regex: regex + n } }, policy: "p0" })),
    },
  },
});

function bodies(company) {
  const window = { services: range(company.teams).map((n) => `s${n}`), duration: "1h" };
  const steps = range(10).map(() => ({
    notify: range(50).map((n) => ({ schedule: `rota${n % company.teams}` })),
  }));
  const labels = { ...named("label", 90, () => text(1024)), service: "s1" };
  return {
    "POST /incidents": { page: "p0" },
    [`PATCH ${INCIDENT}`]: { call_url: "https://example.com/call" },
    [`POST ${INCIDENT}/commands`]: { text: `add ${text(3000)}` },
    [`POST ${INCIDENT}/pages`]: { to: "p1" },
    "POST /schedules/{name}/overrides": { person: "u2", end: inDays(89) },
    "POST /schedules/{name}/swaps": { end: inDays(89) },
    "POST /schedules/{name}/preview": { zone: "Europe/Berlin", layers: OLD_HOURLY_LAYERS },
    "POST /policies/{name}/preview": { steps, repeat: 20 },
    "POST /services/{name}/try-mapping": {
      mapping: "title: ${title}",
      body: JSON.stringify({ title: text(60_000) }),
    },
    "POST /maintenance": window,
    "POST /maintenance/preview": window,
    "PUT /people/{user}/contacts": { contacts: [{ webhook: true }] },
    "PATCH /people/{user}/notices": { swap: false },
    "POST /people/{user}/commands": { text: "ack" },
    "POST /alerts/{id}/commands": { text: "ack" },
    "POST /alerts/alertmanager": largestGroup("First"),
    "POST /alerts/grafana": largestGroup("Second"),
    "PUT /alerts/grafana": largestGroup("Second"),
    "POST /alerts/email": `Subject: Full\r\n\r\n${`${text(62)}\r\n`.repeat(MIB / 4 - 1)}`,
    "POST /alerts/{source}": { title: "Large", labels, description: text(900_000) },
    "POST /alert-rules/test": { groupKey: "g", alerts: largestGroup("g").alerts.slice(0, 600) },
    "POST /configuration": { schedules: companyFile(company.people, 1).schedules },
    "PATCH /providers/{name}": { url: company.receiver.url, allow_http: true },
    "POST /providers/{name}/test-page": { to: "topic" },
    "POST /tokens": { name: "bench", role: "reader" },
    "POST /tokens/revoke": { name: "bench" },
    "POST /sign-in/link": { address: "u1@example.com" },
    "POST /sign-ins": { user: "u1" },
  };
}

const QUERIES = {
  "/schedules/{name}": { from: inDays(0), to: inDays(99) },
  "/on-call/hours": { from: inDays(0), to: inDays(99) },
  "/configuration": { section: "people" },
  "/people": { q: "person" },
};

// By the part of the path before the parameter. Responses add the ids of what they create.
export const SAMPLE_NAMES = {
  schedules: "rota0",
  policies: "p0",
  services: "s0",
  people: "u2",
  "sign-ins": "user-U1",
  rooms: "room",
  heartbeats: "job",
  providers: "ntfy",
  models: "stats",
  tasks: "1",
};

function largestBody(operation, extra) {
  const content = resolved(operation.requestBody)?.content;
  if (!content || typeof extra === "string") return extra;
  const { properties = {} } = resolved(Object.values(content)[0].schema) ?? {};
  const texts = Object.entries(properties)
    .filter(([, schema]) => resolved(schema).maxLength)
    .map(([key, schema]) => [key, text(resolved(schema).maxLength)]);
  return { ...Object.fromEntries(texts), ...extra };
}

function largestQuery(operation, extra) {
  const limits = (operation.parameters ?? [])
    .map(resolved)
    .filter(({ schema }) => schema?.maximum)
    .map(({ name, schema }) => [name, schema.maximum]);
  const query = new URLSearchParams({ ...Object.fromEntries(limits), ...extra }).toString();
  return query && `?${query}`;
}

// Those that only a team's manager or an operator's tools send.
function otherRequests(company) {
  const byManager = (title, body) => ({ title, path: "/api/v1/configuration", body, user: "u0" });
  const people = named("new", 50, (n) => ({ email: `new${n}@example.com` }));
  const alert = { title: "Long", labels: { service: "s0", host: "ab".repeat(512) } };
  const posts = [
    byManager("A manager adds 50 people", { people }),
    byManager("100 routes that are slow to compile", routesLike("\\pL{8}")),
    byManager("100 routes that are slow to match", routesLike(".*a.{200}")),
    { title: "An alert for those routes", path: "/api/v1/alerts/generic", body: alert },
    { title: "Applying the whole file", path: "/apply", body: companyFile(company.people, 2) },
  ];
  return [
    ...["/status", "/metrics", "/config", "/audit", "/peers", "/admins"].map((path) => ({
      title: `GET ${path} (admin)`,
      method: "GET",
      path,
    })),
    ...posts.map((one) => ({ method: "POST", ...one })),
  ];
}

// Some routes are only for people. The others get an operator's token.
function callerOf(title) {
  if (title.endsWith("/accept")) return "u3";
  return /swaps|\{user\}\/commands|DELETE \/session/.test(title) ? "u2" : undefined;
}

// Returns {title, method, path, body, user}. A path still has its parameters in braces.
export function largestRequests(company) {
  const extras = bodies(company);
  const requests = Object.entries(API.paths).flatMap(([path, item]) =>
    Object.entries(item)
      .filter(([, operation]) => operation.responses)
      .map(([verb, operation]) => {
        const method = verb.toUpperCase();
        const query = method === "GET" ? largestQuery(operation, QUERIES[path]) : "";
        const title = `${method} ${path}`;
        const body = largestBody(operation, extras[title]);
        const user = callerOf(title);
        return { title, method, path: `/api/v1${path}${query}`, body, user };
      }),
  );
  // The largest deliveries change the size of the company, so they come last.
  const rank = ({ title, method }) =>
    /alertmanager|grafana/.test(title) ? 2 : Number(method === "DELETE");
  return [...requests, ...otherRequests(company)].sort((a, b) => rank(a) - rank(b));
}
