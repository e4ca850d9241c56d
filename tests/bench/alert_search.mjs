// The search and Insights over 60,000 stored alerts
import assert from "node:assert/strict";
import { ALERTS, peerWithStoredAlerts } from "./support/stored_alerts.mjs";

const REQUESTS = 100;
// All but the first read every firing.
const PATHS = ["firings", "firings?q=diskfull+web0-7:", "firings?person=u1", "insights/alerts"];

const { peer, provider } = await peerWithStoredAlerts();
let insights;
do insights = await peer.call("GET", "/api/v1/insights/alerts");
while (insights.partial);
assert.equal(insights.firings, ALERTS);
console.log(`${insights.firings} firings, ${insights.pages} pages`);

for (const path of PATHS) {
  const times = [];
  for (let count = 0; count < REQUESTS; ++count) {
    const start = performance.now();
    await peer.call("GET", `/api/v1/${path}`);
    times.push(performance.now() - start);
  }
  const percentile = (share) =>
    times.toSorted((a, b) => a - b)[Math.ceil(share * REQUESTS) - 1].toFixed(0);
  console.log(`${path}: p50 ${percentile(0.5)} ms, p99 ${percentile(0.99)} ms`);
}
await Promise.all([peer.stop(), provider.close()]);
