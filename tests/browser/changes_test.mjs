// An operator changes a cluster's setup in the browser and on the command line.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { muster } from "./support/demo.mjs";
import { joinPeer, linked, startSinglePeer } from "./support/joined_cluster.mjs";
import { Ntfy, listen } from "./support/providers.mjs";
import { until } from "./support/waiting.mjs";

const ALERTS = 600; // More than one slice of a preview.
const posts = [];
let world, ntfy, receiver, first, second, tab;

const stored = async (section) =>
  (await first.call("GET", `/api/v1/configuration?section=${section}`)).value;
const pushed = (topic, text) =>
  until(text, async () => (await ntfy.events(topic)).some(({ title }) => title.includes(text)));
const confirm = (name) => tab.role("dialog").getByRole("button", { name, exact: true }).click();
const command = (...words) => muster(...words, "--config", first.config);

async function save(text) {
  assert.deepEqual(await tab.accessibilityFindings(), []);
  await tab.press("Save");
  await tab.sees(text);
}

before(async () => {
  [world, ntfy, first] = await Promise.all([
    World.withoutDemo(),
    Ntfy.start(),
    startSinglePeer({}),
  ]);
  receiver = await listen((request, body, response) => {
    posts.push(body);
    response.end(JSON.stringify({ status: 1, receipt: "r1" })); // As Pushover answers.
    return false;
  });
  await first.call("POST", "/apply", {
    people: { ann: { name: "Ann Lee", contacts: [{ ntfy: "ann" }] } },
    policies: { web: { steps: [{ notify: [{ person: "ann" }] }] } },
    services: { shop: { policy: "web" } },
    alerts: { rules: [{ service: "shop" }] },
  });
  tab = await world.visit(`${first.url}/ui/#/cluster`);
  await tab.signIn(first.token);
});

after(async () => {
  await Promise.all([world, ntfy, first, second].map((one) => one?.stop()));
  await receiver?.close();
  assert.deepEqual(world.problems, []);
});

test("Health asks for a provider, which is set and tested", async () => {
  await tab.sees("People have ntfy contacts, but this peer cannot send to them", "Health");
  await tab.go("/settings/providers");
  await tab.press("Set up ntfy");
  await tab.fill("Server", ntfy.url);
  await save("Set for the cluster");
  await tab.press("Test ntfy");
  await tab.fill("Topic", "trial");
  await tab.press("Send");
  await pushed("trial", "Test page");
});

test("one command sets and tests a provider, and shows no secret", async () => {
  const file = join(first.folder, "token");
  writeFileSync(file, "\uFEFFmade-up-token\r\n");
  const set = ["providers", "set", "pushover", `url=${receiver.url}`];
  await assert.rejects(command(...set, "token=abc"), /token_file=FILE/);
  await command(...set, `token_file=${file}`, "--test", "u".repeat(30));
  assert.match(posts.pop(), /token=made-up-token(&|$)/);
  const shown = (await command("providers", "list")) + (await command("config", "dump"));
  assert.match(shown, /token=\(hidden\)/);
  assert.doesNotMatch(shown + first.output, /made-up-token/);
  await command("providers", "remove", "pushover");
});

test("a route that silences urgent alerts is questioned, and refused in CI", async () => {
  const alerts = Array.from({ length: ALERTS }, (_, index) => ({
    status: "firing",
    startsAt: new Date().toISOString(),
    labels: { alertname: "DiskFull", instance: `db-${index}`, severity: "error", env: "prod" },
  }));
  await first.call("POST", "/api/v1/alerts/alertmanager", { groupKey: "disks", alerts });
  await tab.go("/on-call/services/shop/edit");
  await tab.page.getByText("Routes", { exact: true }).click();
  await tab.press("Add a route");
  await tab.fill("Labels to match", "env!=staging");
  await tab.role("checkbox", "Page nobody").check();
  await save(/600 urgent alerts of shop, such as "DiskFull.*", would page nobody/);
  await confirm("Cancel");
  assert.equal((await stored("services")).shop.routes, undefined);
  await tab.fill("Labels to match", "env=staging");
  await tab.fill("Display name", "Web shop");
  await save("The service Web shop is saved.");
  const { routes } = (await stored("services")).shop;
  assert.deepEqual(routes, [{ match: { env: "staging" }, notify: false }]);

  const file = join(first.folder, "muster.yaml");
  writeFileSync(file, "services: {shop: {policy: web, trial: true}}");
  assert.match(await command("apply", file, "--dry-run"), /^! 600 urgent alerts of shop/m);
  await assert.rejects(command("apply", file, "--strict"), /would silence urgent alerts/);
});

test("a policy in use can be renamed, but not deleted", async () => {
  await tab.go("/on-call/policies/web");
  await tab.press("Delete");
  await tab.sees("still used by the service shop");
  await tab.press("Rename");
  await tab.role("dialog").getByRole("textbox").fill("Front end");
  await confirm("Rename");
  await tab.sees("The policy web is now front-end.");
  assert.equal((await stored("services")).shop.policy, "front-end");
});

test("a window is for a service, and counts its alerts", async () => {
  await tab.go("/on-call/services/shop");
  await tab.press("Add a window");
  await tab.fill("Labels to match", "env=prod");
  await tab.sees("It matches 600 firing alerts now.");
  await tab.press("Hold pages");
  await tab.sees("Alerts with env=prod of Web shop", "Maintenance");
});

test("a room, the status page and another person's contacts are edited", async () => {
  await tab.go("/settings/rooms");
  await tab.press("Add a room");
  await tab.fill("Name", "ops");
  await tab.fill("Address of its webhook", `${receiver.url}/hook`);
  await save("Rooms saved.");
  await tab.press("Send a test page");
  await until("the room's test", () => posts.some((body) => body.includes("Test page")));

  assert.equal((await fetch(`${first.url}/ui/status`)).status, 404);
  await tab.go("/settings/status");
  await tab.role("checkbox", "Publish a status page").check();
  await tab.fill("Title", "Acme Status");
  await tab.press("Add a component");
  await tab.fill("Name", "Checkout");
  await save("Status page saved.");
  await (await world.visit(`${first.url}/ui/status`)).sees("Checkout");

  await tab.go("/on-call/people/ann");
  await tab.fill("Topic", "ann-new");
  await tab.role("region", "Their contacts").getByRole("button", { name: "Save" }).click();
  await tab.sees("Their contacts are saved.");
});

test("a peer that joins later pushes when the first one is gone", async () => {
  await first.kill("SIGINT");
  first.edit((config) => (config.admin.public_url = "https://muster.localhost"));
  await first.start();
  second = await joinPeer(first, "b");
  await linked([first, second]);
  await until("its data", async () => (await fetch(`${second.url}/readyz?for=alerts`)).ok);
  assert.doesNotMatch(readFileSync(second.config, "utf8"), /ntfy/);
  await first.kill("SIGKILL");
  await second.call("POST", "/api/v1/alerts/generic", { title: "Queue is stuck" });
  await pushed("ann-new", "Web shop: Queue is stuck");
  assert.match(JSON.stringify((await ntfy.events("ann-new")).at(-1)), /https:\/\/muster\.localhost\//);
});
