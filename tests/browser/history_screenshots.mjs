// Saves pictures of the pages about a month of alerts, at two widths, and checks each with axe-core.
// libfaketime takes the peer through the coming month. In the past, its timers would not fire.
//
//   tests/browser/run.sh history_screenshots MUSTER FOLDER
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { World } from "./support/browser.mjs";
import { startSinglePeer } from "./support/joined_cluster.mjs";
import { listen } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const WIDTHS = { wide: { width: 1280, height: 900 }, phone: { width: 390, height: 800 } };
const NAMES = { ann: "Ann Lee", bob: "Bob Okafor", cy: "Chiara Castellanos-Ruiz" };
// A title, its service, and how many minutes it lasts.
const PROBLEMS = [
  ["High error rate", "checkout", 25],
  ["Replica lag", "database", 2],
  ["Disk almost full", "database", 50],
  ["Replica lag", "database", 1],
  ["Queue backlog above 10,000 messages", "checkout", 12],
];
const FIRINGS = 60;
const MINUTES_APART = 690;
const MONTH_MINUTES = (FIRINGS + 1) * MINUTES_APART;

const folder = process.argv[2];
const clock = join(folder, "clock");
function setMinutesAgo(minutes) {
  writeFileSync(`${clock}.next`, `+${MONTH_MINUTES - minutes}m`);
  renameSync(`${clock}.next`, clock);
}

setMinutesAgo(MONTH_MINUTES);
const library = execFileSync("faketime", ["-m", "now", "printenv", "LD_PRELOAD"]).toString().trim();
const links = [];
const ntfy = await listen((request, body) =>
  links.push(...(body.match(/http[^"]*\/paging\/ack[^"]*/) ?? [])),
);
const world = await World.withoutDemo();
const peer = await startSinglePeer({ ntfy: { url: ntfy.url } }, undefined, {
  // The standard allocators displace jemalloc, which reads the clock before libfaketime is ready.
  LD_PRELOAD: `${library} libstdc++.so.6 libc.so.6`,
  FAKETIME_TIMESTAMP_FILE: clock,
  FAKETIME_NO_CACHE: "1",
  FAKETIME_DONT_FAKE_MONOTONIC: "1",
});

async function report([title, service], status) {
  links.length = 0;
  const labels = { app: service, host: "eu-3", env: "production" };
  const description = "The value has been above its threshold for five minutes.";
  await peer.call("POST", "/api/v1/alerts/generic", {
    key: title,
    title,
    description,
    labels,
    severity: "error",
    status,
  });
  if (status === "firing") await until("a page", () => links[0]);
  await sleep(300); // A jump of the clock restarts the replica, which would lose the provider's answer.
}

async function liveThroughMonth() {
  for (let left = FIRINGS; left > 0; --left) {
    const problem = PROBLEMS[left % PROBLEMS.length];
    setMinutesAgo(left * MINUTES_APART);
    await report(problem, "firing");
    setMinutesAgo(left * MINUTES_APART - Math.min(1 + (left % 4), problem[2]));
    await fetch(links[0], { method: "POST" });
    await sleep(100);
    setMinutesAgo(left * MINUTES_APART - problem[2]);
    await report(problem, "resolved");
  }
  setMinutesAgo(0);
  await report(PROBLEMS[0], "firing");
}

try {
  const layers = [{ start: "2020-01-01", period: "2 days", participants: Object.keys(NAMES) }];
  await peer.call("POST", "/apply", {
    people: Object.fromEntries(
      Object.entries(NAMES).map(([id, name]) => [
        id,
        { name, zone: "Europe/Berlin", contacts: [{ ntfy: id }] },
      ]),
    ),
    schedules: { primary: { layers } },
    policies: {
      web: { steps: [{ notify: [{ schedule: "primary" }] }, { notify: [{ person: "cy" }] }] },
    },
    services: { checkout: { name: "Checkout", policy: "web" }, database: { policy: "web" } },
    alerts: { rules: [{ service: { label: "app" } }] },
  });
  await liveThroughMonth();
  const [{ id, paged }] = (await peer.call("GET", "/api/v1/alerts")).alerts;
  const pages = {
    home: "/",
    alert: `/alerts/${id}`,
    past: "/alerts/past",
    insights: "/insights",
    you: "/on-call/me",
    timeline: "/on-call/timeline",
    link: "",
  };
  const findings = [];
  for (const [width, viewport] of Object.entries(WIDTHS)) {
    const { url } = await peer.call("POST", "/api/v1/sign-ins", { user: paged[0].id });
    const tab = await world.visit(url, { viewport });
    await tab.page.clock.setSystemTime(Date.now() + MONTH_MINUTES * 60_000);
    await tab.press("Sign in");
    await tab.sees("Your pages");
    for (const [name, path] of Object.entries(pages)) {
      await (path ? tab.go(path) : tab.page.goto(links[0]));
      await sleep(1000);
      await tab.page.screenshot({ path: join(folder, `${name}-${width}.png`), fullPage: true });
      findings.push(...(await tab.accessibilityFindings()).map((text) => `${name}: ${text}`));
    }
  }
  assert.deepEqual([...findings, ...world.problems], []);
} finally {
  await Promise.all([world.stop(), peer.stop(), ntfy.close()]);
}
