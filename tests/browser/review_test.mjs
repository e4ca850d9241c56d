// The pages for after an incident, and the Settings page.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { until } from "./support/waiting.mjs";

let world, demo, ann, operator, path;

before(async () => {
  world = await World.start();
  ({ demo } = world);
  path = await demo.declare({ title: "Checkout is down", severity: "1", lead: "U0ANN" });
  await demo.api(1, "POST", `${path}/tasks`, { text: "Raise the pool size", assignees: ["U0ANN"] });
  await demo.api(1, "POST", `${path}/tasks`, { text: "Write a runbook", due: "2026-01-05" });
  await demo.api(1, "POST", `${path}/timeline`, { text: "The pgbouncer pool ran dry" });
  await demo.api(1, "PATCH", path, { phase: "resolved" });
  await demo.declare({ title: "Search is slow", severity: "3" });
  const secret = await demo.declare({ title: "Leaked key", severity: "1", private: true });
  await demo.api(1, "POST", `${secret}/tasks`, { text: "Rotate the pgbouncer password" });
  await demo.api(1, "PATCH", secret, { phase: "resolved" });
  ann = await world.openAsUser("ann", 1);
  operator = await world.openAsOperator(1);
});

after(() => world.stop());

const stored = async (name) => (await demo.api(1, "GET", `/configuration?section=${name}`)).value;
const rows = (tab) => tab.role("list", "Incidents").getByRole("link").allInnerTexts();
const lists = (tab, titles) => until(`${titles}`, async () => `${await rows(tab)}` === `${titles}`);

test("a postmortem is written, reviewed and downloaded", async () => {
  await ann.go(`${path}/postmortem`);
  await ann.press("Write the cause");
  await ann.page.keyboard.type("The pool was *halved*:\n\n1. a deploy\n2. no alert");
  await demo.api(1, "PATCH", `${path}/postmortem`, { cause: "A bad default." });
  await ann.sees("Saving keeps both versions.");
  await ann.press("Save");
  await ann.sees("A bad default.", "Cause");
  await ann.press("Use only this version, by ann");
  await ann.press("Save");
  await ann.role("button", "Edit the cause").waitFor();
  const cause = ann.role("region", "Cause");
  assert.equal(await cause.locator("em").innerText(), "halved");
  assert.deepEqual(await cause.getByRole("listitem").allInnerTexts(), ["a deploy", "no alert"]);

  await ann.press("Write the impact");
  await ann.page.keyboard.type("Not saved");
  await ann.press("Cancel");
  await ann.press("Keep editing");
  await ann.role("link", "Download").click();
  await ann.sees("The file leaves out the text that you have not saved.");
  await ann.press("Sign out");
  await ann.sees("Signing out discards what you have not saved.");
  await ann.page.keyboard.press("Escape");
  assert.equal(await ann.role("textbox", "Impact").inputValue(), "Not saved");
  await ann.press("Cancel");
  await ann.press("Discard");
  await ann.role("button", "Write the impact").waitFor();

  await ann.role("checkbox", /pool ran dry/).click();
  await ann.page.getByRole("checkbox", { name: /pool ran dry/, checked: true }).waitFor();
  await ann.press("Finish choosing");
  assert.equal(await ann.role("region", "Key events").getByRole("listitem").count(), 1);
  await ann.press("In review");
  await ann.page.getByRole("button", { name: "In review", pressed: true }).waitFor();
  await ann.sees("Write a runbook", "Follow-ups");
  const download = ann.page.waitForEvent("download");
  await ann.role("link", "Download").click();
  const markdown = await readFile(await (await download).path(), "utf8");
  assert.match(markdown, /The pool was \*halved\*/);
  assert.doesNotMatch(markdown, /A bad default/);
});

test("a search shows what matched, and nothing private", async () => {
  await ann.go("/incidents?q=PGBouncer");
  await ann.sees(/Note: The pgbouncer pool ran dry/);
  assert.deepEqual(await rows(ann), ["Checkout is down"]);
  assert.equal(await ann.page.locator("mark").innerText(), "pgbouncer");
  await operator.go("/incidents?q=pgbouncer");
  await operator.sees("Task #1: Rotate the pgbouncer password");
});

test("a responder's figures link to their incidents", async () => {
  const figure = (name) => ann.page.locator(".stat", { hasText: name }).getByRole("link").first();
  await ann.go("/insights");
  assert.equal(await figure(/^Incidents/).innerText(), "2");
  assert.equal(await ann.role("heading", "Read models").count(), 0);
  await figure("Time to resolve").click();
  await lists(ann, ["Checkout is down"]);
  await ann.go("/insights");
  await ann
    .role("group", /week and severity table/)
    .getByRole("link")
    .nth(1)
    .click();
  await lists(ann, ["Search is slow"]);
  await ann.go("/insights");
  await figure("Overdue").click();
  await ann.sees("Overdue: 5 Jan", "Follow-ups");
  assert.equal(await ann.role("table", "Follow-ups").getByRole("row").count(), 2);
});

test("follow-ups get an owner and a date, and are finished", async () => {
  await ann.press("All open");
  await ann.sees("2 open", "Follow-ups");
  await ann.choose("Assignees of #2", "(you)");
  await ann.sees("Write a runbook", "My tasks");
  const mine = ann.role("region", "My tasks");
  await mine.getByRole("button", { name: /^Due date of #1/ }).click();
  await ann.press("Choose a date…");
  await ann.page.getByLabel("Date", { exact: true }).fill("2099-03-01");
  await ann.press("Save");
  await ann.sees("Due 1 Mar", "My tasks");
  await mine.getByRole("button", { name: "Done: Write a runbook" }).click();
  await ann.sees("1 open", "Follow-ups");
  await ann.press("Undo");
  await ann.sees("2 open", "Follow-ups");
});

async function openSettings(tab, part) {
  await operator.go("/settings");
  await operator.role("navigation", "Settings").getByRole("link", { name: tab }).click();
  await operator.rowLink(part).click();
}

test("severities are validated, and a concurrent edit is noticed", async () => {
  await ann.go("/settings");
  await ann.sees("Settings needs the operator role.");
  await openSettings("Incidents", "Severities");
  const second = operator.role("group", "severity 2");
  await second.getByLabel("Label").fill("SEV1");
  const save = operator.role("region", "Severities").getByRole("button", { name: "Save" });
  await save.click();
  await operator.sees("Severity 2: another severity has the same name or label");
  await second.getByLabel("Label").fill("Major");
  await demo.admin(1, "POST", "/apply", { settings: { channel_prefix: "fire-" } });
  await save.click();
  await operator.sees("Nothing was saved.");
  assert.deepEqual(await stored("settings"), { channel_prefix: "fire-" });
  await operator.press("Replace it with mine");
  await operator.sees("Severities saved.");
  const { channel_prefix, severities } = await stored("settings");
  assert.deepEqual([channel_prefix, severities[1]], ["fire-", { name: "2", label: "Major" }]);
});

test("a playbook is added and another is removed", async () => {
  await demo.admin(1, "POST", "/apply", { playbooks: { old: { tasks: ["Look"] } } });
  await openSettings("Incidents", "Playbooks");
  await operator.press("Remove old");
  await operator.press("Remove outage");
  await operator
    .role("group", "playbook 1")
    .getByRole("button", { name: /^Remove/ })
    .click();
  await operator.press("Add a playbook");
  await operator.fill("Name", "Database");
  await operator.press("Add a task");
  await operator.fill("Task", "Check the lag");
  await operator.role("checkbox", "Major").click();
  await operator.press("Add to: Goes to");
  await operator.role("dialog", "Goes to").getByRole("button", { name: "ann" }).click();
  await operator.press("Save");
  await operator.sees("Playbooks saved.");
  assert.deepEqual(await stored("playbooks"), {
    database: { severities: ["2"], tasks: [{ text: "Check the lag", assignees: ["U0ANN"] }] },
  });
});

test("alert rules are tried before they are saved, and keep what the form lacks", async () => {
  const match = { team: ["db", " odd"], zone: "", host: { not: ["a", "b"], regex: "db-.+" } };
  const first = { match, roles: { comms: "U0BOB" }, severity: "Major" };
  const alerts = { rules: [first], storm: { max_incidents: 3, minutes: 5 } };
  await demo.admin(1, "POST", "/apply", { alerts });
  await openSettings("Alerts", "Alert rules");
  await operator.press("Add a rule");
  const rule = operator.role("group", "rule 2");
  await rule.getByLabel("Labels to match").fill("service==web");
  await operator.press("Save");
  await operator.sees("Rule 2: expected NAME=VALUE");
  await rule.getByLabel("Labels to match").fill("service = web-*");
  await rule.getByLabel("Playbook").selectOption("database");
  await operator.fill("The labels of an alert", "alertname=Down\nservice=web-1");
  await operator.press("Try this alert");
  await operator.sees(/It takes rule 2\..* Playbook: database\./);
  assert.deepEqual(await stored("alerts"), alerts);
  await operator.press("Save");
  await operator.sees("Alert rules saved.");
  alerts.rules.push({ match: { service: "web-*" }, playbook: "database" });
  assert.deepEqual(await stored("alerts"), alerts);
});

test("a monitor's mapping is declared and tried on a body", async () => {
  await openSettings("Alerts", "Monitors");
  await operator.press("Add a monitor");
  await operator.fill("Name", "Pinger");
  const example = await operator.role("textbox", "Mapping").inputValue();
  await operator.fill("Mapping", "[]");
  await operator.press("Save");
  await operator.sees("Pinger: expected a JSON object");
  await operator.fill("Mapping", example);
  await operator.press("Save");
  await operator.sees("Monitors saved.");
  assert.deepEqual(await stored("sources"), { pinger: JSON.parse(example) });
  const tryBody = async (body) => {
    await operator.fill("The body that it sends", JSON.stringify(body));
    await operator.press("Try this alert");
  };
  await tryBody({ check: { id: 1, name: "Shop" }, state: "DOWN" });
  await operator.sees(/Shop is down.*integration=pinger/s, "Dry run");
  await tryBody({ check: { id: 1 }, state: "up" });
  await operator.sees("This would resolve or acknowledge an alert.");
  await tryBody({ state: "down" });
  await operator.sees("Title: is missing");
});

test("a heartbeat is edited, and keeps what the form lacks", async () => {
  const backup = { every: "1d", url: "https://example.com/backup", labels: { team: "db" } };
  await demo.admin(1, "POST", "/apply", { heartbeats: { backup } });
  await openSettings("Alerts", "Heartbeats");
  await operator.sees("/api/v1/alerts/heartbeats/backup");
  await operator.fill("Grace", "soon");
  await operator.press("Save");
  await operator.sees("Backup, grace: expected a duration");
  await operator.fill("Grace", "2h");
  await operator.press("Save");
  await operator.sees("Heartbeats saved.");
  assert.deepEqual(await stored("heartbeats"), { backup: { ...backup, grace: "2h" } });
});

test("reminders are turned off", async () => {
  await openSettings("Incidents", "Reviews and tickets");
  await operator.page.getByRole("spinbutton").fill("0");
  await operator.role("checkbox", /every week/).click();
  await operator.press("Save");
  await operator.sees("Review reminders saved.");
  assert.deepEqual(await stored("reviews"), { postmortem_days: 0, weekly_follow_ups: false });
});

test("a routing key is created, and revoking it counts its firing alerts", async () => {
  await operator.role("link", "Tokens").click();
  await operator.fill("Name", "monitor");
  await operator.role("checkbox", /routing key/).click();
  await operator.press("Create token");
  const routing_key = await operator.page.locator(".secret").innerText();
  assert.equal(routing_key.length, 32);
  const payload = { summary: "Disk is full", source: "web-1", severity: "info" };
  const body = JSON.stringify({ routing_key, event_action: "trigger", dedup_key: "disk", payload });
  assert.equal((await fetch(`${demo.url(1)}/v2/enqueue`, { method: "POST", body })).status, 202);
  const isListed = ({ token }) => token === "monitor";
  await until("the alert", async () => (await demo.api(1, "GET", "/alerts")).alerts.some(isListed));
  await operator.press("Revoke monitor");
  await operator.sees("It has 1 firing alert, which its monitor can resolve");
  await operator.press("Revoke");
  await operator.sees("The token monitor is revoked.");
});

test("a token is created and revoked", async () => {
  await operator.fill("Name", "reports");
  await operator.page.getByLabel("Role").selectOption("reader");
  await operator.press("Create token");
  await operator.role("button", "Revoke reports").waitFor();
  const headers = { Authorization: `Bearer ${await operator.page.locator(".secret").innerText()}` };
  const status = async () => (await fetch(`${demo.url(1)}/status`, { headers })).status;
  assert.equal(await status(), 200);
  await operator.press("Revoke reports");
  await operator.press("Revoke");
  await operator.sees("The token reports is revoked.");
  assert.equal(await status(), 401);
  assert.deepEqual(world.problems, []);
});
