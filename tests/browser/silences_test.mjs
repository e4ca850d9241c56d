// The Alerts page explains a silence, and offers to extend or end it.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { until } from "./support/waiting.mjs";

const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };

let world, demo, ann;

before(async () => {
  world = await World.start();
  ({ demo } = world);
  ann = await world.openAsUser("ann", 1, PHONE);
});

after(() => world.stop());

const row = () => ann.role("listitem", "DiskFull on checkout");
const button = (name) => row().getByRole("button", { name, exact: true });
const end = async () =>
  (await demo.api(1, "GET", "/alerts?service=checkout")).alerts[0].silence.until;

async function checkPage() {
  assert.deepEqual(await ann.accessibilityFindings(), []);
  const width = await ann.page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(width, PHONE.viewport.width);
  assert.deepEqual(world.problems, []);
}

test("a responder renews their acknowledgement", async () => {
  await demo.admin(1, "POST", "/apply?wait=all", { safeguards: { ack_timeout: "40s" } });
  await demo.fire({ alertname: "DiskFull", severity: "error", service: "checkout" }, {});
  await ann.go("/alerts?service=checkout");
  await button("Acknowledge").click();
  await row().getByText("Acknowledged by you. That holds until").waitFor();
  const first = await end();
  await checkPage();
  // A press within a quarter of the timeout counts as a double tap.
  await until("a later end", async () => {
    await button("More").click();
    await ann.press("Renew your acknowledgement");
    return (await end()) > first;
  });
});

test("after an acknowledgement, a repeated alert waits for its next report", async () => {
  await demo.admin(1, "POST", "/apply?wait=all", { safeguards: { ack_timeout: "1s" } });
  await row().getByText("Pages when its monitor reports it again.").waitFor();
  await button("Acknowledge").waitFor();
  await checkPage();
});

test("a stale event can be acknowledged or closed", async () => {
  const event = { title: "Backup failed", severity: "error", labels: { service: "checkout" } };
  await demo.api(1, "POST", "/alerts/generic", event);
  const listed = ann.page.getByRole("listitem", { name: event.title });
  const named = (name) => listed.getByRole("button", { name, exact: true });
  await named("Acknowledge").click();
  await listed.getByText("Stale: last reported at").waitFor();
  await named("Acknowledge").waitFor();
  await checkPage();
  await named("More").click();
  await ann.press("Close alert…");
  await ann.press("Close alert");
  await listed.waitFor({ state: "hidden" });
});
