// A responder tells the customers while Slack is down and peers die.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { World, require } from "./support/browser.mjs";
import { muster } from "./support/demo.mjs";
import { Minio } from "./support/minio.mjs";
import { until } from "./support/waiting.mjs";

const PHONE = { viewport: { width: 390, height: 750 }, hasTouch: true, isMobile: true };
const TITLE = "Payments <b>fail</b> & retry";
const FIRST = "Cards are declined. <script>alert(1)</script>";
const SECOND = "We have found the cause.\n*Nothing* was charged twice.";

let world, demo, minio, copyUrl, path, first, second;

before(async () => {
  minio = await Minio.start("status");
  copyUrl = `${minio.url}/status/site`;
  world = await World.start({ s3: minio.settings });
  ({ demo } = world);
  await demo.admin(1, "POST", "/apply?wait=all", {
    status_page: {
      title: "Acme Status",
      url: copyUrl,
      components: { api: { name: "API" }, checkout: { name: "Checkout" } },
      s3: "s3://status/site",
    },
  });
  first = await world.openAsUser("bob", 1, PHONE);
  second = await world.openAsUser("bob", 2);
  await demo.type("slack down");
  path = await demo.declare({ title: "Internal: db-3 lost its disk", lead: "U0BOB" });
});

after(() => Promise.all([world.stop(), minio.stop()]));

const read = async (url) => (await fetch(url)).text();
const pick = (tab, name, label) => tab.role("combobox", name).selectOption({ label });

test("a responder previews and publishes from an incident, on a phone", async () => {
  await first.go(path);
  await first.press("Tell the customers");
  assert.equal(await first.role("textbox", "Public title").inputValue(), "");
  await first.fill("Public title", TITLE);
  await first.fill("Message for customers", FIRST);
  await pick(first, "Checkout", "Major outage");
  assert.deepEqual(await first.accessibilityFindings(), []);
  await first.role("button", "Preview").dblclick();
  // The second click goes back if the preview has already appeared.
  const enabled = first.page.getByRole("button", { name: "Preview", disabled: false });
  await until("the preview", async () => {
    await enabled.evaluateAll((buttons) => buttons[0]?.click());
    return first.page.getByText("This is not public yet.").isVisible();
  });
  await first.sees("This is not public yet.");
  await first.sees(FIRST);
  assert.match(await read(demo.statusUrls[1]), /All Systems Operational/);
  await first.press("Publish");
  await first.sees(TITLE, "Status page");
  await first.sees("published on the status page");
});

test("that peer dies, and another takes the next update", async () => {
  await demo.type("wait", "kill 1");
  await second.go("/status");
  await second.press("Publish an update");
  await pick(second, "Status", "Identified");
  await second.fill("Message for customers", SECOND);
  await second.press("Preview");
  await second.press("Publish");
  await second.sees("was charged twice", "Open and planned");
  assert.deepEqual(await second.accessibilityFindings(), []);
});

test("customers read it without scripts, from a third peer and from the copy", async () => {
  for (const url of [`${demo.statusUrls[3]}/index.html`, `${copyUrl}/index.html`]) {
    await until(url, async () => (await read(url)).includes("found the cause"));
    const customer = await world.visit(url, { ...PHONE, javaScriptEnabled: false });
    await customer.role("heading", "Partial System Outage").waitFor();
    await customer.sees(/As of .* UTC/);
    await customer.sees("Checkout: Major outage");
    const bar = await customer.page.locator(".days > :last-child").first().boundingBox();
    assert.ok(bar.height > 20 && bar.x + bar.width < PHONE.viewport.width, "the style applies");
    await customer.role("link", TITLE).click();
    await customer.role("heading", TITLE).waitFor();
    await customer.sees(FIRST);
    await customer.role("link", "History").click();
    await customer.role("link", TITLE).waitFor();
  }
  for (const colorScheme of ["light", "dark"]) {
    const reader = await world.visit(demo.statusUrls[2], { colorScheme, bypassCSP: true });
    await reader.role("link", "Stop reloading").click();
    await reader.page.waitForURL(/paused/);
    assert.deepEqual(await reader.accessibilityFindings(), []);
  }
});

test("a feed library parses the feed of the copy", async () => {
  const url = `${copyUrl}/history.atom`;
  await until("the feed", async () => (await read(url)).includes("found the cause"));
  const response = await fetch(url);
  assert.match(response.headers.get("content-type"), /^application\/atom\+xml/);
  assert.match(response.headers.get("cache-control"), /max-age/);
  const feed = await new (require("rss-parser"))().parseString(await response.text());
  assert.deepEqual([feed.title, feed.items.map(({ title }) => title)], ["Acme Status", [TITLE]]);
  assert.ok(feed.items[0].contentSnippet.includes(FIRST), feed.items[0].contentSnippet);
  assert.ok(Date.parse(feed.items[0].isoDate) > Date.now() - 3_600_000);
  assert.match(await read(feed.items[0].link), /found the cause/);
});

test("the JSON has the fields that readers of Statuspage require", async () => {
  await second.press("Announce maintenance");
  await second.fill("Public title", "Database upgrade");
  const tomorrow = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  await second.page.getByLabel("Start, in your time zone").fill(`${tomorrow}T02:00`);
  await second.page.getByLabel("End, in your time zone").fill(`${tomorrow}T03:00`);
  await second.fill("Message for customers", "Writes pause for a minute.");
  await pick(second, "API", "Under maintenance");
  await second.press("Preview");
  await second.press("Publish");
  await second.sees("Hold them too?");
  await second.fill("Labels to match", "host=db-*");
  await second.press("Hold pages");
  await second.sees("The maintenance window is listed");
  const [{ start, end }] = (await demo.api(2, "GET", "/maintenance")).windows;
  const [work] = (await demo.api(2, "GET", "/status/incidents")).incidents;
  assert.deepEqual([start, end], [work.scheduled_for, work.scheduled_until]);
  await second.sees("Planned from", "Open and planned");

  const has = (object, ...keys) =>
    keys.forEach((key) => assert.match(object[key], /./, `${key} of ${JSON.stringify(object)}`));
  const lists = {
    summary: ["components", "incidents", "scheduled_maintenances"],
    status: [],
    components: ["components"],
    incidents: ["incidents"],
    "incidents/unresolved": ["incidents"],
    "scheduled-maintenances": ["scheduled_maintenances"],
    "scheduled-maintenances/upcoming": ["scheduled_maintenances"],
    "scheduled-maintenances/active": [],
  };
  for (const [name, keys] of Object.entries(lists)) {
    const json = JSON.parse(await read(`${demo.statusUrls[2]}/api/v2/${name}.json`));
    has(json.page, "id", "name", "url", "updated_at");
    assert.ok(URL.canParse(json.page.url) && /^\d{4}-.*T.*Z$/.test(json.page.updated_at));
    if (name === "summary" || name === "status") has(json.status, "indicator", "description");
    for (const key of keys) {
      assert.ok(json[key].length > 0, `${key} of ${name}`);
      for (const each of json[key]) {
        has(each, "id", "name", "status");
        if (key === "components") continue;
        has(each, "created_at", "impact", "shortlink", "started_at");
        has(each.incident_updates[0], "id", "status", "body", "created_at", "display_at");
        if (key !== "incidents") has(each, "scheduled_for", "scheduled_until");
      }
    }
  }
});

test("a cache can revalidate a page", async () => {
  const url = `${demo.statusUrls[2]}/style.css`;
  const { headers } = await fetch(url);
  assert.doesNotMatch(headers.get("cache-control"), /no-store/);
  const again = await fetch(url, { headers: { "If-None-Match": headers.get("etag") } });
  assert.equal(again.status, 304);
});

test("the console reminds of a page that is still open, and withdraws an update", async () => {
  await demo.api(2, "PATCH", path, { phase: "resolved" });
  await second.go(path);
  await second.sees("The incident is resolved, but customers see it as open.");
  await second.press("Publish an update");
  await second.fill("Message for customers", "A mistake.");
  await second.press("Preview");
  await second.sees("This is not public yet.");
  const source = path.slice("/incidents/".length);
  await demo.api(2, "POST", "/status/incidents", { source, body: "Meanwhile." });
  await second.press("Publish");
  await second.sees("The page has changed since your preview.");
  await second.press("Publish");
  await second.seesNo("customers see it as open");
  await second.press("Withdraw");
  await second.role("dialog", "Withdraw the latest update?").getByText("Withdraw").last().click();
  await second.sees("customers see it as open");
});

test("a responder corrects an earlier update", async () => {
  await second.press("Correct");
  await second.role("textbox", /^Investigating/).fill("Some cards are declined.");
  assert.deepEqual(await second.accessibilityFindings(), []);
  await second.press("Publish the correction");
  await second.sees("Corrected on the status page.");
  const rss = await read(`${demo.statusUrls[2]}/history.rss`);
  const [item] = (await new (require("rss-parser"))().parseString(rss)).items;
  assert.match(item.contentSnippet, /found the cause[^]*Some cards are declined/);
  assert.ok(Date.parse(item.isoDate) > Date.now() - 3_600_000);
});

test("the export writes the files of the copy, which outlives the cluster", async () => {
  const dir = join(demo.folder, "export");
  const exportTo = (to) => muster("status-page", "export", to, "--data", demo.store(2));
  const filesIn = (name) =>
    statSync(join(dir, name)).isDirectory()
      ? readdirSync(join(dir, name)).flatMap((inner) => filesIn(join(name, inner)))
      : [name];
  await until("the copy", async () => {
    await exportTo(dir);
    const isEqual = async (name) =>
      readFileSync(join(dir, name), "utf8") === (await read(`${copyUrl}/${name}`));
    return (await Promise.all(filesIn("").map(isEqual))).every(Boolean);
  });
  assert.equal(filesIn("").length, 16);
  const other = join(demo.folder, "other");
  mkdirSync(other);
  writeFileSync(join(other, "index.html"), "a shop");
  await assert.rejects(exportTo(other), /another site's index.html/);
  assert.deepEqual(world.problems, []);

  const page = { title: "Acme Status", url: copyUrl, s3: "s3://backups" };
  await demo.admin(2, "POST", "/apply", { status_page: page });
  await until("a refusal of the backups' bucket", async () =>
    (await demo.api(2, "GET", "/status")).page.copy.error?.includes("keeps its backups"),
  );

  await demo.type("kill 2", "kill 3");
  assert.match(await read(`${copyUrl}/index.html`), /found the cause[^]*Last updated <time/);
});
