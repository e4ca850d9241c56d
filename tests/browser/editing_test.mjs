// Editing in the console, also while others edit and while the connection fails.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { until } from "./support/waiting.mjs";

let world, demo, tab;

before(async () => {
  world = await World.start();
  demo = world.demo;
  tab = await world.openAsOperator(1);
});

after(() => world.stop());

async function openNewIncident(title, ...tasks) {
  const path = await demo.declare({ title });
  for (const text of tasks) await demo.api(1, "POST", `${path}/tasks`, { text });
  await tab.go(path);
  await tab.role("heading", title).waitFor();
  return path;
}

test("an incident is declared, worked on, resolved and found again", async () => {
  const { keyboard } = tab.page;
  await keyboard.press("n");
  await keyboard.type("Search is slow");
  await tab.role("dialog").getByRole("combobox", { name: "Severity" }).selectOption("2");
  await tab.press("Declare");
  await tab.sees("SEV2", "Details");
  await tab.addTask("Add a replica");
  await tab.choose("Assignees of #1", "(you)");
  await tab.press("Edit #1");
  await tab.fill("Text", "Add two replicas");
  await tab.press("Save");
  await tab.press("Remove #1");
  await tab.page.getByText("1 removed task").click();
  await tab.press("Restore #1");
  await tab.role("checkbox", "#1 finished").click();
  await tab.sees("1 of 1 finished");
  await tab.press("Note");
  await tab.fill("Note", "The index was cold");
  await keyboard.press("Control+Enter");
  await tab.sees("The index was cold", "Timeline");
  await tab.press("Resolve");
  await tab.role("button", "Reopen").waitFor();

  const { tasks } = await demo.api(1, "GET", new URL(tab.page.url()).hash.slice(1));
  assert.deepEqual(
    tasks.map(({ text, status, assignees }) => [text, status, assignees.map(({ id }) => id)]),
    [["Add two replicas", "done", ["@operator"]]],
  );

  await tab.go("/incidents?state=open");
  await tab.sees("No incidents match");
  await tab.press("Resolved");
  await tab.rowLink("Search is slow").waitFor();
  await keyboard.press("/");
  await keyboard.type("billing");
  await tab.sees("No incidents match");
  await keyboard.press("Escape");
  assert.equal(await tab.page.getByRole("searchbox").inputValue(), "billing");
});

test("a live change keeps the text, the caret and the focus", async () => {
  const path = await openNewIncident("Typing");
  await demo.type("wait");
  await tab.page.keyboard.press("u");
  await tab.page.keyboard.type("We are back");
  for (let i = 0; i < 4; ++i) await tab.page.keyboard.press("ArrowLeft");
  await demo.api(2, "POST", `${path}/updates`, { text: "A section appears above the form" });
  await tab.sees("A section appears above the form", "Latest update");
  await tab.page.keyboard.type("nearly ");
  assert.equal(await tab.role("textbox", "Update").inputValue(), "We are nearly back");
});

test("a focused row keeps the focus when it moves", async () => {
  const path = await openNewIncident("Order", "first", "second", "third");
  const third = tab.role("checkbox", "#3 finished");
  await third.focus();
  await demo.api(1, "POST", `${path}/commands`, { text: "top 3" });
  const top = tab.role("region", "Tasks").getByRole("listitem").first();
  await top.getByText("third").waitFor();
  assert.ok(await third.evaluate((element) => element === document.activeElement));
});

test("a write whose response is lost keeps its text and is applied once", async () => {
  const path = await openNewIncident("Retry");
  const keys = [];
  await tab.page.route("**/tasks", async (route) => {
    const headers = await route.request().allHeaders();
    keys.push(headers["idempotency-key"]);
    await route.fetch({ url: `${demo.url(1)}/api/v1${path}/tasks`, headers });
    await route.abort();
  });
  await tab.fill("New task", "Only once");
  await tab.press("Add");
  await tab.sees("Your text is kept");
  const input = tab.role("textbox", "New task");
  assert.equal(await input.inputValue(), "Only once");

  await tab.page.unroute("**/tasks");
  const retry = tab.page.waitForRequest("**/tasks");
  await tab.press("Add");
  keys.push(await (await retry).headerValue("idempotency-key"));
  await until("an empty input", async () => (await input.inputValue()) === "");
  assert.equal(new Set(keys).size, 1);
  assert.equal((await demo.api(1, "GET", path)).tasks.length, 1);
});

test("an edit of an outdated value asks whose value stays", async () => {
  const path = await openNewIncident("Old title");
  await tab.press("Rename");
  await tab.fill("Title", "My title");
  await demo.api(1, "PATCH", path, { title: "Their title" });
  await tab.press("Save");
  await tab.press("Use mine");
  await tab.role("heading", "My title").waitFor();
});

test("the history shows an earlier state and cannot be edited", async () => {
  const path = await openNewIncident("At first");
  const [{ at }] = (await demo.api(1, "GET", `${path}/timeline`)).timeline;
  await until("a later second on the peer's clock", async () => {
    const { incident } = await demo.api(1, "POST", `${path}/timeline`, { text: "Tick" });
    return Date.parse(incident.updated_at) > Date.parse(at) || sleep(200);
  });
  await demo.api(1, "PATCH", path, { title: "Later on" });
  await tab.sees("Later on", "Timeline");
  await tab.role("region", "Timeline").getByRole("listitem").last().getByRole("button").click();
  await tab.role("heading", "At first").waitFor();
  assert.equal(await tab.role("textbox", "New task").count(), 0);
  await tab.press("Back to live");
  await tab.role("heading", "Later on").waitFor();
});

test("a hidden tab gives up its long poll, and catches up when it is shown", async () => {
  const path = await openNewIncident("Hidden");
  await until("a long poll", () => tab.longPolls.size > 0);
  const setHidden = (value) =>
    tab.page.evaluate((value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, value);
  await setHidden(true);
  await until("the long poll to end", () => tab.longPolls.size === 0);
  await demo.api(1, "POST", `${path}/tasks`, { text: "Added meanwhile" });
  await setHidden(false);
  await tab.sees("Added meanwhile", "Tasks");
});

test("a long poll that always answers at once does not make the page spin", async () => {
  const times = [];
  await tab.page.route("**/changes?*", (route) => {
    times.push(Date.now());
    return route.fulfill({ json: { version: "of another peer" } });
  });
  await openNewIncident("Spinning");
  await until("a pause", () => times.at(-1) - times.at(-2) > 300);
  await tab.page.unroute("**/changes?*");
  assert.ok(times.length < 20, `${times.length} polls`);
});

test("with 40 tasks, the status, its form and Acknowledge need no scrolling", async () => {
  const title = "Checkout fails for more than 5% of requests in Europe";
  const path = await demo.declare({ title, severity: "1" });
  const link = `https://grafana.example.com/d/checkout?${"var-host=web&".repeat(30)}to=now`;
  const tasks = Array.from({ length: 20 }, (_, i) => `add check host ${i}`).join("\n");
  for (const text of [tasks, tasks, `add see ${link}`, "page checkout"]) {
    await demo.api(1, "POST", `${path}/commands`, { text });
  }
  await demo.api(1, "POST", `${path}/updates`, { text: "We are rolling back.\n".repeat(30) });
  await demo.type("slack down");
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 750 },
  ]) {
    const user = await world.openAsOperator(1, path, { viewport });
    await user.sees("Slack is unreachable.");
    const wanted = [
      user.page.locator(".facts .phase"),
      user.role("button", "Acknowledge"),
      user.role("textbox", "Update"),
    ];
    const bar = await user.role("navigation", "Sections").boundingBox();
    const bottom = bar.y > viewport.height / 2 ? bar.y : viewport.height;
    for (const locator of wanted) {
      const { y, height } = await locator.boundingBox();
      assert.ok(y + height <= bottom, `${locator} ends at ${y + height} of ${bottom}`);
    }
    assert.equal(await user.role("link", link).first().getAttribute("href"), link);
    const width = await user.page.locator("html").evaluate((root) => root.scrollWidth);
    assert.equal(width, viewport.width);
    assert.deepEqual(await user.accessibilityFindings(), []);
    await user.page.close();
  }
  await demo.api(1, "POST", `${path}/commands`, { text: "cancel page" });
  await demo.type("slack up");
});

test("times, notes and the kind of an incident are corrected", async () => {
  const original = await demo.declare({ title: "Original" });
  const path = await openNewIncident("Corrected");
  const berlin = await world.openAsOperator(1, path, { timezoneId: "Europe/Berlin" });
  await berlin.role("button", /^Started:/).click();
  await berlin.page.getByLabel("Started, in your time zone").fill("2026-03-01T13:50");
  await berlin.press("Save");
  await berlin.sees("days before this incident was declared");
  await berlin.press("Use that time anyway");
  await berlin.sees("moved the start from", "Timeline");
  await berlin.press("Note");
  await berlin.fill("Note", "db-3 restarted");
  await berlin.page.getByLabel("Time, if earlier").fill("2026-03-01T13:55");
  await berlin.press("Add note");
  await berlin.press("Use that time anyway");
  await berlin.press("Edit note");
  await berlin.fill("Text", "db-4 restarted");
  await berlin.press("Save");
  await berlin.sees("db-4 restarted", "Timeline");
  assert.deepEqual(await berlin.accessibilityFindings(), []);
  const { timeline } = await demo.api(1, "GET", `${path}/timeline`);
  assert.equal(timeline[0].at, "2026-03-01T12:55:00Z");
  await berlin.press("Remove note");
  await berlin.press("Remove");
  await berlin.seesNo("db-4 restarted");

  await berlin.choose("Kind", "Duplicate");
  await berlin.page.getByLabel("id or address").fill(`${berlin.origin}/ui/#${original}`);
  await berlin.press("Mark as duplicate");
  await berlin.role("button", "Reopen").waitFor();
  const { started_at, duplicate_of } = await demo.api(1, "GET", path);
  assert.deepEqual([started_at, `/incidents/${duplicate_of}`], ["2026-03-01T12:50:00Z", original]);
  await berlin.page.close();
});

test("a page that reloads its data does not cancel a navigation", async () => {
  const next = await demo.declare({ title: "Next" });
  const path = await openNewIncident("Previous");
  await tab.page.evaluate(
    async ([from, to]) => {
      const { replaceAddress } = await import("./router.js");
      location.hash = to;
      replaceAddress(from);
    },
    [path, next],
  );
  await tab.role("heading", "Next").waitFor();
});

test("charts follow a model's grouping", async () => {
  const plot = (columns, ...cells) =>
    tab.page.evaluate(
      async ([columns, cells]) => {
        const { plotOf } = await import("./pages/insights/series.js");
        const rows = cells.map((row) =>
          Object.fromEntries(columns.map((name, i) => [name, row[i]])),
        );
        const result = { definition: { group_by: columns.slice(0, -1) }, columns, rows };
        const { kind, labels, series, omitted } = plotOf(
          result,
          columns.at(-1),
          (_, value) => `${value}`,
        );
        return [kind, labels, series.map(({ name, values }) => [name, ...values]), omitted];
      },
      [columns, cells],
    );
  assert.deepEqual(
    await plot(["phase", "month", "count"], ["a", "2025-12", 1], [null, "2026-02", 2]),
    [
      "columns",
      ["2025-12", "2026-01", "2026-02"],
      [
        ["a", 1, null, null],
        ["null", null, null, 2],
      ],
      false,
    ],
  );
  assert.deepEqual(
    await plot(["week", "p90_duration"], ["2026-03-02", 5], ["2026-03-09", 6], ["(other)", 7]),
    ["lines", ["2 Mar", "9 Mar"], [["P90 duration", 5, 6]], true],
  );
  const people = Array.from({ length: 13 }, (_, i) => [`U${i}`, i]);
  assert.deepEqual(await plot(["person", "count"], ...people), [
    "bars",
    people.slice(1).map(([id]) => id),
    [["Count", ...people.slice(1).map(([, n]) => n)]],
    true,
  ]);
});

test("a reader can change nothing, and keeps nothing once revoked", async () => {
  const path = await openNewIncident("Read only", "Look");
  const reader = await world.open(2, path);
  await reader.signIn(await demo.grant("auditor", "reader"));
  await reader.sees("Look", "Tasks");
  assert.equal(await reader.page.getByRole("textbox").count(), 0);
  assert.equal(await reader.role("button", /Resolve|Rename|Remove|Status of/).count(), 0);
  await demo.type("wait");
  await tab.go("/cluster");
  await tab.press("Revoke auditor");
  await tab.press("Revoke");
  await reader.sees("Your session has ended.");
  await reader.seesNo("Look");
});

test("the page says that its peer is down, and reconnects", async () => {
  const path = await openNewIncident("Restart");
  await tab.fill("New task", "Typed before the crash");
  await demo.type("kill 1");
  await tab.sees("Cannot reach peer-1.");
  await demo.api(2, "POST", `${path}/tasks`, { text: "Added on peer 2" });
  await demo.type("start 1");
  await tab.sees("Added on peer 2", "Tasks");
  await tab.seesNo("Cannot reach");
  assert.equal(await tab.role("textbox", "New task").inputValue(), "Typed before the crash");
});

test("the list is paged", async () => {
  await Promise.all(Array.from({ length: 26 }, (_, i) => demo.declare({ title: `Paged ${i}` })));
  await tab.go("/incidents?q=paged");
  const rows = tab.role("list", "Incidents").getByRole("listitem");
  await until("a full page", async () => (await rows.count()) === 25);
  await tab.press("Next");
  await until("the last page", async () => (await rows.count()) === 1);
});

test("no page has logged an error", () => assert.deepEqual(world.problems, []));
