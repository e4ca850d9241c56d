// The editors of playbooks and fields, and the examples that ship with Muster.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { World } from "./support/browser.mjs";
import { muster } from "./support/demo.mjs";
import { startSinglePeer } from "./support/joined_cluster.mjs";

const EXAMPLES = fileURLToPath(new URL("../../node/deploy/playbooks.yaml", import.meta.url));
const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
let world, peer, tab;

const stored = async (section) =>
  (await peer.call("GET", `/api/v1/configuration?section=${section}`)).value;
const saveButton = (title) => tab.role("region", title).getByRole("button", { name: "Save" });

async function save(title) {
  assert.deepEqual(await tab.accessibilityFindings(), []);
  const width = await tab.page.evaluate(() => document.documentElement.scrollWidth);
  assert.equal(width, PHONE.viewport.width);
  await saveButton(title).click();
  await tab.sees(`${title} saved.`);
}

async function open(path) {
  await tab.go(path);
  await tab.page.reload(); // Drops the drafts and messages of the previous test.
}

async function addTo(label, choice) {
  await tab.role("button", `Add to: ${label}`).last().click();
  await tab.role("dialog", label).getByRole("button", { name: choice }).click();
}

before(async () => {
  [world, peer] = await Promise.all([World.withoutDemo(), startSinglePeer({})]);
  tab = await world.visit(`${peer.url}/ui/`, PHONE);
  await tab.signIn(peer.token);
});

after(async () => {
  await Promise.all([world?.stop(), peer?.stop()]);
  assert.deepEqual(world.problems, []);
});

test("the shipped file applies to an empty cluster, and has the editor's examples", async () => {
  await muster("apply", EXAMPLES, "--strict", "--config", peer.config);
  const shipped = await stored("playbooks");
  assert.deepEqual(Object.keys(shipped), ["major", "security", "wrap-up"]);
  await peer.call("POST", "/apply?prune=true", { playbooks: {} });
  await open("/settings/playbooks");
  const offers = tab.role("group", "Examples").getByRole("button");
  await offers.first().waitFor();
  assert.equal(await offers.count(), 3);
  for (let count = 0; count < 3; ++count) await offers.first().click();
  await save("Playbooks");
  assert.deepEqual(await stored("playbooks"), shipped);
});

test("each example runs when it says", async () => {
  const api = (method, path, body) => peer.call(method, `/api/v1/incidents${path}`, body);
  const path = `/${(await api("POST", "", { title: "Leaked key", severity: "3" })).incident.id}`;
  await tab.go(`/incidents${path}`);
  await tab.sees("No tasks yet.");
  await tab.choose("Type", "security");
  await tab.sees("0 of 4 finished");
  await tab.choose("Severity", "SEV1");
  await tab.sees("0 of 8 finished");
  await tab.press("Resolve");
  await tab.sees("0 of 10 finished");
  await tab.sees(/Write the postmortem of incident \w/, "Tasks");
});

test("a playbook is written in the form", async () => {
  const layers = [{ start: "2026-01-05T09:00", period: "1 week", participants: ["ann"] }];
  await peer.call("POST", "/apply?prune=true", {
    people: { ann: { name: "Ann Lee" } },
    teams: { db: { name: "Databases", members: ["ann"] } },
    schedules: { days: { layers } },
    playbooks: {},
  });
  await open("/settings/playbooks");
  await tab.press("Add a playbook");
  await tab.fill("Name", "Database");
  await saveButton("Playbooks").click();
  await tab.sees("Database: give it a task");
  await tab.fill("Conditions, one on each line", "service=db-*\nregion!=asia");
  await tab.sees("does not ask for region");
  await tab.role("combobox", "Page").selectOption("days");
  await tab.fill("Ask for an update every", "20 minutes");
  await addTo("Invite, without waking them", "The team Databases");
  await addTo("Invite, without waking them", "Ann Lee");
  await tab.press("Add a link");
  await tab.fill("Title", "Runbook");
  await tab.fill("Address", "https://wiki.example.com/${service}");
  await tab.press("Add a task");
  await tab.fill("Task", "Check the lag");
  await addTo("Goes to", "The lead");
  await addTo("Goes to", "Another role");
  await tab.fill("Role", "DBA");
  await tab.press("Add");
  await save("Playbooks");
  assert.deepEqual(await stored("playbooks"), {
    database: {
      match: { service: "db-*", region: { not: "asia" } },
      page: "days",
      update_every: "20 minutes",
      invite: [{ team: "db" }, "P-ann"],
      links: [{ title: "Runbook", url: "https://wiki.example.com/${service}" }],
      tasks: [{ text: "Check the lag", role: "dba" }],
    },
  });
});

test("an edit keeps everything else, also what the form does not show", async () => {
  const playbooks = {
    all: { match: {}, announce: ["C012AB3CD"], call: "https://meet.example.com/${incident}" },
    odd: {
      match: { zone: "", host: { is: ["a"], not_regex: "b.+" } },
      invite: [{ on_call: "days" }],
      tasks: ["Look", { text: "Two\nlines", assignees: ["P-ann"], on_call: true }],
    },
  };
  await peer.call("POST", "/apply?prune=true", { playbooks });
  await open("/settings/playbooks");
  await tab.sees("Runs for every incident.");
  await tab.press("Edit odd");
  await tab.role("textbox", "Task").first().fill("Look twice");
  await save("Playbooks");
  playbooks.odd.tasks[0] = "Look twice";
  assert.deepEqual(await stored("playbooks"), playbooks);
});

test("a field is added, and the form for declaring asks for it", async () => {
  const [type] = await stored("fields");
  await open("/settings/incidents/fields");
  await tab.press("Add a field");
  const added = tab.role("group", "field 2");
  await added.getByLabel("Label").fill("Data center");
  await added.getByLabel("Choices").fill("Paris\n\n New York \n");
  await save("Fields");
  assert.deepEqual(await stored("fields"), [
    type,
    { name: "data-center", label: "Data center", choices: ["Paris", "New York"] },
  ]);
  await tab.go("/incidents");
  await tab.press("Declare incident");
  await tab.fill("Title", "No power");
  await tab.role("combobox", "Data center").selectOption("New York");
  await tab.press("Declare");
  await tab.sees("Data center: New York");
});
