// The cluster of the guide to three sites, with Caddy, Pebble and Alertmanager, loses each site and
// each proxy. The commands for Muster come from the guide.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { SHARED, TRUST, buildNetwork, curl, fromGuide } from "./sites.mjs";
import { newChild, startAlertmanager, until } from "./support.mjs";

const MINUTE = 60_000;
const TOLD_WITHIN = 5 * MINUTE;
// Many pages for one person would be slowed down as a storm.
const PEOPLE = Array.from({ length: 20 }, (_, index) => `person-${index}`);
const forEachPerson = (entry) => Object.fromEntries(PEOPLE.map((name) => [name, entry(name)]));

const { sites, phone } = await buildNetwork();
const [oslo, ...others] = sites;
await oslo.muster(...fromGuide("install.sh setup"), "--name", oslo.name);
await oslo.startPeer();
for (const site of others) {
  const [token] = (await oslo.muster(...fromGuide("muster invite"))).match(/muster-join-\S+/);
  const words = fromGuide("install.sh join").map((word) => word.replace("lima", site.name));
  await site.muster(...words, token, "--name", site.name);
  await site.startPeer();
}
const statesAt = async (site) => (await site.call("GET", "/sites")).addresses;
for (const site of sites) {
  await until("all sites", async () => (await statesAt(site)).length === sites.length);
  await site.printProxyFile();
  site.startProxy();
}

await oslo.call("PATCH", "/api/v1/providers/webhook", phone.settings);
const contacts = [{ webhook: true }];
await oslo.call("POST", "/apply", {
  people: { ...forEachPerson(() => ({ contacts })), olga: { operator: true, contacts } },
  policies: forEachPerson((person) => ({ steps: [{ notify: [{ person }] }] })),
  services: forEachPerson((policy) => ({ policy })),
  safeguards: { fallback: "never" },
});
const receivers = {};
for (const name of PEOPLE) {
  const grant = { name, role: "alerts", service: name };
  const { token } = await oslo.call("POST", "/api/v1/tokens", grant);
  const http_config = {
    authorization: { credentials: token },
    tls_config: { ca_file: TRUST.SSL_CERT_FILE },
  };
  const urls = sites.map(({ url }) => `${url}/api/v1/alerts/alertmanager`);
  receivers[name] = { webhook_configs: urls.map((url) => ({ url, http_config })) };
}
const send = await startAlertmanager(newChild(), {}, receivers);

const pagesOf = (person) =>
  phone.messages.filter((one) => one.type === "page" && one.person === `P-${person}`);
const alertsAt = async (site, query) => (await site.call("GET", `/api/v1/alerts?${query}`)).alerts;
const selfAlertsAt = (site, state) => alertsAt(site, `service=Muster&state=${state}`);

async function within(limit, what, condition) {
  const start = Date.now();
  while (!(await condition())) {
    assert.ok(Date.now() - start < limit, `${what} takes more than ${limit / 1000} s`);
    await sleep(500);
  }
}

async function awaitHealth() {
  const isWatched = ({ state, witnesses }) => state === "works" && witnesses.length === 3;
  for (const site of sites) {
    await within(3 * MINUTE, `the recovery of ${site.name}`, async () =>
      (await statesAt(site)).every(isWatched) && (await selfAlertsAt(site, "firing")).length === 0);
  }
}

// Alertmanager fires an alert for each person, who presses the page's link. It then resolves them.
async function handleAlerts(round, survivor, lost) {
  await Promise.all(PEOPLE.map(async (person) => {
    const alertname = `${round}-${person}-x`;
    const pages = () => pagesOf(person).filter(({ title }) => title.includes(alertname));
    const isIn = async (state) => (await alertsAt(survivor, `service=${person}&state=${state}`))
      .some(({ title }) => title.includes(alertname));
    await send({ alertname, for: person });
    const [page] = await until("the page", () => pages().length > 0 && pages());
    for (const link of [page.acknowledge_url, page.second_acknowledge_url])
      assert.ok(!link.startsWith(lost.url), link);
    assert.match(await curl("-X", "POST", page.acknowledge_url), /cknowledged/);
    await send({ alertname, for: person }, new Date().toISOString());
    await within(2 * MINUTE, "the resolution", () => isIn("resolved"));
    assert.equal(pages().length, 1);
  }));
}

test("every site gets its certificate, and the peers watch all addresses", async () => {
  await awaitHealth();
  await within(MINUTE / 2, "the end of the notes", async () =>
    !(await oslo.muster("doctor")).includes("-address"));
});

test("a failed installation leaves the proxy's file as it was", async () => {
  const before = readFileSync(oslo.file, "utf8");
  await assert.rejects(oslo.installProxyFile("false"), /has not loaded the new file/);
  await oslo.peer.kill("SIGTERM");
  await assert.rejects(oslo.installProxyFile());
  await oslo.startPeer();
  assert.equal(readFileSync(oslo.file, "utf8"), before);
  assert.match(readFileSync(`${oslo.file}.original`, "utf8"), /As the package has it/);
});

const FAULTS = {
  "goes dark": { begin: (site) => site.setDark(true), end: (site) => site.setDark(false) },
  "loses its proxy": { begin: (site) => site.proxy.kill(), end: (site) => site.startProxy() },
};
for (const [index, [fault, { begin, end }]] of Object.entries(FAULTS).entries()) {
  for (const site of sites) {
    test(`${site.name} ${fault}`, async (context) => {
      await awaitHealth();
      const survivor = sites.find((one) => one !== site);
      const [before, start] = [pagesOf("olga").length, Date.now()];
      const note = (what) => context.diagnostic(`${what} after ${(Date.now() - start) / 1000} s`);
      await begin(site);
      try {
        await within(MINUTE, "the verdict", async () =>
          (await statesAt(survivor)).some(({ url, state }) => url === site.url && state === "fails"));
        note("pages link elsewhere");
        await handleAlerts(`${site.name}${index}`, survivor, site);
        await within(2 * TOLD_WITHIN, "the self-alert", () => pagesOf("olga").length > before);
        note("the operator is told");
        await sleep(start + TOLD_WITHIN - Date.now());
      } finally {
        await end(site);
      }
      await awaitHealth();
      const told = pagesOf("olga").slice(before).map(({ title }) => title);
      assert.equal(told.length, 1, told.join("\n"));
      assert.match(told[0], new RegExp(site.name));
    });
  }
}

async function expectNoSelfAlert(action) {
  await awaitHealth();
  const count = async () => [(await selfAlertsAt(oslo, "all")).length, pagesOf("olga").length];
  const before = await count();
  await action();
  await sleep(TOLD_WITHIN);
  assert.deepEqual(await count(), before);
}

test("a rolling restart raises no self-alert", () => expectNoSelfAlert(async () => {
  for (const site of sites) {
    await Promise.all([site.peer.kill("SIGTERM"), site.proxy.kill("SIGTERM")]);
    await sleep(MINUTE / 2);
    await site.startPeer();
    site.startProxy();
    await until("the proxy", site.answers);
  }
}));

test("a shared name gets a certificate at every site", async () => {
  await oslo.muster(...fromGuide("settings set urls"));
  for (const site of sites) {
    await until("the name", async () => (await statesAt(site)).length > sites.length);
    await site.printProxyFile();
    await site.reloadProxy();
  }
  for (const { name, ip } of sites) {
    await within(3 * MINUTE, `the certificate in ${name}`, () =>
      curl("--resolve", `${SHARED}:443:${ip}`, `https://${SHARED}/readyz`).catch(() => ""));
  }
});

test("peers that cannot reach their own address raise no self-alert", () =>
  expectNoSelfAlert(async () => {
    for (const site of sites) await site.blockOwnAddress();
    await assert.rejects(oslo.fetch(`${oslo.url}/readyz`));
  }));
