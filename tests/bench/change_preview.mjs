// The preview of a change against 60,000 stored alerts, and the delay of a page meanwhile
//
// The change sends a part of each service's alerts to nobody.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { ALERTS, RUNS, peerWithStoredAlerts, servicesWith } from "./support/stored_alerts.mjs";
import { until } from "../browser/support/waiting.mjs";

const { peer, provider, arrivals } = await peerWithStoredAlerts();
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
