// Saves pictures of the On-call pages of a company with 40 teams, at two widths, light and dark,
// and checks each page with axe-core.
//
//   tests/browser/run.sh on_call_screenshots MUSTER FOLDER
import assert from "node:assert/strict";
import { join } from "node:path";
import { World } from "./support/browser.mjs";
import { setUpPeer } from "./support/joined_cluster.mjs";
import { Mailpit } from "./support/providers.mjs";
import { WIDTHS } from "./support/screens.mjs";
import { until } from "./support/waiting.mjs";

const AREAS = "Payments Search Identity Storage Network Mobile Billing Messaging Data Edge".split(
  " ",
);
const KINDS = ["Core", "Platform", "Reliability", "Integrations"];
const FIRST = "Ann Bob Chiara Dmitri Esra Femi Greta Hiroshi Inès Jamal Kavya Lars".split(" ");
const LAST = "Lee Okafor Müller Castellanos-Ruiz Tanaka Novak Haddad Berg Singh".split(" ");
const ZONES = ["Europe/Berlin", "America/New_York", "Asia/Tokyo"];
const DAY_MS = 86_400_000;

const inDays = (days) => new Date(Date.now() + days * DAY_MS).toJSON();

// Each has a name, an address below /on-call, and perhaps something to do there.
const SCREENS = [
  ["schedules", ""],
  ["all-schedules", "", (tab) => tab.role("combobox", "Team").selectOption("All teams")],
  ["schedule", "?schedule=payments-core", (tab) => tab.press("Earlier")],
  ["hand-over", "?schedule=payments-core", handOver],
  ["you", "/me"],
  ["away", "/me?away=1", (tab) => tab.page.getByLabel("Last day").fill(inDays(13).slice(0, 10))],
  ["start", "/start", fillTeam],
  ["ready", "/start/payments-core"],
  ["people", "/people", (tab) => tab.role("combobox", "Team").selectOption("Payments Core")],
  ["person", "/people/p1"],
  ["edit-person", "/people/p1/edit"],
  ["edit-team", "/teams/payments-core"],
  ["edit-schedule", "/schedules/payments-core"],
  ["policies", "/policies"],
  ["edit-policy", "/policies/payments-core"],
  ["services", "/services"],
  ["service", "/services/payments-core-api"],
  ["new-service", "/services/search-core-api"],
  ["heartbeat", "/services/payments-core-api", (tab) => tab.press("Edit the heartbeat backup")],
  ["edit-service", "/services/payments-core-api/edit"],
];

async function handOver(tab) {
  await tab.role("list", "On call").getByRole("button").first().click();
  await tab.press(/^To:/);
  await tab.role("dialog", "To").getByRole("button", { name: "Chiara" }).first().click();
}

async function fillTeam(tab) {
  await tab.fill("Team name", "Checkout");
  await tab.fill(
    /^E-mail addresses/,
    "Priya Nair <priya@example.com>, tom@example.com, p1@example.com",
  );
}

function company() {
  const file = { people: {}, teams: {}, schedules: {}, policies: {}, services: {} };
  const titles = KINDS.flatMap((kind) => AREAS.map((area) => `${area} ${kind}`));
  titles.forEach((title, index) => {
    const team = title.toLowerCase().replace(" ", "-");
    const zone = ZONES[index % ZONES.length];
    const members = [0, 1, 2, 3, 4, 5].map((place) => {
      const number = 6 * index + place;
      const name = `${FIRST[number % FIRST.length]} ${LAST[(number + index) % LAST.length]}`;
      file.people[`p${number}`] = { name, email: `p${number}@example.com`, zone };
      return `p${number}`;
    });
    const start = `${inDays(-30).slice(0, 10)}T09:00`;
    const nights = { restrictions: [{ from: "22:00", to: "07:00" }], period: { days: 1 } };
    const layers = [
      { start, period: { weeks: 1 }, participants: members.slice(0, 4) },
      ...(index % 2 ? [{ start, ...nights, participants: members.slice(4) }] : []),
    ];
    const steps = [{ schedule: team }, { next: team }, { team }].map((one) => ({ notify: [one] }));
    file.teams[team] = { name: title, members, managers: [members[0]] };
    file.schedules[team] = { name: title, team, zone, layers };
    file.policies[team] = { name: title, team, steps, repeat: 1 };
    for (const [suffix, part] of Object.entries({ "": "", "-api": " API", "-jobs": " jobs" })) {
      if (suffix || index === 0)
        file.services[team + suffix] = { name: title + part, team, policy: team };
    }
  });
  file.people.p0.operator = true;
  const service = "payments-core-api";
  const heartbeats = { backup: { every: "1d", service }, export: { every: "1h", service } };
  return { ...file, heartbeats, safeguards: { fallback: "search-core" } };
}

async function fire(peer, service, title, severity) {
  const { token } = await peer.call("POST", `/api/v1/services/${service}/tokens`, {});
  const annotations = { summary: "5% of requests fail", runbook_url: "https://wiki.example.com/a" };
  const labels = { alertname: title, severity, instance: "web-3.eu-west-1", env: "production" };
  const alert = { status: "firing", labels, annotations, startsAt: new Date(), fingerprint: "1" };
  const response = await fetch(`${peer.url}/api/v1/alerts/alertmanager`, {
    method: "POST",
    headers: { Authorization: `Bearer ${token}` },
    body: JSON.stringify({ groupKey: title, alerts: [alert] }),
  });
  assert.ok(response.ok);
}

const [world, mailpit] = await Promise.all([World.withoutDemo(), Mailpit.start()]);
const peer = await setUpPeer(mailpit);
const findings = [];
try {
  await peer.call("POST", "/apply", company());
  const post = (path, body) => peer.call("POST", `/api/v1${path}`, body);
  await fire(peer, "payments-core-api", "HighErrorRate", "critical");
  await until("the page", async () => (await mailpit.messages())[0]);
  await fire(peer, "payments-core-api", "SlowExport", "warning");
  await post("/alerts/heartbeats/backup", {});
  await post("/people/p1/away", { start: inDays(3).slice(0, 10), end: inDays(9).slice(0, 10) });
  const evening = { start: inDays(2), end: inDays(2.5) };
  await post("/schedules/payments-core/overrides", { person: "p4", replaces: "p0", ...evening });
  const planned = { start: inDays(2), duration: "2h", comment: "Database upgrade" };
  await post("/maintenance", { match: {}, services: ["payments-core-api"], ...planned });
  for (const [width, options] of Object.entries(WIDTHS)) {
    const { url } = await post("/sign-ins", { user: "p0" });
    const tab = await world.visit(url, { ...options, timezoneId: ZONES[0] });
    await tab.press("Sign in");
    await tab.role("button", "Sign out").waitFor();
    for (const [name, path, act] of SCREENS) {
      await tab.go("/tasks");
      await tab.go(`/on-call${path}`);
      await act?.(tab);
      await tab.page.waitForTimeout(700);
      await tab.page.locator(".skeleton").first().waitFor({ state: "hidden" });
      const fullPage = (await tab.role("dialog").count()) === 0;
      for (const colorScheme of ["light", "dark"]) {
        await tab.page.emulateMedia({ colorScheme });
        const file = join(process.argv[2], `${name}-${width}-${colorScheme}.png`);
        await tab.page.screenshot({ path: file, fullPage });
        findings.push(...(await tab.accessibilityFindings()).map((text) => `${name}: ${text}`));
      }
      const shown = await tab.page.evaluate(() => document.documentElement.scrollWidth);
      if (shown > Number(width)) findings.push(`${name}: it is ${shown} pixels wide`);
    }
    await tab.page.close();
  }
  assert.deepEqual([...findings, ...world.problems], []);
} finally {
  await Promise.all([world, mailpit, peer].map((one) => one.stop()));
}
