// A group of alerts is one row, and one press or key answers its page.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { World } from "./support/browser.mjs";
import { Rack, SUMMARY } from "./support/rack.mjs";
import { WIDTHS, checkScreen } from "./support/screens.mjs";
import { until } from "./support/waiting.mjs";

const MARKUP = "<img src=x onerror=alert(1)> *disks*";
let world, rack, maria;

const row = (title) => maria.role("listitem", title);
const own = (title) => row(title).locator("> .incident-row");
const press = (title, name) => own(title).getByRole("button", { name, exact: true }).click();
const shows = (title, text) => own(title).getByText(text).waitFor();
const choose = (name) => maria.role("dialog").getByRole("button", { name }).click();
const titles = () => maria.page.locator("[data-row]").allTextContents();
const type = (key) => maria.page.keyboard.press(key);

async function allAre(kind, count, attention) {
  const expected = Array(count).fill(attention).join();
  await until(
    `${kind} to be ${attention}`,
    async () => `${await rack.attentions(kind)}` === expected,
  );
}

before(async () => (world = await World.withoutDemo()));
after(() => world.stop());

async function oneRow() {
  await rack.send("NodeDown", 20);
  await shows(SUMMARY, "Paging you and Priya Nair.");
  assert.deepEqual(await titles(), [SUMMARY]);
  assert.match(await own(SUMMARY).innerText(), /20 alerts\s+NodeDown\s+Checkout API\s+SEV2/);
  assert.equal(await row(SUMMARY).getByRole("button").count(), 3);
  assert.equal(await maria.page.locator("main .primary").count(), 1);
  await checkScreen(maria);
}

async function partialAnswer() {
  await press(SUMMARY, "20 alerts");
  assert.deepEqual((await titles()).slice(1, 3), ["NodeDown on node-1", "NodeDown on node-2"]);
  await press("NodeDown on node-2", "More");
  await choose("Acknowledge only this");
  await maria.sees("Paging goes on for 19 other alerts");
  await shows(SUMMARY, "19 of 20 alerts still ring.");
  await shows("NodeDown on node-2", "Acknowledged by you.");
  await checkScreen(maria);
  await press(SUMMARY, "20 alerts");
  await press(SUMMARY, "Acknowledge");
  await maria.sees("Nobody else will be paged");
  await allAre("NodeDown", 20, "acknowledged");
  await maria.sees("Acknowledged by you.", "Firing for your teams");
}

async function alertsOwnPage() {
  await maria.go("/alerts");
  await press(SUMMARY, "More");
  await choose("Take back");
  await shows(SUMMARY, "Paging you and Priya Nair.");
  await checkScreen(maria);
  await maria.rowLink(SUMMARY).click();
  await maria.sees("These buttons answer all 20 alerts");
  assert.equal(await maria.page.locator("a[href*='runbooks.example.com']").count(), 1);
  await checkScreen(maria);
  await maria.role("heading", `${SUMMARY} (20 alerts)`).waitFor();
  await maria.press("Acknowledge");
  await allAre("NodeDown", 20, "acknowledged");
}

async function lateAlert() {
  await maria.go("/alerts");
  await rack.send("NodeDown", 21);
  await shows(SUMMARY, "1 of 21 alerts still rings.");
  assert.deepEqual(await titles(), [SUMMARY]);
  await press(SUMMARY, "More");
  await choose("Declare incident");
  await maria.sees("21 alerts are firing.");
  assert.equal((await rack.api("GET", "/incidents")).incidents.length, 1);
}

async function pastGroup() {
  await rack.send("NodeDown", 21, { status: "resolved" });
  await rack.send("LinkDown", 5, { summary: "A switch is down" });
  await until(
    "the page",
    async () => (await rack.api("GET", "/firings?q=LinkDown")).firings[4]?.page,
  );
  await rack.send("LinkDown", 5, { status: "resolved", summary: "A switch is down" });
  await maria.go("/alerts/past?q=LinkDown");
  await shows("A switch is down", /Lasted .* Paged you and Priya Nair/);
  assert.match(
    await own("A switch is down").innerText(),
    /5 alerts\s+LinkDown\s+Checkout API\s+SEV2/,
  );
  await press("A switch is down", "5 alerts");
  assert.equal((await titles()).length, 6);
  await checkScreen(maria);
}

async function keys() {
  await rack.send("DiskFull", 2, { summary: MARKUP });
  await maria.go("/alerts");
  await shows(MARKUP, "Paging you");
  await rack.send("Slow", 3, { summary: "Requests are slow" });
  await shows("Requests are slow", "Paging you");
  await type("a"); // No row has been chosen.
  await type("j");
  const [first, second] = await titles();
  await type("s");
  await choose("30 minutes");
  await shows(first, "Snoozed by you");
  await shows(second, "Paging you");
  await maria.rowLink(second).focus();
  await type("a");
  await shows(second, "Acknowledged by you.");
  await shows(first, "Snoozed by you");

  for (const title of [first, second]) {
    await maria.rowLink(title).focus();
    await type("x");
  }
  await maria.sees("5 alerts selected");
  await checkScreen(maria);
  await type("a");
  await maria.sees("Done for 5 of 5 alerts.");
  await allAre("DiskFull", 2, "acknowledged");
  await allAre("Slow", 3, "acknowledged");
}

async function undelivered() {
  rack.isDown = true;
  await rack.send("QueueStuck", 1, { summary: "Orders wait" });
  await maria.go("/");
  await shows("Orders wait", /^Not delivered to you(,| and) .*Priya Nair/);
  await checkScreen(maria);
}

async function largeGroup() {
  rack.isDown = false;
  await rack.send("PodDown", 230, { summary: "The cluster is gone" });
  await press("The cluster is gone", "230 alerts");
  await maria.role("button", "Show more (180)").waitFor();
  await press("The cluster is gone", "Acknowledge");
  await allAre("PodDown", 230, "acknowledged");
}

async function stillRinging() {
  await rack.send("CacheCold", 1, { summary: "The cache is cold" });
  await shows("The cache is cold", "Paging you"); // Alerts that arrive together share a page.
  await rack.send("CertOld", 1, { summary: "A certificate expires" });
  await shows("A certificate expires", "Paging you");
  await press("The cache is cold", "Acknowledge");
  const reply = maria.role("log", "Messages");
  await reply.getByText(/Still ringing for you: .*CertOld/).waitFor();
  await checkScreen(maria);
  await reply.getByRole("button", { name: "Acknowledge all my pages" }).click();
  await allAre("CertOld", 1, "acknowledged");
}

for (const [width, options] of Object.entries(WIDTHS)) {
  describe(`at ${width} pixels`, () => {
    before(async () => {
      rack = await Rack.start();
      await rack.setUp();
      maria = await rack.signIn(world, "maria", options);
    });
    after(() => Promise.all([maria?.page.close(), rack?.stop()]));

    test("20 alerts are one row with their summary and one main button", oneRow);
    test("a partial answer says what still rings, and the main button ends it", partialAnswer);
    test("the page of one alert answers its whole group", alertsOwnPage);
    test("a late alert joins the row, and all go into one incident", lateAlert);
    test("a past group is one row with its severity", pastGroup);
    test("keys select, acknowledge and snooze", keys);
    test("a page that no provider accepts says so in its row", undelivered);
    test("a group that is too large for one command is answered too", largeGroup);
    test("a reply lists what still rings, with a button for that", stillRinging);
  });
}
