// People who have never signed in work through a Slack outage, and write the postmortem.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { startBalancer } from "./support/balancer.mjs";
import { World } from "./support/browser.mjs";
import { Mailpit } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const PHONE = { viewport: { width: 390, height: 750 }, hasTouch: true, isMobile: true };
const TITLE = "DiskFull: db-3 is full";
const USED = "This link has expired or has been used";

let world, demo, mailpit, balancer, path, bob, lee;
let apiPeer = 1;

before(async () => {
  mailpit = await Mailpit.start();
  balancer = await startBalancer((url) => demo.url(url.startsWith("/paging/") ? 2 : apiPeer) + url);
  world = await World.start({
    admin: { public_url: balancer.url },
    paging: { public_url: balancer.url, email: mailpit.settings },
  });
  ({ demo } = world);
  await demo.admin(1, "POST", "/apply?wait=all", {
    people: {
      U0BOB: { contacts: [{ email: "bob@example.com" }] },
      U0DANA: { contacts: [{ email: "dana@example.com" }] },
    },
    policies: { disks: { steps: [{ notify: [{ person: "U0BOB" }], wait: "30m" }] } },
    alerts: { rules: [{ match: { alertname: "DiskFull" }, page: "disks" }] },
  });
  await demo.knows("lee");
  await demo.type("slack down");
});

after(() => Promise.all([world.stop(), mailpit.stop(), balancer.close()]));

async function signInLinkFor(address) {
  const isTheirs = ({ To }) => To[0].Address === address;
  const mail = await until("the mail", async () => (await mailpit.messages()).find(isTheirs));
  return mail.Text.match(/Sign in: (\S+)/)[1];
}

test("a paged person signs in, acknowledges, assigns a task by name and resolves", async () => {
  assert.deepEqual((await demo.api(1, "GET", "/sign-ins")).sign_ins, []);
  path = await demo.fire({ alertname: "DiskFull" }, { summary: "db-3 is full" });
  bob = await world.visit(await signInLinkFor("bob@example.com"), PHONE);
  await bob.press("Sign in");
  await bob.role("heading", TITLE).waitFor();
  await bob.sees(/Slack is unreachable.*Waiting for it: new channels/);
  const acknowledge = await bob.role("button", "Acknowledge").boundingBox();
  assert.ok(acknowledge.y + acknowledge.height < PHONE.viewport.height);
  await bob.press("Acknowledge");
  await bob.sees("bob acknowledged the page");

  await bob.addTask("Move the logs off db-3");
  await bob.role("button", /^Assignees of #1/).click();
  await bob.role("searchbox", "Search people").fill("Le");
  await bob.role("dialog", "Assignees of #1").getByRole("button", { name: "lee" }).click();
  await bob.role("button", "Assignees of #1: lee").waitFor();
  await bob.sees("1 alert is firing.");
  await bob.press("Resolve");
  await bob.role("dialog", "1 alert is still firing").waitFor();
  await bob.press("Cancel");
  assert.equal((await demo.api(1, "GET", path)).state, "open");
  await bob.press("Resolve");
  await bob.press("Resolve anyway");
  await bob.role("button", "Reopen").waitFor();
  assert.doesNotMatch(await bob.page.locator("body").innerText(), /U0[A-Z]{3}/);
  const { state, tasks, pages } = await demo.api(1, "GET", path);
  assert.deepEqual(
    [state, tasks[0].assignees, pages[0].acknowledgements[0].by.id],
    ["resolved", [{ id: "U0LEE", name: "lee" }], "U0BOB"],
  );
});

test("the used link signs nobody else in, and leads its user to the incident", async () => {
  const link = await signInLinkFor("bob@example.com");
  const other = await world.visit(link);
  await other.press("Sign in");
  await other.sees(USED);
  await bob.page.goto(link);
  await bob.press("Sign in");
  await bob.role("heading", TITLE).waitFor();
});

test("an operator's link works once", async () => {
  const { hash } = await demo.operatorLink("lee", 3);
  lee = await world.open(3);
  // The first attempt is refused, as by a peer that the link has not reached yet.
  await lee.role("button", "Sign in").waitFor();
  const refuse = (route) => route.fulfill({ status: 401, json: { error: "unknown" } });
  await lee.page.route("**/api/v1/session", refuse, { times: 1 });
  await lee.go(hash.slice(1));
  await lee.sees("This link is personal");
  // A mail scanner runs the page's scripts, and presses nothing.
  await (await world.open(3, hash.slice(1))).sees("This link is personal");
  await lee.press("Sign in");
  await lee.role("link", "Tasks").click();
  await lee.sees("Move the logs off db-3", "My tasks");
  await lee.sees("Slack is unreachable.");
  await (await world.open(3, hash.slice(1))).sees(USED);
});

test("two people edit the postmortem across a partition, and neither text is lost", async () => {
  await lee.go(path);
  await demo.type("cut 1 3", "cut 2 3");
  const texts = ["Writes **failed** for 20 minutes.", "About 300 orders were lost."];
  for (const [index, tab] of [bob, lee].entries()) {
    await tab.role("link", "Postmortem").click();
    await tab.press("Write the impact");
    await tab.fill("Impact", texts[index]);
    await tab.press("Save");
    await tab.role("button", "Edit the impact").waitFor();
  }
  await demo.type("heal");
  for (const tab of [bob, lee]) {
    await tab.sees("2 versions were written at the same time.", "Impact");
    await tab.sees("Writes failed for 20 minutes.", "Impact");
    await tab.sees(texts[1], "Impact");
  }
  assert.deepEqual(await bob.accessibilityFindings(), []);
  await lee.press("Combine them");
  await lee.press("Save");
  await bob.role("button", "Edit the impact").waitFor();
  const { impact } = (await demo.api(1, "GET", `${path}/postmortem?format=sections`)).sections;
  assert.equal(impact.texts.length, 1);
  assert.deepEqual(impact.text.split("\n\n").sort(), texts.toSorted());
});

test("an edit of a version that the peer does not know is kept beside the others", async () => {
  await lee.go(`${path}/postmortem`);
  await demo.type("cut 1 3", "cut 2 3");
  await demo.api(1, "PATCH", `${path}/postmortem`, { cause: "Logs filled the disk." });
  await demo.api(3, "PATCH", `${path}/postmortem`, { cause: "Rotation was off." });
  await bob.press("Edit the cause");
  await bob.fill("Cause", "Debug logs filled the disk.");
  apiPeer = 3;
  await bob.press("Save");
  await bob.sees("2 versions were written at the same time.", "Cause");
  await lee.sees("Debug logs filled the disk.", "Cause");
  await lee.sees("Rotation was off.", "Cause");
  apiPeer = 1;
  await demo.type("heal");
});

test("a link is requested without learning whether the address is known", async () => {
  const tab = await world.visit(`${balancer.url}/ui/`);
  for (const address of ["nobody@example.com", "Dana@Example.com"]) {
    await tab.fill(/^Your e-mail address/, address);
    await tab.press("Send me a link");
    await tab.sees(`If Muster knows ${address}, a link is on its way.`);
  }
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.page.goto(await signInLinkFor("dana@example.com"));
  await tab.press("Sign in");
  await tab.role("link", "All incidents").click();
  await tab.rowLink(TITLE).waitFor();
  const recipients = (await mailpit.messages()).map(({ To }) => To[0].Address);
  assert.deepEqual(recipients.sort(), ["bob@example.com", "dana@example.com"]);
});

test("a hidden tab announces a new incident and a page", async () => {
  const { hash } = await demo.operatorLink("bob", 1);
  // Notifications need a secure context, which the loopback address is.
  const tab = await world.visit(`${demo.url(1)}/ui/`, { permissions: ["notifications"] });
  await tab.page.evaluate(() => {
    window.shown = [];
    window.Notification = class extends Notification {
      constructor(title, options) {
        super(title, options);
        window.shown.push(`${title}: ${options.body}`);
      }
    };
  });
  const firstList = tab.page.waitForResponse(/incidents\?state=open/);
  await tab.go(`${hash.slice(1)}?next=/incidents`);
  await tab.sees("This link is personal");
  await tab.press("Sign in");
  await firstList;
  await tab.page.evaluate(() => Object.defineProperty(document, "hidden", { value: true }));
  const hasTitle = (title) => until(title, async () => (await tab.page.title()) === title);

  const next = await demo.declare({ title: "Cache is cold", severity: "2" });
  await hasTitle("(1) New SEV2 incident: Cache is cold · Muster");
  await lee.go(next);
  await lee.press("Page");
  await lee.role("combobox", "Whom").selectOption("disks");
  await lee.press("Page now");
  await hasTitle("(2) You are being paged: Cache is cold · Muster");
  assert.deepEqual(await tab.page.evaluate(() => window.shown), [
    "New SEV2 incident: Cache is cold",
    "You are being paged: Cache is cold",
  ]);
  await tab.role("status").getByRole("link", { name: "Cache is cold" }).click();
  await tab.role("button", "Acknowledge").waitFor({ state: "attached" });
  await demo.api(1, "POST", `${next}/commands`, { text: "cancel page" });
  await hasTitle("Cache is cold · Muster");
});

test("the notice goes when Slack is back", async () => {
  await demo.type("slack up");
  for (const tab of [bob, lee]) await tab.seesNo("Slack is unreachable.");
  assert.deepEqual(world.problems, []);
});
