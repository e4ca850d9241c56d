// The demo's page: the tour, a button, a modal, a status and the link to a console.
import assert from "node:assert/strict";
import { test } from "node:test";
import { World } from "./support/browser.mjs";
import { until } from "./support/waiting.mjs";

const TOUR = [
  "Send a command",
  "Take Slack down",
  "Kill a peer",
  "Fire the alert",
  "Acknowledge",
  "Open the console",
  "Cut off peer 3",
  "Add both tasks",
  "Heal the links",
  "Bring Slack back",
  "Start again",
];
const MARKUP = "<img src=x onerror=alert(1)> & <@U0BOB>";

test("a visitor takes the tour and then uses the fake Slack", async (t) => {
  const world = await World.start();
  t.after(() => world.stop());
  const [, url] = await world.demo.printed(/in a browser: (\S+)\n/);
  const tab = await world.open(1);
  await tab.page.goto(url);

  for (const action of TOUR.slice(0, -1)) {
    if (action === "Heal the links") {
      await tab.sees("Slack is down.", "Slack");
      await tab.sees("Peers differ", "Cluster");
    }
    if (action === "Acknowledge") {
      await tab.sees("Checkout fails for more than 5% of requests", "Phone");
      assert.deepEqual(await tab.accessibilityFindings(), []);
    }
    const opened = action === "Open the console" && tab.page.context().waitForEvent("page");
    await tab.press(action);
    if (opened) {
      await (await opened).getByRole("link", { name: /HighErrorRate \(/ }).first().waitFor();
      await (await opened).close();
    }
  }
  await tab.role("button", TOUR.at(-1)).waitFor();
  const board = tab.role("article").filter({ hasText: "Pinned" });
  await board.getByText("Roll back the checkout deploy").waitFor();
  await board.getByText("Update the status page").waitFor();
  const [{ id }] = (await world.demo.api(1, "GET", "/incidents?state=open")).incidents;
  const [page] = (await world.demo.api(1, "GET", `/incidents/${id}`)).pages;
  assert.equal(page.acknowledgements[0].by.id, "U0ANN");

  await board.getByRole("button", { name: "Add a task" }).click();
  await tab.fill("Task", MARKUP);
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.role("dialog").locator("[type=submit]").click();
  await board.getByText(MARKUP).waitFor();

  const picture = tab.role("button", /Set a status/).locator("img");
  const ownPicture = await picture.getAttribute("src");
  await tab.press(/Set a status/);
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

  const opened = tab.page.context().waitForEvent("page");
  await tab.role("link", "Console of peer 3").click();
  await (await opened).getByRole("link", { name: /HighErrorRate \(/ }).first().waitFor();
  assert.deepEqual(world.problems, []);
});
