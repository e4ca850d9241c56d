// Saves pictures of the On-call pages of a company with 40 teams, at two widths, and checks each
// page with axe-core.
//
//   tests/browser/run.sh on_call_screenshots MUSTER FOLDER
import assert from "node:assert/strict";
import { join } from "node:path";
import { World } from "./support/browser.mjs";
import { setUpPeer } from "./support/joined_cluster.mjs";
import { Mailpit } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const AREAS = "Payments Search Identity Storage Network Mobile Billing Messaging Data Edge".split(" ");
const KINDS = ["Core", "Platform", "Reliability", "Integrations"];
const FIRST = "Ann Bob Chiara Dmitri Esra Femi Greta Hiroshi Inès Jamal Kavya Lars".split(" ");
const LAST = "Lee Okafor Müller Castellanos-Ruiz Tanaka Novak Haddad Berg Singh".split(" ");
const ZONES = ["Europe/Berlin", "America/New_York", "Asia/Tokyo"];
const WIDTHS = { wide: { width: 1280, height: 900 }, phone: { width: 390, height: 800 } };
const PAGES = [
  ...["", "/timeline", "/me", "/start", "/people", "/people/p1", "/teams", "/teams/payments-core"],
  ...["/schedules", "/schedules/payments-core", "/policies", "/policies/payments-core"],
  ...["/services", "/services/payments-core-api", "/services/payments-core-api/edit"],
].map((path) => `/on-call${path}`);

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
    const start = "2026-01-05T09:00";
    const nights = { restrictions: [{ from: "22:00", to: "07:00" }], period: { days: 1 } };
    const layers = [
      { start, period: { weeks: 1 }, participants: members.slice(0, 4) },
      { start, ...nights, participants: members.slice(4) },
    ];
    const steps = [{ notify: [{ schedule: team }] }, { notify: [{ person: members[0] }] }];
    file.teams[team] = { name: title, members, managers: [members[0]] };
    file.schedules[team] = { team, zone, layers };
    file.policies[team] = { team, steps, repeat: 1 };
    for (const part of ["api", "jobs"]) file.services[`${team}-${part}`] = { team, policy: team };
  });
  file.people.p0.operator = true;
  file.policies["payments-core"].steps[0].notify.push({ person: "p0" });
  return file;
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
  return response.json();
}

const [world, mailpit] = await Promise.all([World.withoutDemo(), Mailpit.start()]);
const peer = await setUpPeer(mailpit);
const findings = [];
try {
  await peer.call("POST", "/apply", company());
  const { incident } = await fire(peer, "payments-core-api", "HighErrorRate", "critical");
  const mail = await until("the page", async () => (await mailpit.messages())[0]);
  await fire(peer, "payments-core-jobs", "QueueBacklog", "error");
  await fire(peer, "payments-core-jobs", "SlowExport", "warning");
  for (const [width, viewport] of Object.entries(WIDTHS)) {
    const { url } = await peer.call("POST", "/api/v1/sign-ins", { user: "p0" });
    const tab = await world.visit(url, { viewport });
    await tab.press("Sign in");
    await tab.role("button", "Sign out").waitFor();
    for (const path of ["/", ...PAGES, "/alerts", `/incidents/${incident}`, "/page"]) {
      await (path === "/page" ? tab.page.goto(mail.Text.match(/http\S+/)[0]) : tab.go(path));
      await tab.page.waitForTimeout(700);
      await tab.page.locator(".skeleton").first().waitFor({ state: "hidden" });
      if (path.endsWith("timeline")) {
        await tab.role("combobox", "Team").selectOption("All teams");
        await tab.sees("Show more");
      }
      const name = path.replace(/(incidents).*/, "$1").slice(1).replaceAll("/", "-") || "home";
      await tab.page.screenshot({ path: join(process.argv[2], `${name}-${width}.png`) });
      findings.push(...(await tab.accessibilityFindings()).map((text) => `${name}: ${text}`));
      const shown = await tab.page.evaluate(() => document.documentElement.scrollWidth);
      if (shown > viewport.width) findings.push(`${name}: it is ${shown} pixels wide`);
    }
  }
  assert.deepEqual([...findings, ...world.problems], []);
} finally {
  await Promise.all([world, mailpit, peer].map((one) => one.stop()));
}
