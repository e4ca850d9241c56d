// Without Slack, on a phone: Bob is woken, and learns why.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { muster } from "./support/demo.mjs";
import { startSinglePeer } from "./support/joined_cluster.mjs";
import { listen } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
const TITLE = "Disk <b>full</b>";
const pushes = [];
let world, ntfy, peer, bob;

const command = (...words) => muster(...words, "--config", peer.config);
const report = (status) =>
  peer.call("POST", "/api/v1/alerts/generic", {
    key: "disk",
    title: TITLE,
    description: "2% is left",
    severity: "error",
    status,
  });
const pushAbout = (text) => until(text, () => pushes.find(({ title }) => title?.includes(text)));

async function checkPage(tab) {
  assert.deepEqual(await tab.accessibilityFindings(), []);
  assert.equal(
    await tab.page.evaluate(() => document.documentElement.scrollWidth),
    PHONE.viewport.width,
  );
}

before(async () => {
  ntfy = await listen((request, body, response) => {
    const push = JSON.parse(body || "{}");
    if (push.topic === "ann") response.statusCode = 400;
    else pushes.push(push);
  });
  [world, peer] = await Promise.all([
    World.withoutDemo(),
    startSinglePeer({ ntfy: { url: ntfy.url } }),
  ]);
  const layers = [{ start: "2020-01-01", period: "1 week", participants: ["bob"] }];
  await peer.call("POST", "/apply", {
    people: {
      ann: { name: "Ann Lee", contacts: [{ ntfy: "ann" }] },
      bob: { name: "Bob Roy", zone: "Asia/Tokyo", contacts: [{ ntfy: "bob" }] },
    },
    teams: { night: { members: ["bob"] } },
    schedules: { backup: { layers } },
    policies: {
      web: { steps: [{ notify: [{ person: "ann" }] }, { notify: [{ schedule: "backup" }] }] },
    },
    services: { shop: { policy: "web" } },
    alerts: { rules: [{ service: "shop" }] },
  });
});

after(async () => {
  await Promise.all([world?.stop(), peer?.stop(), ntfy?.close()]);
  assert.deepEqual(world.problems, []);
});

test("Ann's push fails, and Bob's link follows the alert to its end", async () => {
  await report("firing");
  const push = await pushAbout(TITLE);
  assert.match(
    push.message,
    /^2% is left\nAnn Lee could not be reached\. You are on call for backup.*\n.*Tokyo/,
  );
  const url = JSON.stringify(push).match(/http[^"]*\/paging\/ack[^"]*/)[0];
  const link = await world.visit(url, PHONE);
  await link.sees("You are being paged");
  await checkPage(link);
  await link.press("Snooze 30 min");
  await link.sees("Snoozed by you until");
  await link.page.goto(url);
  await link.sees("Snoozed by you until");
  await link.press("Acknowledge");
  await link.sees("Acknowledged by you");
  await report("resolved");
  await link.page.goto(url);
  await link.sees("Resolved at");
});

test("after an edit of the policy, one press from the home screen says why", async () => {
  await peer.call("POST", "/apply", {
    policies: { web: { steps: [{ notify: [{ person: "bob" }] }] } },
  });
  bob = await world.visit(
    (await peer.call("POST", "/api/v1/sign-ins", { user: "bob" })).url,
    PHONE,
  );
  await bob.press("Sign in");
  await bob.role("link", TITLE).click();
  await bob.sees("Ann Lee could not be reached. You were on call for backup (step 2 of web).");
  await bob.sees("A message to Ann Lee by ntfy was not delivered", "History");
  await bob.role("textbox", "Note").fill("Freed <i>20 GB</i>");
  await bob.press("Add note");
  await bob.sees("Bob Roy noted: Freed <i>20 GB</i>", "History");
  await checkPage(bob);
});

test("the search, Insights and the command line have it too", async () => {
  await bob.go("/alerts/past");
  await bob.sees("Acknowledged by you");
  await checkPage(bob);
  await bob.role("combobox", "Paged").selectOption("Ann Lee");
  await bob.sees("No alert matches");
  await bob.go("/insights");
  await bob.sees("Disk", "Noisiest alerts");
  await checkPage(bob);
  const [, id] = (
    await command("alerts", "search", "disk", "--person", "bob", "--since", "1h")
  ).match(/(\w+) .* Bob Roy/);
  await command("alerts", "note", id, "Ordered a disk");
  assert.match(await command("alerts", "show", id), /Step 2 of web chose Bob Roy.*Ordered a disk/s);
  assert.match(await command("events", "--type", "history.noted"), /Freed.*\n.*Ordered/);
});

test("he turns a notice off, and people page with a reason", async () => {
  await bob.go("/on-call/me");
  await bob.sees(`with the server ${ntfy.url}`);
  await bob.press("Add a contact");
  assert.match(await bob.role("textbox", "Topic").last().inputValue(), /^muster-\w{24}$/);
  await bob.role("heading", "Your notices").click();
  await bob.role("checkbox", "When I get a task").uncheck();
  await until(
    "the choice",
    async () => !(await peer.call("GET", "/api/v1/people/bob/notices")).task,
  );
  await bob.go("/");
  await bob.press("Page");
  await bob.role("combobox", "Whom to page").selectOption("night");
  await bob.role("textbox", "Title").fill("Refunds fail");
  await bob.press("Declare and page");
  await pushAbout("Refunds fail");
  await bob.fill("New task", "Roll back @ann");
  await bob.press("Add");
  await until("her task", async () => (await peer.call("GET", "/api/v1/tasks?assignee=ann")).total);
  assert.match(await command("page", "Shop", "Login", "fails. ".repeat(40)), /Paging shop/);
  await pushAbout("Login fails");
  await assert.rejects(command("page", "shpo", "Login fails"), /there is no person, team/);
});
