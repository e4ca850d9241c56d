// The demo's page: the tour, its layout, a button, a modal, a status and Bob's console.
import assert from "node:assert/strict";
import { test } from "node:test";
import { World } from "./support/browser.mjs";
import { muster } from "./support/demo.mjs";
import { PATIENCE_MS, until } from "./support/waiting.mjs";

const MARKUP = "<img src=x onerror=alert(1)> & <@U0BOB>";
const WINDOWS = [
  { width: 390, height: 844 },
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
];

// Whether all of an element can be seen without scrolling the page or one of its panes.
const isInView = (element) =>
  element.evaluate(
    (target) =>
      new Promise((resolve) => {
        const observer = new IntersectionObserver(([{ intersectionRatio }]) => {
          observer.disconnect();
          resolve(intersectionRatio > 0.99);
        });
        observer.observe(target);
      }),
  );

// Both pages and the dead peer are in view together, and Slack takes no room.
async function checkStage(tab) {
  const answers = ["Ann's phone", "Bob's phone"].map((name) =>
    tab.role("region", name).getByRole("button", { name: "Acknowledge" }),
  );
  const dead = tab.page.locator(".peer-node.dead");
  for (const size of WINDOWS) {
    await tab.page.setViewportSize(size);
    await tab.page.evaluate(() => window.scrollTo(0, 0));
    for (const each of [...answers, dead])
      assert.ok(await isInView(each), `${each} at ${size.width} pixels`);
    assert.equal(await tab.role("region", "Slack").count(), 0);
  }
  const [ann, bob, peer] = await Promise.all([...answers, dead].map((each) => each.boundingBox()));
  assert.ok(ann.x + ann.width < peer.x && peer.x + peer.width < bob.x);
}

const signedInTo = (page) =>
  page.evaluate(async () => (await (await fetch("/api/v1/session")).json()).user);

// The console opens on Bob's Home, and lets him see the month and the settings.
async function checkConsole(page) {
  const user = await signedInTo(page);
  assert.deepEqual([user.id, user.name, user.role], ["U0BOB", "bob", "operator"]);
  await page.getByText("On call for primary").first().waitFor();
  await page.getByText(/Paged you and/).first().waitFor();
  await page.getByRole("link", { name: "Insights", exact: true }).click();
  await page.getByText("Replica lag above 60 seconds").first().waitFor();
  await page.getByRole("link", { name: "On-call", exact: true }).click();
  await page.getByText("ann is on call").first().waitFor();
  assert.deepEqual(await page.locator(".banner").allInnerTexts(), []);
}

// Only a heartbeat and backups are missing, because both need something outside the demo.
async function checkSetupIsComplete(demo) {
  await demo.type("wait");
  for (const peer of [1, 2, 3]) {
    const { findings } = await demo.api(peer, "GET", "/health");
    assert.deepEqual(
      findings.map(({ name }) => name),
      ["no-heartbeat"],
    );
    const report = await muster("doctor", "--data", demo.store(peer));
    assert.deepEqual(report.match(/^(Note|Problem): .*/gm), [
      "Note: no-heartbeat",
      "Note: no-backup",
    ]);
  }
}

// Clicks a control that opens a new tab, and waits until that shows the text.
async function opens(tab, control, text, check) {
  const opened = tab.page.context().waitForEvent("page", { timeout: PATIENCE_MS });
  const [page] = await Promise.all([opened, control.click()]);
  await page.getByText(text).first().waitFor({ timeout: PATIENCE_MS });
  await check?.(page);
  await page.close();
}

// The simulator's report gives its answers before the diagram.
async function checkReport(page) {
  const titles = ["What each person saw", "Partitions", "Final boards", "Timeline"];
  assert.deepEqual((await page.locator("h2").allTextContents()).slice(0, 4), titles);
  const [people, partitions, boards, timeline] = titles.map((name) =>
    page.getByRole("region", { name }),
  );
  assert.equal(await people.locator("li").count(), 0);
  await people.locator("summary").first().click();
  assert.match(await people.innerText(), /\/ir add [^]*added/i);
  assert.match(await partitions.innerText(), /Converged [1-9][\d.]* m?s after healing/);
  assert.match(await partitions.innerText(), /#\d.*: .* on nodes? [a-e]/);
  await boards.locator("summary").first().click();
  assert.match(await boards.innerText(), /Add a task/);
  assert.ok((await timeline.locator(".diagram .band.cut").count()) > 0);
  await page.setViewportSize({ width: 375, height: 800 });
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth));
}

test("a visitor takes the tour and then uses the fake Slack", async (t) => {
  const world = await World.start();
  t.after(() => world.stop());
  const [, url] = await world.demo.printed(/in a browser: (\S+)\n/);
  const tab = await world.open(1);
  await tab.page.goto(url);

  await until("the sample month", async () => {
    const { firings, partial } = await world.demo.api(1, "GET", "/firings");
    return !partial && new Set(firings.map(({ alert }) => alert.service)).size === 3;
  });
  await opens(tab, tab.role("link", "Console"), "Paged you lately", checkConsole);
  await checkSetupIsComplete(world.demo);
  assert.deepEqual((await world.demo.api(1, "GET", "/alerts")).alerts, []);

  await tab.press("Slack");
  await tab.sees("No messages yet", "Slack");
  await tab.press("Fire the alert");
  await tab.sees("Checkout fails", "Ann's phone");
  await tab.role("button", /^Start peer/).waitFor();
  await tab.sees("Checkout fails", "Bob's phone");
  await checkStage(tab);
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.press("Acknowledge for him");
  await tab.sees("No pages", "Ann's phone");
  await tab.press("Cut off peer 3");
  await tab.sees("Pinned", "Slack");
  await tab.press("Add both tasks");
  await tab.sees("Peers differ", "Cluster");
  await tab.press("Heal the links");
  const board = tab.role("article").filter({ hasText: "Pinned" });
  await board.getByText("Roll back the deploy").waitFor();
  await board.getByText("Replay the failed orders").waitFor();
  await tab.press("Publish a status");
  await opens(tab, tab.role("button", "Read the history"), /Step 2/i);
  await world.demo.type("wait");
  await opens(tab, tab.role("link", "Status page"), "Some orders fail");
  await opens(tab, tab.role("link", "Simulator"), /Seed 1/i, checkReport);
  const [{ id }] = (await world.demo.api(1, "GET", "/incidents?state=open")).incidents;
  const [page] = (await world.demo.api(1, "GET", `/incidents/${id}`)).pages;
  assert.equal(page.acknowledgements[0].by.id, "U0BOB");
  const inTwoTeams = await world.openAsUser("bob", 1);
  await inTwoTeams.go("/alerts");
  await inTwoTeams.sees("HighErrorRate", "Firing alerts");
  await inTwoTeams.page.close();

  await board.getByRole("button", { name: "Add a task" }).click();
  await tab.fill("Task", MARKUP);
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.role("dialog").locator("[type=submit]").click();
  await board.getByText(MARKUP).waitFor();

  const picture = tab.role("button", /Set a status/).locator("img");
  const ownPicture = await picture.getAttribute("src");
  await tab.press("Phones and cluster");
  await tab.press("Personas");
  await tab.press("On vacation");
  await tab.role("dialog").getByText("ann (on vacation)").waitFor();
  await tab.page.keyboard.press("Escape");
  await until("the new picture", () =>
    picture.evaluate(
      (image, own) => image.getAttribute("src") !== own && image.naturalWidth > 0,
      ownPicture,
    ),
  );
  assert.match(await world.demo.type("profile"), /ann \(on vacation\) · photo: beach\.jpg/);
  assert.deepEqual(await tab.accessibilityFindings(), []);

  await opens(tab, tab.role("link", "Console of peer 3"), /HighErrorRate \(/);

  await world.demo.type("1> /ir page @dana the database is slow");
  await tab.role("region", "Dana's phone").getByRole("button", { name: "Acknowledge" }).click();
  await tab.seesNo("Dana's phone");

  const left = { deactivated: new Date().toISOString() };
  await world.demo.admin(1, "POST", "/apply", { people: { U0BOB: left } });
  await world.demo.type("wait");
  await opens(tab, tab.role("link", "Console"), "Open incidents", async (page) => {
    const user = await signedInTo(page);
    assert.notEqual(user.id, "U0BOB");
    assert.equal(user.role, "operator");
  });
  assert.deepEqual(world.problems, []);
});
