// Three peers create tickets in the real Gitea, through a proxy that can hold back an answer.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { muster } from "../browser/support/demo.mjs";
import { Gitea } from "../browser/support/gitea.mjs";
import { startJoinedCluster } from "../browser/support/joined_cluster.mjs";
import { listen } from "../browser/support/providers.mjs";
import { run, until } from "./support.mjs";

const ISSUES = "/repos/ops/follow-ups/issues";

const gitea = await Gitea.start();
after(() => gitea.stop());
await gitea.call("POST", "/user/repos", { name: "follow-ups" });
await gitea.call("POST", ISSUES, { title: "Older than Muster" });

let holdsAnswer = false;
async function forward(request, body, response) {
  const { method, url, headers } = request;
  const answer = await fetch(gitea.url + url, {
    method,
    headers: { Authorization: headers.authorization, "Content-Type": "application/json" },
    body: body || undefined,
  });
  const text = await answer.text();
  if (!holdsAnswer || method !== "POST") response.writeHead(answer.status).end(text);
}
const proxy = await listen((request, body, response) => {
  forward(request, body, response).catch(() => response.destroy());
  return false;
});
after(proxy.close);

const peers = await startJoinedCluster({});
after(() => Promise.all(peers.map((peer) => peer.stop())));

async function setTracker(token) {
  const file = join(gitea.folder, "muster.token");
  writeFileSync(file, token, { mode: 0o600 });
  await muster(
    ...["settings", "set", "tracker", "kind=gitea", `url=${proxy.url}`, "project=ops/follow-ups"],
    ...[`token_file=${file}`, "--wait", "all", "--config", peers[0].config],
  );
}

const allPeersTest = (wanted) =>
  until(`the test to say ${wanted}`, async () => {
    const results = await Promise.all(
      peers.map((peer) => peer.call("POST", "/api/v1/tracker/test")),
    );
    return results.every(({ message }) => wanted.test(message)) && results[0];
  });

const { incident } = await peers[0].call("POST", "/api/v1/incidents", { title: "Shop down" });
const tasks = `/api/v1/incidents/${incident.id}/tasks`;
const add = async (task) => (await peers[0].call("POST", tasks, task)).task.number;
const ask = (number) => peers[0].call("POST", `${tasks}/${number}/ticket`, {});
const taskOn = (peer, number, wanted) =>
  until(`task ${number} on ${peer.name}`, async () =>
    (await peer.call("GET", tasks)).tasks.find((task) => task.number === number && wanted(task)),
  );
const hasTicket = ({ ticket }) => ticket?.state === "created";
const issues = () => gitea.call("GET", `${ISSUES}?state=all`);

test("the test and a task show why Gitea refuses a token", async () => {
  await setTracker("0".repeat(40));
  assert.equal((await allPeersTest(/HTTP 401: .*(token|user)/)).ok, false);
  await ask(await add({ text: "Add a retry", due: "2099-03-01" }));
  const { ticket } = await taskOn(peers[1], "1", ({ ticket }) => ticket?.state === "refused");
  assert.match(ticket.reason, /Gitea refuses the token with HTTP 401/);
});

test("with a new token, the same task gets its ticket", async () => {
  await setTracker(gitea.token);
  assert.equal((await allPeersTest(/accepts the token/)).ok, true);
  await ask("1");
  const { ticket } = await taskOn(peers[2], "1", hasTicket);
  const [issue] = await issues();
  assert.deepEqual(ticket.links, [{ url: issue.html_url, name: "#2" }]);
  assert.equal(issue.title, "Add a retry");
  assert.match(issue.due_date, /^2099-03-01/);
});

test("a task's text mentions nobody, and refers to no issue", async () => {
  await run("gitea", [
    ...["--config", join(gitea.folder, "app.ini"), "--work-path", gitea.folder],
    ...["admin", "user", "create", "--username", "ann", "--email", "ann@example.com"],
    "--random-password",
  ]);
  const text = "#1 @ann ` ops/follow-ups#1 <img src=x> **bold**\n\n/close\ncloses #1";
  const number = await add({ text });
  await ask(number);
  await taskOn(peers[0], number, hasTicket);
  const references = async () => (await gitea.call("GET", `${ISSUES}/1/timeline`))?.length ?? 0;
  assert.equal(await references(), 0);
  assert.deepEqual(await gitea.call("GET", `${ISSUES}?mentioned_by=ann`), []);

  // Without Muster's escaping, Gitea does find both.
  await gitea.call("POST", ISSUES, { title: text.split("\n")[0], body: text });
  assert.notEqual(await references(), 0);
  assert.equal((await gitea.call("GET", `${ISSUES}?mentioned_by=ann`)).length, 1);
});

test("a peer is killed during the creation, and another finds the ticket", async () => {
  holdsAnswer = true;
  const number = await add({ text: "Survive a crash" });
  await ask(number);
  const matching = async () => (await issues()).filter(({ title }) => title === "Survive a crash");
  const issue = await until("the issue", async () => (await matching())[0]);

  // The peer that has recorded the first tickets is the sender.
  const created = async (peer) => {
    const headers = { Authorization: `Bearer ${peer.token}` };
    const metrics = await (await fetch(`${peer.url}/metrics`, { headers })).text();
    return Number(/^muster_tickets_created_total (\d+)/m.exec(metrics)?.[1]);
  };
  const sender = peers[(await Promise.all(peers.map(created))).indexOf(2)];
  await sender.kill();
  holdsAnswer = false;
  const survivor = peers.find((peer) => peer !== sender);
  const { ticket } = await taskOn(survivor, number, hasTicket);
  assert.deepEqual(ticket.links, [{ url: issue.html_url, name: `#${issue.number}` }]);

  await sender.start();
  await gitea.call("PATCH", `${ISSUES}/${issue.number}`, { state: "closed" });
  await taskOn(survivor, number, ({ status }) => status === "done");
  await taskOn(sender, number, ({ status }) => status === "done");
  await taskOn(sender, "1", ({ finished }) => !finished);
  assert.equal((await matching()).length, 1);
});

test("the console's routes change and remove the tracker", async () => {
  await peers[1].call("PATCH", "/api/v1/tracker?wait=all", { project: "ops/unknown" });
  await allPeersTest(/HTTP 404/);
  await peers[2].call("DELETE", "/api/v1/tracker?wait=all");
  await allPeersTest(/No tracker is set/);
  assert.equal((await peers[0].call("GET", "/api/v1/tracker")).tracker, null);
});
