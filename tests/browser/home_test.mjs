// A day on call without Slack: the home screen on a phone, and the command line.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { muster } from "./support/demo.mjs";
import { startSinglePeer } from "./support/joined_cluster.mjs";
import { listen } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
const pages = [];
let world, receiver, peer, ann;

const command = (...words) => muster(...words, "--config", peer.config);
const fire = (title) => peer.call("POST", "/api/v1/alerts/generic", { title, severity: "error" });
const hasTitle = (pattern) => until(`${pattern}`, async () => pattern.test(await ann.page.title()));

async function checkPage() {
  assert.deepEqual(await ann.accessibilityFindings(), []);
  const width = await ann.page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(width, PHONE.viewport.width);
}

before(async () => {
  receiver = await listen((_, body) => void pages.push(JSON.parse(body).data));
  const paging = { webhook: { url: receiver.url } };
  [world, peer] = await Promise.all([World.withoutDemo(), startSinglePeer(paging)]);
  const start = new Date(Date.now() - 86_400_000).toISOString().slice(0, 16);
  const layers = [{ start, period: "3 days", participants: ["ann", "bob"] }];
  await peer.call("POST", "/apply", {
    people: { ann: { name: "Ann Lee", contacts: [{ webhook: true }] }, bob: { name: "Bob Roy" } },
    schedules: { days: { name: "Day shift", layers } },
    services: { shop: { policy: "days" } },
    alerts: { rules: [{ service: "shop" }] },
  });
  ann = await world.visit(
    (await peer.call("POST", "/api/v1/sign-ins", { user: "ann" })).url,
    PHONE,
  );
  await ann.press("Sign in");
});

after(async () => {
  await Promise.all([world?.stop(), peer?.stop(), receiver?.close()]);
  assert.deepEqual(world.problems, []);
});

test("the home screen has her duties, and leads to the schedules", async () => {
  await ann.sees("Until", "Your duties");
  await ann.sees("Ann Lee", "On call now");
  await ann.role("link", "All schedules").click();
  await ann.sees("Bob", "Day shift");
  await checkPage();
});

test("a page without an incident shows on every screen, and is answered at home", async () => {
  assert.equal(await ann.role("navigation", "Sections").locator("> :visible").count(), 5);
  await ann.press("Menu");
  await ann.press("Tasks");
  await fire("Disk <b>full</b>");
  await ann.role("status").getByRole("link", { name: "Disk <b>full</b>" }).waitFor();
  await hasTitle(/You are being paged: (SEV\d )?shop: Disk/);
  await ann.role("link", "Home").click();
  await ann.sees("Paging you.", "Your pages");
  await checkPage();
  await ann.press("Acknowledge");
  await ann.sees("Acknowledged by you.", "Firing for your teams");
  await hasTitle(/^Home/);
});

test("a colleague's page is answered there too", async () => {
  const { incident } = await peer.call("POST", "/api/v1/incidents", { title: "Login fails" });
  for (const text of ["add Roll back @P-ann", "page days"]) {
    await peer.call("POST", `/api/v1/incidents/${incident.id}/commands`, { text });
  }
  await ann.sees("Login fails", "Your pages");
  await ann.press("Acknowledge");
  await ann.seesNo("Your pages");
  await ann.sees("Login fails", "Open incidents");
  await ann.sees("Roll back", "Your tasks");
});

test("a second visit loads no script or style, and another version is not kept", async () => {
  await ann.page.reload();
  await ann.sees("Login fails");
  const sizes = await ann.page.evaluate(() =>
    performance
      .getEntriesByType("resource")
      .filter(({ name }) => /\.(js|css)\b/.test(name))
      .map(({ transferSize }) => transferSize),
  );
  assert.deepEqual([...new Set(sizes)], [0]);
  for (const path of ["", "main.js", "main.js?v=0"]) {
    assert.equal((await fetch(`${peer.url}/ui/${path}`)).headers.get("cache-control"), "no-store");
  }
});

test("the command line shows shifts, and answers an alert by the start of its id", async () => {
  assert.match(await command("oncall"), /Day shift +Ann Lee +.* \d\d:\d\d.* Bob Roy/);
  assert.deepEqual(JSON.parse(await command("oncall", "Days", "--json")).shifts[1].people, [
    "P-bob",
  ]);
  await fire("Queue is stuck");
  const [, id] = await until("its page", async () =>
    (await command("alerts", "list")).match(/(\w+) .* Queue is stuck +escalating, paged Ann Lee/),
  );
  await command("alerts", "snooze", id, "1h", "--for", "ann");
  assert.match(await command("alerts", "show", id), /status +snoozed .* until/);
  assert.equal(JSON.parse(await command("alerts", "ack", id, "--json")).changed, true);
  await command("alerts", "close", id.toUpperCase());
  const { alerts } = JSON.parse(await command("alerts", "list", "--state", "closed", "--json"));
  assert.deepEqual(
    alerts.map(({ title }) => title),
    ["Queue is stuck"],
  );
  await assert.rejects(command("alerts", "ack", "queue"), /there is no alert "queue"/);
});

test("an operator runs the self-test from a phone, and answers its page", async () => {
  await peer.call("POST", "/apply", {
    people: { ann: { name: "Ann Lee", operator: true, contacts: [{ webhook: true }] } },
  });
  const { url } = await peer.call("POST", "/api/v1/sign-ins", { user: "ann" });
  ann = await world.visit(url, PHONE);
  await ann.press("Sign in");
  await ann.sees("Ann Lee");
  await ann.go("/cluster");
  await ann.press("Run the self-test");
  await ann.sees("It pages nobody else");
  await checkPage();
  await ann.press("Start");
  await ann.sees("Acknowledge the test page");
  const page = await until("the page", () => pages.find(({ title }) => title === "Test page"));
  await fetch(page.acknowledge_url, { method: "POST" });
  await ann.sees("5 passed, 1 skipped, 0 failed");
  await ann.page.getByText("All steps").click();
  await ann.sees("page by webhook");
  await checkPage();
});
