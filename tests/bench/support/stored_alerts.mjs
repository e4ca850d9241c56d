// A peer with 60,000 stored alerts, for benchmarks.
//
// It has 20 services with five routes each, and 20 rules. Every alert has its own labels, and has
// been resolved. Each run has a service `probeN`, which pages the topic `tN`.
import { startSinglePeer } from "../../browser/support/joined_cluster.mjs";
import { named, range } from "./numbered.mjs";
import { listen } from "../../browser/support/providers.mjs";

export const ALERTS = 60_000;
const PER_DELIVERY = 200;
const SERVICES = 20;
export const RUNS = 5;

const routes = range(5).map((n) => ({ match: { instance: { regex: `db${n}-.*` } }, policy: "p0" }));
export const servicesWith = (...more) =>
  named("s", SERVICES, () => ({ policy: "p0", routes: [...routes, ...more] }));

export async function peerWithStoredAlerts() {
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

  return { peer, provider, arrivals };
}
