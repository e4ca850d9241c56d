// Paging with real servers and other people's libraries, and the console's On-call page.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Alertmanager } from "./support/alertmanager.mjs";
import { World, require } from "./support/browser.mjs";
import { startJoinedCluster } from "./support/joined_cluster.mjs";
import { Mailpit, Ntfy, listen } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const PEERS = [1, 2, 3];
const PUBLIC_URL = "https://page.localhost:8443";
const TWILIO_TOKEN = "made-up-token";
const SUMMARY = "Größe <b>zu</b> groß & kaputt\r\nBcc: eve@example.com";
const STEP_SECONDS = 15;

let world, demo, ntfy, mailpit, twilio;
const texts = [];

before(async () => {
  [ntfy, mailpit] = await Promise.all([Ntfy.start(), Mailpit.start()]);
  twilio = await listen((request, body) => void texts.push(new URLSearchParams(body)));
  const auth_token_file = join(ntfy.folder, "twilio-token");
  writeFileSync(auth_token_file, TWILIO_TOKEN, { mode: 0o600 });
  world = await World.start({
    paging: {
      public_url: PUBLIC_URL,
      ntfy: { url: ntfy.url },
      email: mailpit.settings,
      twilio: { url: twilio.url, account_sid: "AC1", from: "+15005550006", auth_token_file },
    },
  });
  ({ demo } = world);
});

after(() => Promise.all([world.stop(), ntfy.stop(), mailpit.stop(), twilio.close()]));

async function messagesSentBy(peer) {
  const headers = { Authorization: `Bearer ${demo.token(peer)}` };
  const metrics = await (await fetch(`${demo.url(peer)}/metrics`, { headers })).text();
  return Number(metrics.match(/^muster_page_messages_sent_total\S* (\d+)/m)[1]);
}

const pageOn = async (peer, path) => (await demo.api(peer, "GET", path)).pages[0];

test("a page outlives its peer, and an answer across a partition ends it", async (t) => {
  const step = (person) => ({ notify: [{ person }], wait: `${STEP_SECONDS}s` });
  await demo.admin(1, "POST", "/apply?wait=all", {
    people: {
      U0BOB: { contacts: [{ email: "bob@example.com" }] },
      U0LEE: { contacts: [{ ntfy: "lee" }] },
    },
    policies: { checkout: { steps: ["U0ANN", "U0BOB", "U0LEE"].map(step), repeat: 20 } },
  });
  const alertmanager = await Alertmanager.start(
    PEERS.map((peer) => `${demo.url(peer)}/api/v1/alerts/alertmanager`),
    await demo.grant("alertmanager", "alerts"),
  );
  t.after(() => alertmanager.stop());
  await demo.type("slack down");
  const labels = { alertname: "DiskFull", severity: "critical", service: "checkout" };
  await alertmanager.fire(labels, { summary: SUMMARY });

  const push = await until("the push", async () => (await ntfy.events("ann"))[0]);
  assert.equal(push.title, `SEV1 checkout: ${SUMMARY.replace("\r\n", " ")} (DiskFull on checkout)`);
  assert.equal(push.priority, 5);
  const sender = await until("the sender's count", async () => {
    const counts = await Promise.all(PEERS.map(messagesSentBy));
    return counts.findIndex((count) => count > 0) + 1;
  });
  const [near, far] = PEERS.filter((peer) => peer !== sender);
  await demo.type(`kill ${sender}`);

  const mail = await until("the mail", async () => (await mailpit.messages())[0]);
  assert.equal(mail.Subject, push.title);
  assert.match(mail.Text, /step 2 of checkout/);
  assert.deepEqual([mail.To.map(({ Address }) => Address), mail.Bcc], [["bob@example.com"], []]);
  const link = mail.Text.match(/Acknowledge: (\S+)/)[1].replace(PUBLIC_URL, demo.url(far));
  const path = `/incidents/${(await demo.api(near, "GET", "/incidents")).incidents[0].id}`;

  await demo.type(`cut ${near} ${far}`);
  assert.equal((await fetch(link)).status, 200);
  assert.equal((await pageOn(far, path)).state, "escalating");
  assert.equal((await fetch(link, { method: "POST" })).status, 200);
  await until("the other side to page on", async () => (await ntfy.events("lee"))[0]);
  assert.equal((await pageOn(near, path)).state, "escalating");

  await demo.type("heal", `start ${sender}`);
  for (const peer of PEERS) {
    await until("the answer", async () => (await pageOn(peer, path)).state === "acknowledged");
  }
  await until("the withdrawal", async () => (await ntfy.events("lee", "message_clear"))[0]);
  const received = () => Promise.all([ntfy.events("ann"), mailpit.messages(), ntfy.events("lee")]);
  const counts = async () => (await received()).map((messages) => messages.length);
  const atTheEnd = await counts();
  await sleep((STEP_SECONDS + 3) * 1000);
  assert.deepEqual(await counts(), atTheEnd);
  await demo.type("slack up");
});

test("a reply that Twilio's library has signed acknowledges a text", async () => {
  const { getExpectedTwilioSignature } = require("twilio");
  await demo.api(1, "PUT", "/people/U0DANA/contacts", { contacts: [{ sms: "+15005550001" }] });
  const path = await demo.declare({ title: "Queue is stuck" });
  await demo.admin(1, "POST", "/apply", {
    policies: { dana: { steps: [{ notify: [{ person: "U0DANA" }] }] } },
  });
  await demo.api(1, "POST", `${path}/commands`, { text: "page dana" });
  const text = await until("the text", () => texts[0]);
  const fields = { From: text.get("To"), Body: `${text.get("Body").match(/ACK \d+/)[0]} ✔ &`, a: "" };
  const reply = (signedUrl, token = TWILIO_TOKEN) =>
    fetch(`${demo.url(2)}/paging/twilio/sms?x=1`, {
      method: "POST",
      headers: { "X-Twilio-Signature": getExpectedTwilioSignature(token, signedUrl, fields) },
      body: new URLSearchParams(fields),
    });
  const url = `${PUBLIC_URL}/paging/twilio/sms?x=1`;
  assert.equal((await reply(url, "another")).status, 403);
  assert.equal((await reply(url.replace("x=1", "x=2"))).status, 403);
  assert.match(await (await reply(url)).text(), /<Message>Acknowledged/);
  assert.equal((await reply(url.replace(":8443", ""))).status, 200);
  assert.equal((await pageOn(2, path)).state, "acknowledged");
});

test("ical.js reads the same shifts from the feed as the API lists", async () => {
  const ICAL = require("ical.js");
  const { url } = await demo.api(1, "POST", "/people/U0ANN/calendar");
  const feed = await fetch(`${url.replace(PUBLIC_URL, demo.url(1))}&schedule=primary`);
  const calendar = new ICAL.Component(ICAL.parse(await feed.text()));
  const events = calendar.getAllSubcomponents("vevent").map((each) => new ICAL.Event(each));
  assert.equal(new Set(events.map(({ uid }) => uid)).size, events.length);
  const { shifts } = await demo.api(1, "GET", "/schedules/primary");
  assert.ok(shifts.length > 3);
  for (const { start, end } of shifts.slice(1, -1)) {
    const event = events.find((each) => each.startDate.toString() === start);
    assert.equal(event.endDate.toString(), end);
    assert.match(event.summary, /on call for primary$/);
  }
});

test("a peer that joins can page with the providers of the first", async (t) => {
  const peers = await startJoinedCluster({ email: mailpit.settings });
  t.after(() => Promise.all(peers.map((peer) => peer.stop())));
  const person = "/api/v1/people/U0ANN";
  await peers[2].call("PUT", `${person}/contacts`, { contacts: [{ email: "ann@example.com" }] });
  const { results } = await peers[2].call("POST", `${person}/test-page`);
  const accepted = { after: "0s", error: null, awaits_report: false };
  assert.deepEqual(results[0], { email: "ann@example.com", ...accepted });
  assert.equal((await mailpit.messages())[0].Subject, "Test page");
});

test("a responder on a phone sets a contact, takes a shift and acknowledges", async () => {
  const tab = await world.openAsUser("lee", 2, { viewport: { width: 390, height: 800 } });
  await tab.role("link", "On-call").click();
  await tab.sees("is on call until", "primary");
  await tab.role("link", "Policies").click();
  await tab.sees("then wait 15s", "Policies");
  await tab.role("link", "You").click();
  await tab.fill("Topic", "not a topic");
  await tab.press("Save");
  await tab.sees("Contact 1: expected a topic");
  await tab.fill("Topic", "lee-new");
  await tab.press("Send a test page");
  await tab.sees("ntfy lee-new", "Your contacts");
  assert.equal((await ntfy.events("lee-new"))[0].title, "Test page");

  await tab.go("/on-call?schedule=primary");
  await tab.role("list", "On call").getByRole("button").first().click();
  await tab.press("Take it");
  await tab.role("button", /^Delete the override/).waitFor();
  assert.equal((await demo.api(2, "GET", "/schedules/primary/on-call")).person, "U0LEE");
  assert.deepEqual(await tab.accessibilityFindings(), []);

  const path = await demo.declare({ title: "Cache is cold" }, 2);
  await demo.api(2, "POST", `${path}/commands`, { text: "page primary" });
  await until("the page", async () => (await ntfy.events("lee-new"))[1]);
  await tab.go(path);
  await tab.press("Acknowledge");
  await tab.sees("acknowledged the page");
  assert.deepEqual(world.problems, []);
});

test("two people share a shift, and a colleague takes one's part on a phone", async () => {
  const start = new Date(Date.now() - 3_600_000).toISOString().slice(0, 16);
  const layers = [{ start, period: "1 week", participants: [["U0LEE", "U0ANN"], "U0BOB"] }];
  await demo.admin(2, "POST", "/apply?wait=all", { schedules: { pair: { layers } } });
  const phone = { viewport: { width: 390, height: 800 } };
  const lee = await world.openAsUser("lee", 2, phone);
  await lee.go("/on-call/me");
  await lee.role("button", /^Hand over: On call for pair/).first().click();
  await lee.press("Ask for cover");
  await lee.press("Ask colleagues");
  await lee.sees("It stays yours until someone covers it");

  const bob = await world.openAsUser("bob", 2, phone);
  await bob.go("/on-call?schedule=pair");
  await bob.sees(/ and .* are on call until/, "pair");
  await bob.sees("asks for cover in pair", "Requests for cover");
  assert.deepEqual(await bob.accessibilityFindings(), []);
  if (process.env.SHOT) await bob.page.screenshot({ path: process.env.SHOT, fullPage: true });
  await bob.press(/^Cover for/);
  await bob.sees("in place of", "pair");
  const { people } = await demo.api(2, "GET", "/schedules/pair/on-call");
  assert.deepEqual(people.toSorted(), ["U0ANN", "U0BOB"]);
  assert.deepEqual(world.problems, []);
});

test("a responder on a phone holds pages for maintenance, and sees the heartbeats", async () => {
  await demo.admin(2, "POST", "/apply?wait=all", {
    policies: { staging: { steps: [{ notify: [{ person: "U0LEE" }, { pagerduty: "shop" }] }] } },
    alerts: { rules: [{ match: { env: "staging" }, page: "staging" }] },
    heartbeats: { backup: { every: "1d" }, cron: { every: "1s", grace: "0s" } },
  });
  await demo.api(2, "POST", "/alerts/heartbeats/backup");
  const tab = await world.openAsUser("lee", 2, { viewport: { width: 390, height: 800 } });
  await tab.go("/on-call/policies");
  await tab.sees("and the PagerDuty service shop", "Policies");
  await tab.go("/on-call");
  await tab.role("link", "Maintenance and heartbeats").click();
  await tab.press("Add a window");
  await tab.fill("Labels to match", " ");
  await tab.press("Hold pages");
  await tab.sees("Enter a label");
  await tab.fill("Labels to match", "env=staging");
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.press("Hold pages");
  await tab.sees("It covers alerts with env=staging until");

  const alert = { title: "Staging is down", labels: { env: "staging" } };
  const path = `/incidents/${(await demo.api(2, "POST", "/alerts/generic", alert)).incident}`;
  await tab.go(path);
  await tab.sees("Maintenance is holding the page.");
  assert.equal(await tab.role("button", "Acknowledge").count(), 0);
  assert.deepEqual(await tab.accessibilityFindings(), []);

  await tab.role("link", "window").click();
  await tab.sees(/^cron.*Missing.*never arrived.*backup.*OK.*Last arrived/s, "Heartbeats");
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.press("Show");
  assert.equal(await tab.page.locator(":focus").getAttribute("aria-label"), "Maintenance");
  await tab.press("End the window for alerts with env=staging");
  await tab.press("End it");
  await tab.seesNo("Maintenance is holding pages.");
  await tab.go(path);
  await tab.sees(/Notified so far: .*lee/i);
  assert.deepEqual(world.problems, []);
});
