// Alert intake: CPU and memory for alerts that fire and resolve, beside Alertmanager
//
//   ./run bench alert_intake [ALERTS] [PART...]
//
// The parts are muster and alertmanager, and flaps if it is named. One process of each program gets
// bursts of 50 keys, one request each. A burst belongs to one of 100 services, and is resolved once
// the receiver has been told of all its alerts. Neither program notifies of a resolution.
import { setTimeout as sleep } from "node:timers/promises";
import { Alertmanager } from "../browser/support/alertmanager.mjs";
import { startSinglePeer } from "../browser/support/joined_cluster.mjs";
import { range } from "./support/numbered.mjs";
import { listen } from "../browser/support/providers.mjs";
import { Table, figure } from "./support/table.mjs";
import { anonymousMebibytes, cpuMicroseconds, untilQuiet } from "./support/usage.mjs";

const WORDS = process.argv.slice(2);
const ALERTS = Number(WORDS.find(Number) ?? process.env.ALERTS ?? 20_000);
const BURST = 50;
const SERVICES = 100;
const FLAPS = 5000;

const table = new Table("Program and order of requests");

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

async function startMuster() {
  const peer = await startSinglePeer({ webhook: { url: receiver.url } });
  const each = (entry) => Object.fromEntries(range(SERVICES).map(entry));
  await peer.call("POST", "/apply", {
    people: each((n) => [`U${n}`, { contacts: [{ webhook: true }] }]),
    policies: each((n) => [`p${n}`, { steps: [{ notify: [{ person: `U${n}` }] }] }]),
    services: each((n) => [`s${n}`, { policy: `p${n}` }]),
    alerts: { rules: [{ service: { label: "service" } }] },
  });
  await sleep(4000);
  const send = (key, service, status) =>
    peer.call("POST", "/api/v1/alerts/generic", {
      ...{ key, title: key, status, severity: "error", description: SUMMARY },
      labels: labelsOf(key, service),
    });
  return { process: peer, send };
}

async function startAlertmanager() {
  const manager = await Alertmanager.start(receiver.url, "unused", undefined, {
    route: { group_by: ["service"], group_interval: "100ms" },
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
const ORDERS = { "50 at once": atOnce, "one after the other": inTurn };

async function burst({ send }, number, order) {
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
  const atLastRequest = cpuMicroseconds(program.process);
  await untilQuiet(program.process);
  const later = (cpuMicroseconds(program.process) - atLastRequest) / (steps * alertsPerStep);
  const mean = parts.reduce((sum, part) => sum + part) / parts.length;
  table.setRow(title, {
    "CPU per alert": figure(mean + later, "µs"),
    "Of that, after the last request": figure(later, "µs"),
    "Last tenth against first": (parts.at(-1) / parts[0]).toFixed(2),
    Memory: figure(anonymousMebibytes(program.process), "MiB"),
    Notifications: figure(notifications),
  });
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

const parts = {
  muster: () => measureBursts("Muster", startMuster),
  alertmanager: () => measureBursts("Alertmanager", startAlertmanager),
  flaps: async () => measure("Muster, one key that flaps", await startMuster(), FLAPS, 1, flap),
};
const chosen = WORDS.filter((word) => !Number(word));
for (const name of chosen.length > 0 ? chosen : ["muster", "alertmanager"]) await parts[name]();
table.print();
await receiver.close();
