// Alert intake: CPU and disk for alerts that fire and resolve, beside Alertmanager
//
//   ./run bench alert_intake [PART...]
//
// The parts are muster, alertmanager, flaps and disk. One process of each program gets bursts of 50
// keys, one request each. A burst belongs to one of 100 services, and is resolved once the receiver
// has been told of all its alerts. Neither program notifies of a resolution.
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Alertmanager } from "../browser/support/alertmanager.mjs";
import { cpuMicroseconds } from "./support/cpu.mjs";
import { startSinglePeer } from "../browser/support/joined_cluster.mjs";
import { range } from "./support/numbered.mjs";
import { listen } from "../browser/support/providers.mjs";

const ALERTS = Number(process.env.ALERTS ?? 20_000);
const BURST = 50;
const SERVICES = 100;
const FLAPS = 5000;

const report = (what, figure) => console.log(`${what.padEnd(58)} ${figure}`);

const untold = new Set();
let onTold = () => {};
let notifications = 0;
const receiver = await listen((_, body) => {
  ++notifications;
  for (const name of body.match(/Bench\d+x/g) ?? []) untold.delete(name);
  if (untold.size === 0) onTold();
  return true;
});

const labelsOf = (name, service) => ({ instance: `${name}.example.com`, service: `s${service}` });
const SUMMARY = "More than 5% of the requests have failed for five minutes";

async function startMuster(safeguards = {}) {
  const peer = await startSinglePeer({ webhook: { url: receiver.url } });
  const each = (entry) => Object.fromEntries(range(SERVICES).map(entry));
  await peer.call("POST", "/apply", {
    people: each((n) => [`U${n}`, { contacts: [{ webhook: true }] }]),
    policies: each((n) => [`p${n}`, { steps: [{ notify: [{ person: `U${n}` }] }] }]),
    services: each((n) => [`s${n}`, { policy: `p${n}` }]),
    alerts: { rules: [{ service: { label: "service" } }] },
    safeguards,
  });
  await sleep(4000);
  const send = (key, service, status) =>
    peer.call("POST", "/api/v1/alerts/generic", {
      ...{ key, title: key, status, severity: "error", description: SUMMARY },
      labels: labelsOf(key, service),
    });
  return { process: peer, send };
}

async function startAlertmanager(groupBy) {
  const manager = await Alertmanager.start(receiver.url, "unused", undefined, {
    route: { group_by: [groupBy], group_interval: "100ms" },
    webhook: { send_resolved: false },
  });
  const send = (key, service, status) =>
    manager.fire(
      { alertname: key, severity: "error", ...labelsOf(key, service) },
      { description: SUMMARY },
      status === "resolved" ? new Date().toISOString() : undefined,
    );
  return { process: manager, send };
}

const atOnce = (keys, send) => Promise.all(keys.map(send));
async function inTurn(keys, send) {
  for (const key of keys) await send(key);
}
const ORDERS = { "50 requests at once": atOnce, "one request after the other": inTurn };

async function burst({ send }, number, order = atOnce) {
  const keys = range(BURST).map((n) => `Bench${number * BURST + n}x`);
  for (const key of keys) untold.add(key);
  const told = new Promise((resolve) => (onTold = resolve));
  await order(keys, (key) => send(key, number % SERVICES, "firing"));
  await told;
  await order(keys, (key) => send(key, number % SERVICES, "resolved"));
}

// Runs `step` in ten equal parts, and returns the CPU time of each part for one of its alerts.
async function tenths(program, steps, alertsPerStep, step) {
  const parts = [];
  for (const part of range(10)) {
    const before = cpuMicroseconds(program.process);
    for (const n of range(steps / 10)) await step(program, (part * steps) / 10 + n);
    parts.push((cpuMicroseconds(program.process) - before) / ((steps / 10) * alertsPerStep));
  }
  return parts;
}

async function measure(title, program, steps, alertsPerStep, step) {
  notifications = 0;
  const parts = await tenths(program, steps, alertsPerStep, step);
  const mean = parts.reduce((sum, part) => sum + part) / parts.length;
  console.log(title);
  report("  CPU for an alert that fires and resolves", `${mean.toFixed(0)} us`);
  report("  the last tenth against the first", (parts.at(-1) / parts[0]).toFixed(2));
  report("  notifications", notifications);
  await program.process.stop();
}

async function measureBursts(title, start) {
  for (const [name, order] of Object.entries(ORDERS)) {
    const step = (program, number) => burst(program, number, order);
    await measure(`${title}, ${name}`, await start(), ALERTS / BURST, BURST, step);
  }
}

async function flap({ send }) {
  await send("Flap", 0, "firing");
  await send("Flap", 0, "resolved");
}

// The growth of the store in the second half of a run, in which every key is new.
async function bytesPerAlert(safeguards) {
  const muster = await startMuster(safeguards);
  const size = async () => {
    await sleep(5000);
    return statSync(join(muster.process.folder, "peer", "store", "data.mdb")).size;
  };
  const half = ALERTS / BURST;
  for (const n of range(half)) await burst(muster, n);
  const before = await size();
  for (const n of range(half)) await burst(muster, half + n);
  const growth = ((await size()) - before) / ALERTS;
  const status = readFileSync(`/proc/${muster.process.pid}/status`, "utf8");
  await muster.process.stop();
  const heap = status.match(/RssAnon:\s+(\d+)/)[1] / 1024;
  return `${growth.toFixed(0)} bytes; ${heap.toFixed(0)} MiB of heap`;
}

const parts = {
  muster: () => measureBursts("Muster", startMuster),
  async alertmanager() {
    for (const label of ["service", "alertname"]) {
      await measureBursts(`Alertmanager, grouping by ${label}`, () => startAlertmanager(label));
    }
  },
  flaps: async () => measure("Muster, one key that flaps", await startMuster(), FLAPS, 1, flap),
  async disk() {
    console.log("Muster's store");
    report("  an ended alert", await bytesPerAlert({}));
    report("  an expired alert", await bytesPerAlert({ keep_ended: "1s" }));
  },
};
const chosen = process.argv.slice(2);
for (const name of chosen.length > 0 ? chosen : Object.keys(parts)) await parts[name]();
await receiver.close();
