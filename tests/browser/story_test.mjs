// An alert opens an incident during a Slack outage, responders work on it on both sides of a
// partition, and Slack catches up afterwards.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Alertmanager } from "./support/alertmanager.mjs";
import { World } from "./support/browser.mjs";
import { until } from "./support/waiting.mjs";

const SUMMARY = "Checkout fails for more than 5% of requests";

test("responders work through a Slack outage and a partition", async (t) => {
  const world = await World.start();
  t.after(() => world.stop());
  const { demo } = world;
  const alertmanager = await Alertmanager.start(
    `${demo.url(2)}/api/v1/alerts/alertmanager`,
    await demo.grant("alertmanager", "alerts"),
  );
  t.after(() => alertmanager.stop());

  const ann = await world.openAsUser("ann", 1);
  const bob = await world.openAsUser("bob", 3);
  assert.doesNotMatch(ann.page.url(), /link/);
  await ann.sees("No incidents");
  assert.equal(await ann.role("link", "Cluster").count(), 0);

  await demo.type("slack down");
  await alertmanager.fire(
    { alertname: "HighErrorRate", service: "checkout", severity: "critical" },
    { summary: SUMMARY },
  );
  for (const tab of [ann, bob]) {
    await tab.rowLink(new RegExp(SUMMARY)).click();
    await tab.sees("This incident has no Slack channel yet.");
    await tab.sees("HighErrorRate", "Timeline");
  }
  await ann.choose("Lead", "(you)");
  await ann.addTask("Roll back the deploy");
  await bob.sees("Roll back the deploy", "Tasks");

  await demo.type("cut 1 3", "cut 2 3");
  await ann.sees("peer-1 is cut off from 1 of 2 other peers.");
  await bob.sees("peer-3 is cut off from 2 of 2 other peers.");
  await ann.choose("Status of #1", "Yellow");
  await ann.addTask("Tell support");
  await bob.choose("Status of #1", "Red");
  await bob.fill("Update", "The rollback is stuck on web-2");
  await bob.press("Post update");
  await bob.sees("The rollback is stuck on web-2", "Latest update");
  await ann.role("button", "Status of #1: Yellow").waitFor();
  await bob.role("button", "Status of #1: Red").waitFor();

  await demo.type("heal");
  for (const tab of [ann, bob]) {
    await tab.sees("1 conflict to settle");
    await tab.sees("Tell support", "Tasks");
    await tab.sees("The rollback is stuck on web-2", "Latest update");
    await tab.seesNo("is cut off");
  }
  await bob.role("button", /^Keep this: .*yellow/i).click();
  for (const tab of [ann, bob]) {
    await tab.seesNo("conflict to settle");
    await tab.role("button", "Status of #1: Yellow").waitFor();
  }

  await demo.type("slack up");
  await ann.seesNo("This incident has no Slack channel yet.");
  const channel = await until(
    "the new channel",
    async () => (await demo.type("channels")).match(/#inc-[\w-]+/)?.[0],
  );
  await ann.sees(channel.slice(1));
  await demo.type(
    `channel ${channel}`,
    "channel",
    "expect Muster, pinned",
    `expect ${SUMMARY}`,
    "expect Roll back the deploy",
    "expect Tell support",
  );

  await demo.type("partition 3", "@dana 1> /ir remove 1");
  await bob.choose("Status of #1", "Red");
  await bob.role("button", "Status of #1: Red").waitFor();
  await demo.type("heal");
  await bob.sees("removed #1 “Roll back the deploy” without seeing this", "Merged changes");
  await bob.press("Restore it");
  await bob.seesNo("Merged changes");
  await ann.role("button", "Status of #1: Red").waitFor();

  assert.equal((await demo.api(3, "GET", "/incidents")).incidents.length, 1);
  assert.deepEqual(world.problems, []);
});
