// A team without Slack sets up on-call. After `muster setup`, it uses only the browser.
import assert from "node:assert/strict";
import { request } from "node:http";
import { after, before, test } from "node:test";
import { Alertmanager } from "./support/alertmanager.mjs";
import { World } from "./support/browser.mjs";
import { Caddy } from "./support/caddy.mjs";
import { muster } from "./support/demo.mjs";
import { setUpPeer } from "./support/joined_cluster.mjs";
import { Mailpit } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const PHONE = { viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true };

let world, mailpit, caddy, peer, manager, olga, ann, bob;

before(async () => {
  [world, mailpit] = await Promise.all([World.withoutDemo(), Mailpit.start()]);
  caddy = await Caddy.create();
  peer = await setUpPeer(mailpit, "--console-url", caddy.url);
  await caddy.forwardTo(peer);
});

after(() => Promise.all([world, mailpit, caddy, peer, manager].map((one) => one?.stop())));

// Waits for an e-mail, and returns its first link.
async function linkIn(to, subject) {
  const matches = ({ To, Subject }) => To[0].Address === to && Subject.includes(subject);
  const mail = await until(subject, async () => (await mailpit.messages()).find(matches));
  return mail.Text.match(/http\S+/)[0];
}

async function checkPage(tab) {
  assert.deepEqual(await tab.accessibilityFindings(), []);
  const width = await tab.page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(width, tab.page.viewportSize().width);
  assert.doesNotMatch(await tab.page.locator("body").innerText(), /\bP-[a-z]|Slack/);
  assert.deepEqual(world.problems, []);
}

async function isOnFirstScreen(tab, name) {
  const { y, height } = await tab.role("button", name).boundingBox();
  return y + height <= tab.page.viewportSize().height;
}

const open = (tab, name) => tab.role("link", name).first().click();

async function pick(tab, opener, name) {
  await tab.role("button", opener).last().click();
  await tab.role("dialog").getByRole("button", { name }).click();
}

async function save(tab, text) {
  await checkPage(tab);
  await tab.press("Save");
  await tab.sees(text);
}

async function acceptInvitation(address, options) {
  const tab = await world.visit(await linkIn(address, "invited"), options);
  await tab.press("Sign in");
  await tab.role("region", "Your contacts").getByRole("textbox", { name: "Address" }).waitFor();
  return tab;
}

test("Caddy publishes the console, and no other admin route", async () => {
  // Unlike fetch(), this sends the path as it is written.
  const statusOf = (method, path) =>
    new Promise((resolve) =>
      request(caddy.url, { method, path }, (reply) => resolve(reply.resume().statusCode)).end(),
    );
  assert.equal(await statusOf("GET", "/"), 302);
  assert.equal(await statusOf("POST", "/"), 404);
  assert.equal(await statusOf("GET", "/api/v1/incidents"), 401);
  assert.equal(await statusOf("GET", "/readyz"), 200);
  for (const path of ["/status", "/metrics", "/ui/../status", "/ui/%2e%2e/status"]) {
    assert.equal(await statusOf("GET", path), 404, path);
  }
});

test("the link from setup works once, and its holder becomes a person", async () => {
  olga = await world.visit(peer.signInUrl);
  await olga.sees("Team name", "Set up a team");
  await (await world.visit(peer.signInUrl)).sees("has expired or has been used");
  for (const name of ["Schedules", "Services", "Policies", "People"]) {
    await open(olga, name);
    await olga.sees(/^There is no \w+ yet$/);
    await checkPage(olga);
    await open(olga, "Set up a team");
  }
  await olga.go("/on-call/people/+me");
  await olga.fill("Full name", "Olga Berg");
  await olga.fill("E-mail address", "olga@example.com");
  await save(olga, "Set up a team");
  await olga.role("banner").getByText("Olga Berg").waitFor();
});

test("two people are invited, and sign in", async () => {
  for (const name of ["Ann Lee", "Bob Ito"]) {
    const handle = name.split(" ")[0].toLowerCase();
    await open(olga, "People");
    await open(olga, "Add a person");
    await olga.fill("Full name", name);
    await olga.fill("E-mail address", `${handle}@example.com`);
    await save(olga, `The invitation for ${name} is sent.`);
  }
  ann = await acceptInvitation("ann@example.com", PHONE);
  bob = await acceptInvitation("bob@example.com");
  await checkPage(ann);

  await open(olga, "People");
  await open(olga, "Add an empty team");
  await olga.fill("Name", "Payments");
  await pick(olga, "Add a member", "Ann Lee");
  await pick(olga, "Add a manager", "Bob Ito");
  await save(olga, "2 members");
});

test("the team's manager makes a rotation, a policy and a service", async () => {
  await open(bob, "Schedules");
  await open(bob, "Add a schedule");
  await bob.fill("Name", "Payments primary");
  await pick(bob, "Add a person", "Ann Lee");
  await pick(bob, "Add a person", "Bob Ito");
  await bob.sees("Ann Lee will be on call until", "Preview");
  await bob.role("list", "On call").getByText("Bob Ito").first().waitFor();
  await save(bob, "Ann Lee is on call until");

  await open(bob, "Edit Payments primary");
  await bob.press("Move Bob Ito forward");
  await bob.sees("Ann Lee stays on call");
  await open(bob, "Cancel");

  await open(bob, "Policies");
  await open(bob, "Add a policy");
  await bob.fill("Name", "payments");
  await pick(bob, "Add", "On call for Payments primary");
  await bob.press("Add a step");
  await pick(bob, "Add", "Olga Berg");
  await bob.sees("After 5m", "Preview");
  await bob.sees("Olga Berg", "Preview");
  await bob.page.getByText("More settings").click();
  const lasts = bob.role("textbox", "An acknowledgement lasts");
  assert.match(await lasts.getAttribute("placeholder"), /24h/);
  await save(bob, "The policy payments is saved.");
  await bob.sees("Page whoever is on call for Payments primary, then wait 5m", "Policies");

  await open(bob, "Services");
  await open(bob, "Add a service");
  await bob.fill("Name", "checkout");
  await bob.role("combobox", "Pages").selectOption("payments");
  await save(bob, "It pages the policy payments. Its team is Payments.");
});

test("a test alert is acknowledged, and doctor only asks for a heartbeat", async () => {
  await bob.press("Send a test alert");
  const phone = await world.visit(await linkIn("ann@example.com", "Test alert"), PHONE);
  await phone.press("Acknowledge");
  await bob.sees("Acknowledged by Ann Lee", "Test alert");
  await olga.go("/on-call/start");
  await open(olga, "Choose a fallback");
  await olga.role("combobox", "Fallback").selectOption("Everyone in Payments");
  await save(olga, "Safeguards saved.");
  const { value } = await peer.call("GET", "/api/v1/configuration?section=policies");
  assert.deepEqual(value["payments-everyone"].steps, [{ notify: [{ team: "payments" }] }]);
  assert.equal((await peer.call("GET", "/api/v1/directory")).fallback, "payments-everyone");
  const { findings } = JSON.parse(await muster("doctor", "--json", "--config", peer.config));
  assert.deepEqual(
    findings.map(({ name, wrong }) => [name, wrong]),
    [["no-heartbeat", false]],
  );
});

test("Alertmanager pages with the snippet shown, and a phone answers", async () => {
  await bob.press("Create its token");
  await bob.sees("Copy it now.");
  await checkPage(bob);
  manager = await Alertmanager.startWith(await bob.role("group", "Snippet").innerText());
  await manager.fire(
    { alertname: "HighErrorRate", severity: "critical", instance: "web-3" },
    { summary: "5% of payments fail", runbook_url: "https://wiki.example.com/errors" },
  );
  await bob.sees("The latest delivery was accepted");

  const phone = await world.visit(await linkIn("ann@example.com", "HighErrorRate"), PHONE);
  for (const text of ["5% of payments fail", "web-3", "Open the runbook", /Olga Berg, in \d/]) {
    await phone.sees(text);
  }
  for (const name of ["Acknowledge", "Snooze 30 min", "Escalate"]) {
    assert.ok(await isOnFirstScreen(phone, name), name);
  }
  await checkPage(phone);

  await ann.go("/incidents");
  await ann.rowLink(/HighErrorRate/).click();
  await ann.sees(/Olga Berg, in \d/, "Alert");
  assert.ok(await isOnFirstScreen(ann, "Acknowledge"));
  assert.deepEqual(await ann.page.locator("main .button.primary").allInnerTexts(), ["Acknowledge"]);
  await checkPage(ann);

  await phone.press("Acknowledge");
  await phone.sees("Acknowledged.");
  await ann.sees("Ann Lee acknowledged the page");
});

test("an unreadable body pages, and the suggested mapping then reads it", async () => {
  await bob.sees("HighErrorRate", "Firing");
  await bob.sees("Ann Lee", "Who is on call");
  await bob.page.reload();
  await bob.sees("HighErrorRate", "Firing");
  assert.ok(await bob.role("combobox", "Monitor").isHidden(), "it has had an alert");
  await bob.role("heading", "Connect a monitor").click();
  await bob.role("combobox", "Monitor").selectOption({ label: "Pingdom" });
  await bob.press("Create its token");
  await bob.sees("Copy it now.");
  const [url] = (await bob.role("group", "Snippet").innerText()).match(/http\S+/);
  const send = (state) =>
    fetch(url, {
      method: "POST",
      body: JSON.stringify({ probe: { id: 7, name: "<b>Cart</b>", password: "hunter2" }, state }),
    });
  assert.equal((await send("DOWN")).status, 400);
  await linkIn("ann@example.com", "unreadable alert");

  await olga.go(new URL(bob.page.url()).hash.slice(1));
  assert.doesNotMatch(await olga.role("textbox", "Body, without secrets").inputValue(), /hunter2/);
  await olga.press("Try the mapping");
  await olga.sees("Status: firing. Key: 7.");
  await checkPage(olga);
  await olga.press("Save the mapping");
  await olga.sees("under Settings > Alerts > Monitors");
  assert.equal((await (await send("DOWN")).json()).key, "7");
  assert.equal((await send("UP")).status, 200);
});

test("a new heartbeat needs a service, and its command works", async () => {
  await olga.go("/on-call/services");
  await olga.press("Add a heartbeat");
  await olga.fill("Name", "backup");
  await olga.fill("Expected every", "1d");
  await olga.press("Save");
  await olga.sees("Choose the service to page");
  await olga.role("combobox", "Service").selectOption({ index: 1 });
  await olga.press("Save");
  await olga.press("Create its token");
  await olga.sees("Copy it now.");
  await checkPage(olga);
  const command = await olga.role("group", "Command").innerText();
  const [, authorization, url] = command.match(/(Bearer [^"]+)".*\s(http\S+)/s);
  assert.equal((await fetch(url, { headers: { authorization } })).status, 200);
  await bob.page.reload();
  await bob.sees(/backup.*OK.*Last arrived/, "Heartbeats");
});

test("a heartbeat is changed and deleted on its service's page", async () => {
  const stored = async () =>
    (await peer.call("GET", "/api/v1/configuration?section=heartbeats")).value;
  const backup = { every: "1d", service: "checkout", description: "See the wiki" };
  await peer.call("POST", "/apply", { heartbeats: { backup } });
  await olga.go("/on-call/services/checkout");
  await olga.press("Edit the heartbeat backup");
  await olga.fill("Expected every", "12h");
  await save(olga, "Every 12h.");
  assert.deepEqual(await stored(), { backup: { ...backup, every: "12h" } });
  await olga.press("Edit the heartbeat backup");
  await olga.press("Delete");
  await olga
    .role("dialog", "Delete the heartbeat backup?")
    .getByText("Delete", { exact: true })
    .click();
  await olga.sees("None.", "Heartbeats");
  assert.deepEqual(await stored(), {});
});

test("the addresses of former tabs lead to the tabs that show the same", async () => {
  for (const [former, present, text] of [
    ["/on-call/timeline", "/on-call", "Ann Lee is on call until"],
    ["/on-call/teams", "/on-call/people", "2 members"],
    ["/on-call/schedules", "/on-call", "Ann Lee is on call until"],
    ["/on-call/teams/payments", "/on-call/teams/payments", "Edit Payments"],
    ["/on-call/people/ann", "/on-call/people/ann", "Their contacts"],
    ["/on-call/schedules/payments-primary", "/on-call/schedules/payments-primary", "Preview"],
  ]) {
    await olga.go(former);
    await olga.sees(text);
    assert.equal(new URL(olga.page.url()).hash, `#${present}`);
    const tabs = olga.role("navigation", "On-call").getByRole("link");
    assert.equal(await tabs.count(), 5);
    assert.equal(await tabs.and(olga.page.locator("[aria-current]")).count(), 1);
  }
});
