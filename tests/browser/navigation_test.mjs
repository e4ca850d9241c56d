// Finding one's way: the tabs, old addresses, the command menu, and screens that are still empty.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { World } from "./support/browser.mjs";
import { Rack, SUMMARY } from "./support/rack.mjs";
import { WIDTHS, checkScreen } from "./support/screens.mjs";
import { until } from "./support/waiting.mjs";

const TABS_MAX = 5;
// An address of an earlier release, the one that it leads to, and a part of that screen.
const OLD_SETTINGS = [
  ["severities", "incidents/severities", "Severities"],
  ["playbooks", "incidents/playbooks", "Playbooks"],
  ["reviews", "incidents/reviews", "Ticket tracker"],
  ["sources", "alerts/monitors", "Monitors"],
  ["heartbeats", "alerts/heartbeats", "Heartbeats"],
  ["safeguards", "paging/safeguards", "Safeguards"],
  ["providers", "paging/providers", "Providers"],
  ["rooms", "paging/rooms", "Rooms"],
  ["status", "status", "Status page"],
  ["tokens", "tokens", "Tokens"],
];
let world, rack, tab, options;

const isAt = (path, who = tab) =>
  until(`the address ${path}`, () => new URL(who.page.url()).hash.startsWith(`#${path}`));
const option = (name, who = tab) => who.role("listbox", "Results").getByRole("option", { name });

async function search(text, who = tab) {
  await who.press("Find anything");
  await who.role("combobox", "Find anything").fill(text);
}

before(async () => (world = await World.withoutDemo()));
after(() => world.stop());

async function emptyScreens() {
  for (const path of ["/incidents", "/alerts", "/alerts/past", "/status", "/"]) {
    await tab.go(path);
    await tab.page.locator(".empty > .button").waitFor();
    await checkScreen(tab);
    assert.ok((await tab.page.locator("main .primary").count()) <= 1, path);
  }
  await tab.role("link", "Set up a team").click();
  await isAt("/on-call/start");
  await tab.go("/status");
  await tab.role("link", "Set up a status page").click();
  await tab.role("checkbox", "Publish a status page").waitFor();
}

async function fewTabs() {
  await rack.setUp();
  await tab.page.close();
  tab = await rack.signIn(world, "maria", options);
  const links = tab.role("navigation", "Sections").locator("a");
  const paths = await links.evaluateAll((all) => all.map(({ hash }) => hash.slice(1)));
  assert.equal(paths.length, 9);
  for (const path of paths) {
    await tab.go(path);
    await tab.page
      .locator(`nav a[href="#${path}"][aria-current]`)
      .first()
      .waitFor({ state: "attached" });
    await checkScreen(tab);
    assert.ok((await tab.page.locator(".tabs a").count()) <= TABS_MAX, path);
  }
}

async function duties() {
  const day = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
  await rack.api("POST", "/people/maria/away", {
    start: day(1),
    end: day(1),
  });
  await rack.api("POST", "/people/priya/away", { start: day(2), end: day(3) });
  await tab.go("/");
  const card = tab.role("region", "Your duties");
  await tab.sees("Priya Nair asks for cover", "Your duties");
  const text = await card.innerText();
  assert.match(text, /Backup for Payments Primary\s+Until (Mon|Tue|Wed|Thu|Fri|Sat|Sun) .*\s+Now/);
  assert.match(text, /\sAway\s+\w{3} \d+ \w{3}.* to /);
  await checkScreen(tab);
  await card.getByRole("link", { name: "I am away" }).click();
  await tab.role("dialog").waitFor();
  await tab.page.keyboard.press("Escape");
}

async function settings() {
  await tab.go("/settings");
  const names = ["Incidents", "Alerts", "Paging", "Status page", "Tokens"];
  await tab.sees("4 levels");
  const tabs = tab.role("navigation", "Settings").getByRole("link");
  assert.deepEqual(await tabs.allTextContents(), names);
  await tab.go("/settings/alerts");
  await tab.sees("1 rule");
  assert.equal(await tab.role("main").getByRole("textbox").count(), 0);
  await checkScreen(tab);
  await tab.rowLink("Alert rules").click();
  await tab.role("region", "Alert rules").waitFor();
  for (const [old, present, region] of OLD_SETTINGS) {
    await tab.go(`/settings/${old}`);
    await tab.role("region", region).waitFor();
    await isAt(`/settings/${present}`);
    await checkScreen(tab);
  }
}

async function looseHeartbeats() {
  const heartbeats = { backup: { every: "1d" }, export: { every: "1h", service: "checkout" } };
  await rack.peer.call("POST", "/apply", { heartbeats });
  await tab.go("/settings/alerts");
  await tab.sees("1 heartbeat");
  await tab.rowLink("Heartbeats").click();
  await tab.fill("Every", "2d");
  await tab.press("Save");
  await tab.sees("Heartbeats saved.");
  const { value } = await rack.api("GET", "/configuration?section=heartbeats");
  assert.deepEqual([value.backup.every, value.export.service], ["2d", "checkout"]);
}

async function findsEverything() {
  await rack.send("NodeDown", 20);
  const { incident } = await rack.api("POST", "/incidents", { title: "Login <b>fails</b>" });
  await rack.api("POST", `/incidents/${incident.id}/tasks`, { text: "Rotate the certificate" });
  const cases = [
    ["insig", /^Insights Screen/, "/insights"],
    ["fallback", /^Safeguards .*Setting/, "/settings/paging/safeguards"],
    ["holiday", /^I am away/, "/on-call/me"],
    ["login", /^Login <b>fails<\/b> .*Incident/, `/incidents/${incident.id}`],
    ["node-17", new RegExp(`^${SUMMARY} .*20 alerts`), "/alerts/"],
    ["checkout api", /^Checkout API Service/, "/on-call/services/checkout"],
    ["primary", /^Payments Primary On call: Priya Nair/, "/on-call?schedule=primary"],
    ["escal", /^Payments Escalation Policy/, "/on-call/policies/escalation"],
    ["PRÍYA", /^Priya Nair Person/, "/on-call/people/priya"],
    ["team pay", /^Payments Team/, "/on-call/teams/payments"],
    ["rotate", /^Rotate the certificate .*Task/, `/incidents/${incident.id}`],
    ["set up", /^Set up a team/, "/on-call/start"],
  ];
  for (const [text, name, path] of cases) {
    await search(text);
    await option(name).click();
    await isAt(path);
    if (text === "holiday")
      await tab.role("dialog").getByRole("button", { name: "Cancel" }).click();
  }
  await search("pay");
  await option(/^Payments Team/).waitFor();
  await checkScreen(tab);
  await tab.role("combobox", "Find anything").fill("(no such thing");
  await tab.sees("Nothing matches.");
  await checkScreen(tab);
  await tab.page.keyboard.press("Escape");
}

async function byKeyboard() {
  const { keyboard } = tab.page;
  await tab.go("/incidents");
  await tab.role("searchbox", "Search incidents").focus();
  await keyboard.press("Control+k");
  await option(/^Declare an incident/).waitFor();
  await keyboard.press("ArrowDown");
  await keyboard.press("Enter");
  await tab
    .role("dialog", "Page someone")
    .getByRole("option", { name: "SEV1" })
    .waitFor({ state: "attached" });
  await keyboard.press("Meta+k"); // It must not hide a form.
  assert.equal(await tab.role("dialog").count(), 1);
  await keyboard.press("Escape");
  await tab.role("main").focus();
  await keyboard.press("?");
  for (const text of ["Find anything", "Select the row", "Acknowledge the row", "Snooze the row"]) {
    await tab.role("dialog", "Keyboard shortcuts").getByText(text).waitFor();
  }
  await keyboard.press("Escape");
}

async function onlyWhatIsAllowed() {
  const jonas = await rack.signIn(world, "jonas", options);
  await search("safeguards", jonas);
  await jonas.sees("Nothing matches.");
  await jonas.role("combobox", "Find anything").fill("escal");
  await option(/^Payments Escalation/, jonas).click();
  await isAt("/on-call/policies", jonas);
  await checkScreen(jonas);
  await jonas.page.close();
}

async function reviewAndStatus() {
  const { incident } = await rack.api("POST", "/incidents", { title: "Search is stale" });
  await tab.go(`/incidents/${incident.id}`);
  await tab.fill("New task", "Reindex @priya");
  await tab.page.keyboard.press("Enter");
  await tab.role("log", "Messages").getByText("Added #1").waitFor();
  assert.doesNotMatch(await tab.role("log", "Messages").innerText(), /[*`]/);
  await rack.api("PATCH", `/incidents/${incident.id}`, { phase: "resolved" });
  await tab.go("/incidents?q=stale");
  await tab.sees("Postmortem due");
  await tab.go(`/incidents/${incident.id}/postmortem`);
  await tab.sees("Reindex", "Key events");
  await checkScreen(tab);

  const status_page = {
    title: "Acme",
    url: `${rack.peer.url}/ui/status`,
    components: { api: "API" },
  };
  await rack.peer.call("POST", "/apply", { status_page });
  await tab.go("/status");
  await tab.press("Publish an incident");
  await tab.fill("Public title", "Payments fail");
  await tab.fill("Message for customers", "We are on it.");
  await tab.press("Preview");
  await tab.sees("No component is marked.");
  await checkScreen(tab);
  await tab.press("Choose what is affected");
  await tab.role("combobox", "API").selectOption("partial_outage");
  await tab.press("Preview");
  await tab.role("button", "Publish").waitFor();
  await tab.seesNo("No component is marked.");
}

for (const [width, window] of Object.entries(WIDTHS)) {
  describe(`at ${width} pixels`, () => {
    before(async () => {
      options = window;
      rack = await Rack.start();
      tab = await world.visit(`${rack.peer.url}/ui/`, options);
      await tab.signIn(rack.peer.token);
    });
    after(() => Promise.all([tab?.page.close(), rack?.stop()]));

    test("each empty screen has a button, and Home leads to setting up a team", emptyScreens);
    test("no section has more than five tabs", fewTabs);
    test("Home has the backup duty, absences and requests for cover", duties);
    test("Settings opens on summaries, and old addresses lead to their editors", settings);
    test("editing the heartbeats without a service keeps the others", looseHeartbeats);
    test("the command menu finds each kind of thing", findsEverything);
    test("the command menu works by keyboard, and ? lists the keys", byKeyboard);
    test("the command menu offers a responder no settings", onlyWhatIsAllowed);
    test(
      "a due postmortem shows its timeline, and a status asks what is affected",
      reviewAndStatus,
    );
  });
}
