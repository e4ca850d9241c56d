// `muster rehearse` and the console's rehearsal, on real peers at three sites.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { muster } from "./support/demo.mjs";
import { listen } from "./support/providers.mjs";
import * as company from "./support/rehearsed_company.mjs";
import { WIDTHS, checkScreen } from "./support/screens.mjs";
import { until } from "./support/waiting.mjs";

const { daysFromNow, rehearse, runProgram, soundCompany } = company;
const sent = [];
let peers, peer, provider, world, report;

const onPeer = (...words) => rehearse("--config", peer.config, ...words);
const texts = ({ findings }) => findings.map(({ text }) => text);

function written(name, text) {
  writeFileSync(join(peer.folder, name), text);
  return join(peer.folder, name);
}

function keepOnly(...kept) {
  const others = Object.keys(soundCompany(5).services).filter((name) => !kept.includes(name));
  const services = Object.fromEntries(others.map((name) => [name, null]));
  return peer.call("POST", "/apply", { services });
}

before(async () => {
  provider = await listen((_, body) => void sent.push(body));
  peers = await company.startThreeSites();
  [peer] = peers;
  await company.setProviders(peer, provider.url);
  world = await World.withoutDemo();
});
after(() => Promise.all([world.stop(), provider.close(), ...peers.map((one) => one.stop())]));

test("a cluster without a service has nothing to rehearse, which is no pass", async () => {
  const { code, stderr } = await onPeer();
  assert.equal(code, 2);
  assert.match(stderr, /nothing to rehearse/);
});

test("a file is tried on top, and is not stored", async () => {
  await peer.call("POST", "/apply", soundCompany(1));
  const file = written(
    "change.yaml",
    "services: {db: {name: Database, policy: solo}}\nsafeguards: {fallback: never}\n" +
      "policies: {solo: {steps: [{notify: [{person: bob}]}]}}\n" +
      'people: {bob: {name: Bob, contacts: [{sms: "+15005550001"}]}}\n',
  );
  const { code, stdout } = await onPeer(file);
  const [first] = stdout.split("\n");
  assert.equal(first, "1. Nobody is woken for Database if Twilio fails. Give Bob a second provider.");
  assert.match(stdout, /Only Bob is woken for Database, even without an answer/);
  assert.equal(code, 1);
  assert.equal((await peer.call("GET", "/api/v1/directory")).services.length, 3);
  const refused = await onPeer(written("wrong.yaml", "services: {db: {polcy: solo}}\n"));
  assert.equal(refused.code, 2);
  assert.match(refused.stderr, /services\.db\.polcy/);
});

// Tries a service db with this policy alone. Ann and Bob have two providers each.
async function tried(policy, more = {}, ...words) {
  const contacts = (key) => [{ pushover: key }, { sms: "+15005550001" }];
  const file = {
    people: { ann: { contacts: contacts("ann") }, bob: { contacts: contacts("bob") }, eve: {} },
    schedules: {},
    policies: { db: policy },
    services: { db: { policy: "db" } },
    safeguards: { fallback: "never" },
    ...more,
  };
  return onPeer(written("tried.json", JSON.stringify(file)), "--prune", ...words);
}
const stepFor = (person, wait = "1m") => ({ notify: [{ person }], wait });

test("a delay that ends after a handoff is no weakness of the earlier person", async () => {
  const layers = [{ start: "2026-01-05", period: "1 week", participants: ["bob"] }];
  const start = daysFromNow(2);
  const overrides = [{ user: "ann", start, end: start.replace("T00:00", "T00:03") }];
  const steps = [{ notify: [{ schedule: "db" }], wait: "1m" }, stepFor("ann"), stepFor("bob")];
  const schedules = { db: { layers, overrides } };
  const { code, stdout } = await tried({ delay: "3m", steps }, { schedules }, "--json");
  const firsts = JSON.parse(stdout).cases.map(({ rings }) => rings[0].person);
  assert.deepEqual([...new Set(firsts)], ["bob", "ann"]);
  assert.equal(code, 0, stdout);
});

test("the advice fits the cause, and printing a scenario succeeds", async () => {
  const policy = { steps: [stepFor("eve"), stepFor("bob")] };
  const result = await tried(policy);
  assert.match(result.stdout, /Give eve a contact that Muster can send to\./, result.stderr);
  const { code, stdout } = await tried(policy, {}, "--scenario", "1");
  assert.match(stdout, /^# Eve is not woken for db[^]*\nphones\n$/);
  assert.equal(code, 0);
  const slow = await tried({ steps: [stepFor("ann", "3h"), stepFor("bob")] });
  assert.match(slow.stdout, /Only ann is woken for db within two hours.* Shorten the waits/);
});

test("a sound company has no finding", async () => {
  await peer.call("POST", "/apply", soundCompany(5));
  const { code, stdout } = await onPeer();
  assert.match(stdout, /^Someone is woken for every service.*\n\nTried \d+ cases until/);
  assert.match(stdout, /cannot prove that a phone rings/);
  assert.equal(code, 0);
});

// Each plants one weakness, and has the findings that must name it.
const NIGHT = { from: "06:00", to: "22:00" };
const WEAKNESSES = {
  "one provider": [
    (file) => (file.people.t0p1.contacts = [{ sms: "+15005550001" }, { voice: "+15005550001" }]),
    /^From .*, T0P1 is not woken for t0-api.* if Twilio fails\..* Give T0P1 a second provider\.$/,
  ],
  "a provider at only one site": [
    (file) => (file.people.t1p2.contacts = [{ webhook: true }]),
    /T1P2 is not woken for t1-.* if the site lima fails\..* Set up the webhook on all peers\.$/,
    /T1P2 is not woken for t1-.* if the webhook fails/,
  ],
  "a gap at night": [
    (file) => (file.schedules.t2.layers[0].restrictions = [NIGHT]),
    /^From .* 06:00 UTC, and 2\d more times, nobody is on call for t2-api.* OLGA is woken instead/,
  ],
  "a backup who is away": [
    (file) => {
      file.policies["t3-db"].steps[1].notify = [{ person: "t3p4" }];
      file.schedules.t3.layers[0].participants.pop();
    },
    /^From \w+ \d+ \w+( \d{4})? to .*, a backup for t3-db is missing, because T3P4 is away/,
  ],
  "nothing that rings a muted phone": [
    (file) => file.people.t4p0.contacts.pop(),
    /t4-api.* cannot ring a muted phone if Pushover fails: it reaches T4P0 only by ntfy/,
  ],
  "a long delay": [
    (file) => {
      file.policies.slow = { ...file.policies["t3-api"], delay: "20m" };
      file.services["t3-api"].routes = [{ match: { env: "secret-*" }, policy: "slow" }];
    },
    /^The first ring for t3-api \(route to slow\) comes after 20 min\./,
  ],
  "someone without a contact": [
    (file) => (file.people.t0p3.contacts = []),
    /T0P3 is not woken for t0-api.*\. Give T0P3 a contact/,
  ],
  "a provider that is not set up": [
    (file) => (file.people.t4p2.contacts = [{ telegram: 4242424242 }]),
    /T4P2 is not woken for t4-.*\. Set up Telegram\.$/,
  ],
  "a stand-in with one provider": [
    (file) => (file.people.guest = { name: "Guest <b>", contacts: [{ ntfy: "secret-guest" }] }),
    /Guest <b> is not woken for t1-.* if Pushover fails/,
  ],
  "someone who leaves": [
    (file) => {
      file.people.leaver = { ...file.people.t4p4, name: "Leaver", deactivated: daysFromNow(20) };
      file.policies["t4-web"].steps[0].notify = [{ person: "leaver" }];
    },
    /nobody is on call for t4-web\./,
  ],
};

test("it finds ten planted weaknesses, and nothing else", async () => {
  const file = soundCompany(5);
  for (const [plant] of Object.values(WEAKNESSES)) plant(file);
  peers[1].edit((config) => (config.paging = { webhook: { url: provider.url } }));
  await peer.call("POST", "/apply", file);
  // No file has these three.
  const days = { start: daysFromNow(10), end: daysFromNow(12) };
  await peer.call("POST", "/api/v1/people/t3p4/away", days);
  await peer.call("POST", "/api/v1/schedules/t1/overrides", { person: "guest", ...days });
  await peer.call("PUT", "/api/v1/people/guest/contacts", { contacts: [{ pushover: "secretkey" }] });
  await until("the webhook of lima", async () =>
    (await peer.call("POST", "/rehearsal-copy")).peers[1].providers.includes("webhook"),
  );
  const { code, stdout } = await onPeer("--json", "--html", join(peer.folder, "grid.html"));
  report = JSON.parse(stdout);
  const expected = Object.values(WEAKNESSES).flatMap(([, ...patterns]) => patterns);
  const all = texts(report);
  const missed = expected.filter((pattern) => !all.some((text) => pattern.test(text)));
  assert.deepEqual(missed, [], all.join("\n"));
  const planted = /T0P[13] is not|T1P2 is not|T4P2 is not|Guest <b> is not|T4P0 only|T3P4 is away/;
  const others = all.filter((text) => !planted.test(text) && !expected.some((one) => one.test(text)));
  assert.deepEqual(others, []);
  assert.equal(code, 1);
});

test("nothing was sent, and the copy has no secret, address or label", async () => {
  assert.ok(!sent.some((body) => body.includes("RehearsedAlert")));
  const copy = JSON.stringify(await peer.call("POST", "/rehearsal-copy"));
  assert.match(copy, /T0P1/);
  assert.doesNotMatch(copy, /secret|\+1500|4242424242|127\.0\.0\.1/);
});

test("each finding's scenario runs, and shows what the finding says", async () => {
  for (const { kind, text, scenario } of report.findings) {
    const file = written("finding.txt", scenario);
    const { code, stdout } = await runProgram(`${process.env.MUSTER}-sim`, "--scenario", file);
    assert.equal(code, 0, stdout);
    if (kind !== "missed") continue;
    const [, absent, instead] = text.toLowerCase().match(/(\w+)(?: <b>)? is not.*\. (\w+) is woken/);
    assert.doesNotMatch(stdout, new RegExp(`${absent} was woken`));
    assert.equal(stdout.match(/(\w+) was woken.*RehearsedAlert/)[1], instead);
  }
});

test("the page of --html has the grid, and names stay text", async () => {
  const tab = await world.visit("about:blank");
  await tab.page.setContent(readFileSync(join(peer.folder, "grid.html"), "utf8"));
  await tab.role("columnheader", "Without the site lima").waitFor();
  assert.match(await tab.page.locator("tr", { hasText: "t3-api (route to slow)" }).innerText(), /20 min\s+late/);
  assert.match(await tab.page.locator("ol").innerText(), /Guest <b> is not woken/);
});

test("pairs of failures find what one does not", async () => {
  const file = written("one-team.json", JSON.stringify(soundCompany(1)));
  const { code, stdout } = await onPeer(file, "--prune", "--failures", "2");
  assert.match(stdout, /cannot ring a muted phone if Pushover and Twilio fail/);
  assert.doesNotMatch(stdout, /t[1-4]-/);
  assert.equal(code, 0, stdout);
});

test("only an operator can start one, and only one at a time", async () => {
  const start = (token, signal) =>
    fetch(`${peer.url}/api/v1/rehearsal`, {
      method: "POST",
      headers: { Authorization: `Bearer ${token}` },
      signal,
    });
  const { token } = await peer.call("POST", "/api/v1/tokens", { name: "ci", role: "responder" });
  assert.equal((await start(token)).status, 403);
  const leaving = new AbortController();
  const running = await start(peer.token, leaving.signal);
  const reader = running.body.pipeThrough(new TextDecoderStream()).getReader();
  while (!(await reader.read()).value.includes("event: progress")) continue;
  const children = () => readFileSync(`/proc/${peer.pid}/task/${peer.pid}/children`, "utf8").trim();
  assert.equal(readFileSync(`/proc/${children()}/stat`, "utf8").split(" ")[18], "19");
  assert.match(readFileSync(`/proc/${children()}/limits`, "utf8"), /Max data size +524288000/);
  assert.equal((await start(peer.token)).status, 409);
  leaving.abort();
  await until("the end of the abandoned rehearsal", () => children() === "");
});

test("a backup gives the same result without a peer", async () => {
  await keepOnly("t0-api", "t1-api");
  const backup = join(peer.folder, "peer", "company.backup");
  await muster("backup", "--config", peer.config, "--to", backup);
  const { stdout } = await rehearse("--backup", backup, "--json");
  const expected = texts(report).filter((text) => /t[01]-api/.test(text));
  const found = JSON.parse(stdout);
  assert.deepEqual(found.grid.columns, report.grid.columns);
  assert.deepEqual(texts(found), expected.map((text) => text.replace(/, t\d-db and t\d-web/, "")));
});

test("the console shows the findings and the grid", async () => {
  await keepOnly("t0-api");
  const { link } = await peer.call("POST", "/operator-link");
  const tab = await world.visit(`${peer.url}/ui/#/link/${link}?next=%2Fon-call%2Frehearsal`);
  await tab.press("Rehearse");
  await tab.sees("Someone would not be woken.");
  await tab.sees("Give T0P1 a second provider.", "Findings");
  await tab.sees("someone else", "Longest time to the first ring");
  for (const { viewport } of Object.values(WIDTHS)) {
    await tab.page.setViewportSize(viewport);
    await checkScreen(tab);
  }
});

test("a peer that is down is rehearsed as running, with a note", async () => {
  const last = peers.at(-1);
  await last.kill();
  const note = `The peer ${last.name} is unreachable now, but is rehearsed as running.`;
  await until("the note", async () => (await peer.call("POST", "/rehearsal-copy")).notes.includes(note));
  const { notes, grid } = JSON.parse((await onPeer("--json")).stdout);
  assert.ok(notes.includes(note), notes.join("\n"));
  assert.deepEqual(grid.columns, report.grid.columns);
});
