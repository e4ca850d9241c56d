// The demo's page: the tour, a button, a modal, a status and the link to a console.
import assert from "node:assert/strict";
import { test } from "node:test";
import { World } from "./support/browser.mjs";
import { PATIENCE_MS, until } from "./support/waiting.mjs";

const MARKUP = "<img src=x onerror=alert(1)> & <@U0BOB>";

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
  await opens(tab, tab.role("link", "Console"), "Replica lag above 60 seconds");
  assert.deepEqual((await world.demo.api(1, "GET", "/alerts")).alerts, []);

  await tab.press("Fire the alert");
  await tab.sees("ntfy · ann", "Phone");
  await tab.role("button", /^Start peer/).waitFor();
  await tab.sees("ntfy · bob", "Phone");
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.press("Acknowledge for him");
  await tab.press("Cut off peer 3");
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
  assert.deepEqual(world.problems, []);
});
