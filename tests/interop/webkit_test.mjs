// The console's main story in WebKit. tests/browser/story_test.mjs tells it in Chromium.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Demo } from "../browser/support/demo.mjs";
import { WebKit } from "./webkit.mjs";

test("two responders answer an alert without Slack, on both sides of a partition", async (t) => {
  const demo = await Demo.start();
  t.after(() => demo.stop());
  const signIn = async (name, peer) =>
    WebKit.open(t, `${await demo.personalLink(name, peer)}?next=/incidents`);
  const [ann, bob] = [await signIn("ann", 1), await signIn("bob", 3)];
  const both = (step) => Promise.all([ann, bob].map(step));
  await both((user) => user.sees("Declare"));

  await demo.type("slack down");
  const summary = "Refunds time out";
  await demo.fire({ alertname: "Refunds", service: "checkout", severity: "critical" }, { summary });
  await both((user) => user.press(summary, "a[data-row]"));
  await both((user) => user.sees("no Slack channel yet"));
  await ann.press("^Acknowledge");
  await bob.sees("cknowledged");
  await ann.choose("Lead", "\\(you\\)");
  await ann.addTask("Restart the queue");
  await bob.sees("Restart the queue");

  await demo.type("cut 1 3", "cut 2 3");
  await both((user) => user.sees("is cut off"));
  for (const [user, status] of [[ann, "Yellow"], [bob, "Red"]]) {
    await user.choose("Status of #1", status);
    await user.hasButton(`Status of #1: ${status}`);
  }
  await ann.addTask("Call the bank");
  await bob.type("Update", "The queue is still full");
  await bob.press("Post update");
  await bob.sees("The queue is still full");

  await demo.type("heal");
  await ann.sees("The queue is still full");
  await bob.sees("Call the bank");
  await both((user) => user.sees("1 conflict to settle"));
  await bob.press("^Keep this: .*yellow");
  await both((user) => user.seesNo("conflict to settle"));
  await both((user) => user.hasButton("Status of #1: Yellow"));

  await demo.type("slack up");
  await ann.seesNo("no Slack channel yet");
  const [channel] = (await demo.type("channels")).match(/#inc-\S*refunds[\w-]*/);
  await demo.type(`channel ${channel}`, "channel", "expect Call the bank");
  assert.deepEqual(await both((user) => user.problems()), [[], []]);
});
