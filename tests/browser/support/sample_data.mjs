// Made-up incidents, personas and figures for screenshots.

const USERS = ["U0ANN", "U0BOB", "U0DANA", "U0LEE"];

const EARLIER_INCIDENTS = [
  ["Webhook deliveries are delayed", "3", "resolved"],
  ["Login fails for SSO users", "1", "resolved"],
  ["Disk full on db-3", "2", "resolved"],
  ["Invoices are sent twice", "3", "resolved"],
  ["High latency on the image CDN", "4", "resolved"],
  ["Search results are stale in eu-west", "3", "monitoring"],
];

// Timestamps have whole seconds, so the sleeps keep the timeline in the order of these commands.
export const CHECKOUT_COMMANDS = [
  "channel #inc-checkout-errors",
  "@ann 1> /ir declare Checkout fails for 5% of requests sev 1 @ann",
  "@ann 1> /ir role comms @dana",
  "@ann 1> /ir add Compare error rates before and after the deploy @lee",
  "@ann 1> /ir add Roll back payments-api to v2.41 @bob !yellow",
  "@dana 1> /ir add Post to the status page @dana",
  "sleep 1",
  "@lee 1> /ir note Errors began at the deploy, and only card payments are affected",
  "@lee 1> /ir done 1",
  "@bob 1> /ir add Replay the failed orders",
  "sleep 1",
  "@ann 1> /ir status identified The deploy halved the connection pool. We are rolling back.",
];

const FOLLOW_UPS = [
  ["Alert on replica lag before it reaches a minute", -9],
  ["Add a retry with backoff to the webhook sender", -2],
  ["Write a runbook for rotating the SSO certificate", 5],
  ["Load-test the connection pool at twice the peak", null],
];

const POSTMORTEM = {
  summary:
    "A deploy of `payments-api` halved its connection pool. Card payments failed for " +
    "**47 minutes**, until we rolled it back.",
  impact: "- 5% of checkouts failed, about 1,900 orders\n- No customer was charged twice",
  cause:
    "The pool's size moved to a shared default, which is too small at peak load. See " +
    "[the change](https://git.example.com/payments/pull/812).",
};

const policyOf = (user) => `only-${user.slice(2).toLowerCase()}`;

const daysAgo = (days, minutes = 0) =>
  new Date(Date.now() - days * 86_400_000 + minutes * 60_000).toISOString().replace(/\.\d+/, "");

// Adds incidents of past weeks, follow-ups, alerts and pages.
async function fillHistory(demo) {
  for (let i = 0; i < 30; ++i) {
    const [title, severity] = EARLIER_INCIDENTS[i % EARLIER_INCIDENTS.length];
    const path = await demo.declare({ title, severity, lead: USERS[i % USERS.length] });
    const days = 1 + ((i * i * 7) % 73);
    await demo.api(1, "PATCH", path, { started_at: daysAgo(days) });
    await demo.api(1, "PATCH", path, { resolved_at: daysAgo(days, 20 + ((i * 37) % 190)) });
    const [text, dueIn] = FOLLOW_UPS[i] ?? [];
    const due = dueIn ? daysAgo(-dueIn).slice(0, 10) : null;
    const assignees = USERS.slice(i % 2, (i % 2) + 1);
    if (text) await demo.api(1, "POST", `${path}/tasks`, { text, due, assignees });
  }
  for (const [i, alertname] of ["DiskFull", "DiskFull", "CertExpiring", "DiskFull"].entries()) {
    const path = await demo.fire({ alertname, service: `db-${i}`, severity: "warning" }, {});
    await demo.api(1, "POST", `${path}/commands`, { text: `page ${policyOf(USERS[i % 3])}` });
    await demo.type("sleep 2"); // Gives the pages a time to acknowledge that is not zero.
    await demo.api(1, "POST", `/people/${USERS[i % 3]}/commands`, { text: "ack" });
    await demo.api(1, "PATCH", path, { phase: "resolved" });
  }
}

// Returns the path of the main incident.
export async function fillWithSamples(demo) {
  await demo.admin(1, "POST", "/apply", {
    playbooks: { database: { tasks: ["Check replica lag", "Page the DBA on call"] } },
    policies: Object.fromEntries(
      USERS.map((person) => [policyOf(person), { steps: [{ notify: [{ person }] }] }]),
    ),
    alerts: {
      rules: [
        { match: { alertname: ["Watchdog", "InfoInhibitor"] }, ignore: true },
        { match: { service: "payments-*" }, severity: "1", page: "checkout", lead: "U0ANN" },
      ],
    },
  });
  await fillHistory(demo);
  for (const [i, [title, severity, phase]] of EARLIER_INCIDENTS.entries()) {
    const path = await demo.declare({ title, severity, lead: USERS[i % USERS.length] });
    for (let task = 0; task < 2 + (i % 3); ++task) {
      const status = task <= i % 4 ? "done" : "assigned";
      await demo.api(1, "POST", `${path}/tasks`, { text: `Step ${task + 1}`, status });
    }
    await demo.api(1, "PATCH", path, { phase });
  }
  await demo.admin(1, "POST", "/onboard?team=T0MUSTER", {
    U0BOB: { ":pizza:": { name: "bob (at lunch)" }, ":pager:": { name: "bob (on call)" } },
    U0DANA: { ":airplane:": { name: "dana (traveling)" } },
  });
  await demo.type(...CHECKOUT_COMMANDS, "@bob 1> connect", "@ann 1> status :rotating_light:");
  const [{ id }] = (await demo.api(1, "GET", "/incidents?q=checkout+fails")).incidents;
  const { timeline } = await demo.api(1, "GET", `/incidents/${id}/timeline`);
  const chosen = timeline.filter(({ type }) => /declared|note|phase/.test(type));
  const add_key_events = chosen.map((entry) => entry.id);
  await demo.api(1, "PATCH", `/incidents/${id}/postmortem`, { ...POSTMORTEM, add_key_events });
  return `/incidents/${id}`;
}

function model(name, description, group_by, measures, cells, state = { state: "live" }) {
  const columns = [...group_by, ...measures];
  const rows = cells.map((row) => Object.fromEntries(columns.map((key, i) => [key, row[i]])));
  return { name, built_in: false, definition: { description, group_by }, columns, rows, ...state };
}

function sampleModels() {
  const weeks = Array.from({ length: 10 }, (_, i) =>
    new Date(Date.UTC(2026, 0, 5 + 7 * i)).toISOString().slice(0, 10),
  );
  return [
    model(
      "incidents-per-week",
      "Declared incidents, by severity",
      ["week", "severity"],
      ["count"],
      weeks.flatMap((week, i) =>
        [1, 2, 3].map((sev) => [week, `${sev}`, (i * 7 + sev) % (sev + 2)]),
      ),
    ),
    model(
      "time-to-resolve",
      "From the declaration to the resolution",
      ["week"],
      ["median_since_declared", "p90_since_declared"],
      weeks.map((week, i) => [week, 7000 - 420 * i + ((i * 977) % 1900), 16_000 - 700 * i]),
    ),
    model(
      "time-in-phase",
      "",
      ["phase"],
      ["mean_duration"],
      [
        ["identified", 1500],
        ["investigating", 2300],
        ["monitoring", 3900],
      ],
    ),
    model(
      "tasks-per-person",
      "",
      ["person"],
      ["count"],
      USERS.map((user, i) => [user, 41 - 9 * i]),
      { state: "back_filling", progress: { done: 1240, total: 2000 } },
    ),
    model("finished-tasks", "", [], ["count", "median_task_age"], [[318, 2460]]),
  ];
}

function sampleWebhooks() {
  const ago = (minutes) => new Date(Date.now() - minutes * 60_000).toISOString();
  const healthy = { waiting: 0, last_success_at: ago(2), last_failure: null, given_up: 0 };
  const failure = { at: ago(1), error: "HTTP 503", attempts: 4 };
  return [
    { name: "status-page", host: "status.example.com", events: ["incident.*"], ...healthy },
    {
      name: "tickets",
      host: "tracker.example.com",
      events: ["followup.created"],
      ...healthy,
      waiting: 3,
      last_failure: failure,
    },
  ];
}

// The demo has no old events and no webhooks, so the page gets made-up responses for these.
export async function showSampleFigures(page) {
  const models = sampleModels();
  const builtIn = { name: "stats", state: "live", built_in: true };
  const answer = (path, json) => page.route(`**/api/v1${path}`, (route) => route.fulfill({ json }));
  await answer("/webhooks", { webhooks: sampleWebhooks() });
  await answer("/models", { models: [builtIn, ...models] });
  for (const each of models) await answer(`/models/${each.name}`, each);
}

// Days ago, hours until the resolution, the component, its state and the title.
const PUBLIC_HISTORY = [
  [71, 2, "api", "partial_outage", "Raised error rates"],
  [48, 1, "web", "major_outage", "Signing in fails"],
  [30, 5, "webhooks", "degraded_performance", "Webhooks are delayed"],
  [4, 3, "api", "degraded_performance", "Slow responses in Europe"],
];

// Publishes a history, a maintenance, and two updates of the incident with that path.
export async function fillStatusPage(demo, incident) {
  const components = { api: "API", checkout: "Checkout", web: "Website", webhooks: "Webhooks" };
  const page = { title: "Acme Status", url: demo.statusUrls[1], components };
  await demo.admin(1, "POST", "/apply?wait=all", { status_page: page });
  const publish = (body, path = "") => demo.api(1, "POST", `/status/incidents${path}`, body);
  const ago = (hours) => new Date(Date.now() - hours * 3_600_000).toISOString();
  for (const [days, hours, id, state, title] of PUBLIC_HISTORY) {
    const first = { title, body: "We are investigating.", components: { [id]: state } };
    const published = await publish({ ...first, at: ago(24 * days) });
    const last = { status: "resolved", body: "This is fixed.", at: ago(24 * days - hours) };
    await publish(last, `/${published.incident.id}/updates`);
  }
  const times = { scheduled_for: ago(-72), scheduled_until: ago(-74) };
  await publish({ title: "Database upgrade", body: "The API is read-only.", ...times });
  const source = incident.slice("/incidents/".length);
  await publish({
    source,
    title: "Some card payments fail",
    body: "We are investigating declined card payments.",
    components: { checkout: "partial_outage" },
    at: ago(0.4),
  });
  await publish({ source, status: "identified", body: "We are undoing the change that caused it." });
}
