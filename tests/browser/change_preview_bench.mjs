// The preview of a change against 60,000 stored alerts, and the delay of a page meanwhile
//
// One peer has 20 services with five routes each, and 20 rules. Every alert has its own labels, and
// has been resolved. The change sends a part of each service's alerts to nobody.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { startSinglePeer } from "./support/joined_cluster.mjs";
import { listen } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const ALERTS = 60_000;
const PER_DELIVERY = 200;
const SERVICES = 20;
const RUNS = 5;

const range = (count) => Array.from({ length: count }, (_, index) => index);
const named = (prefix, count, value) =>
  Object.fromEntries(range(count).map((n) => [prefix + n, value(n)]));
const routes = range(5).map((n) => ({ match: { instance: { regex: `db${n}-.*` } }, policy: "p0" }));
const servicesWith = (...more) =>
  named("s", SERVICES, () => ({ policy: "p0", routes: [...routes, ...more] }));

const arrivals = new Map();
const provider = await listen((request, body) => {
  const { topic } = JSON.parse(body || "{}");
  if (!arrivals.has(topic)) arrivals.set(topic, performance.now());
});
const peer = await startSinglePeer({ ntfy: { url: provider.url } });
await peer.call("POST", "/apply", {
  people: named("u", RUNS + 1, (n) => ({ contacts: [{ ntfy: `t${n}` }] })),
  policies: named("p", RUNS + 1, (n) => ({ steps: [{ notify: [{ person: `u${n}` }] }] })),
  services: { ...servicesWith(), ...named("probe", RUNS + 1, (n) => ({ policy: `p${n}` })) },
  alerts: {
    rules: [
      ...range(SERVICES).map((n) => ({ match: { team: `t${n}` }, service: `s${n}` })),
      { service: { label: "probe" } },
    ],
  },
  safeguards: { alerts_per_hour: 2 * ALERTS },
});

for (const group of range(ALERTS / PER_DELIVERY)) {
  const startsAt = new Date().toISOString();
  for (const status of ["firing", "resolved"]) {
    const alerts = range(PER_DELIVERY).map((n) => ({
      status,
      startsAt,
      endsAt: status === "resolved" ? new Date().toISOString() : undefined,
      labels: {
        alertname: "DiskFull",
        severity: "error",
        team: `t${group % SERVICES}`,
        instance: `web${group}-${n}:9100`,
        env: n % 2 ? "prod" : "staging",
      },
      annotations: { summary: "The disk is almost full", description: "Free space. ".repeat(20) },
    }));
    await peer.call("POST", "/api/v1/alerts/alertmanager", { groupKey: `g${group}`, alerts });
  }
}

const change = { services: servicesWith({ match: { env: "staging" }, notify: false }) };
for (let run = 1; run <= RUNS; ++run) {
  const start = performance.now();
  const preview = peer.call("POST", "/apply?dry_run=true", change);
  await sleep(100);
  const sent = performance.now();
  await peer.call("POST", "/api/v1/alerts/generic", {
    title: `Probe ${run}`,
    labels: { probe: `probe${run}` },
  });
  const { effects } = await preview;
  const seconds = (performance.now() - start) / 1000;
  assert.equal(
    effects.reduce((sum, { count }) => sum + count, 0),
    ALERTS / 2,
  );
  const delay = (await until("the page", () => arrivals.get(`t${run}`))) - sent;
  console.log(`preview: ${seconds.toFixed(2)} s; a page meanwhile: ${delay.toFixed(0)} ms`);
}
await Promise.all([peer.stop(), provider.close()]);
