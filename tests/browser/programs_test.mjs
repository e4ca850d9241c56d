// A CI job and an agent use three peers over HTTPS, through the Caddyfile that Muster generates.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { setDefaultCACertificates } from "node:tls";
import { promisify } from "node:util";
import { require, World } from "./support/browser.mjs";
import { Child } from "./support/child.mjs";
import { muster } from "./support/demo.mjs";
import { linked, startJoinedCluster } from "./support/joined_cluster.mjs";
import { freeAddress, listen } from "./support/providers.mjs";
import { checkScreen, WIDTHS } from "./support/screens.mjs";
import { until } from "./support/waiting.mjs";

const WORKFLOW = require("js-yaml").load(
  readFileSync(new URL("../../node/deploy/github-workflow.yaml", import.meta.url), "utf8"),
);
const caddy = new Child();
const repository = join(caddy.folder, "repository");
const authority = join(caddy.folder, "caddy/pki/authorities/local/root.crt");
const tokens = {};
let peers, phone, url;

const teamFile = (team, person, topic) => `people:
  ${person}: {name: ${person.toUpperCase()}, contacts: [{ntfy: ${topic}}]}
teams:
  ${team}: {members: [${person}]}
schedules:
  ${team}: {layers: [{start: "2020-01-06T09:00", period: 1 week, participants: [${person}]}]}
services:
  ${team}: {policy: ${team}, team: ${team}}
`;

function write(name, text) {
  const file = join(repository, "muster", name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

// Runs a step of the workflow as GitHub does, and returns its exit code and its output.
async function runStep(job, name) {
  const step = WORKFLOW.jobs[job].steps.find((one) => one.name === name);
  const env = {
    PATH: `${join(caddy.folder, "bin")}:${process.env.PATH}`,
    SSL_CERT_FILE: authority,
    GITHUB_STEP_SUMMARY: join(caddy.folder, "summary.md"),
    ADDRESS: url,
    TOKEN: tokens[step.env?.TOKEN.match(/MUSTER_(\w+)_TOKEN/)[1].toLowerCase()],
  };
  const words = ["-eo", "pipefail", "-c", step.run];
  const result = await promisify(execFile)("bash", words, { cwd: repository, env }).catch((e) => e);
  return { code: result.code ?? 0, output: result.stdout + result.stderr };
}

// Besides its local certificate, it differs from the generated file in taking turns among the
// peers, and in naming the one that has answered.
async function startCaddy() {
  const generated = await muster("proxy", "caddy", "--config", peers[0].config);
  const options = ["admin off", "auto_https disable_redirects", "skip_install_trust"];
  const file = join(caddy.folder, "Caddyfile");
  writeFileSync(
    file,
    generated
      .replace("\n{\n", `\n{\n${options.join("\n")}\ndefault_bind 127.0.0.1\n`)
      .replace("lb_policy cookie muster_peer", "lb_policy round_robin")
      .replace("{vars.peer} {\n", "{vars.peer} {\nheader_down X-Peer {vars.peer}\n"),
  );
  const homes = { XDG_CONFIG_HOME: caddy.folder, XDG_DATA_HOME: caddy.folder };
  caddy.spawn("caddy", ["run", "--config", file], homes);
  await caddy.printed(/certificate obtained successfully/);
  setDefaultCACertificates([readFileSync(authority, "utf8")]);
  await until("Caddy", () => fetch(`${url}/readyz`).then(({ ok }) => ok, () => false));
}

before(async () => {
  phone = await listen(() => {});
  peers = await startJoinedCluster({ ntfy: { url: phone.url } });
  url = `https://localhost:${(await freeAddress()).split(":")[1]}`;
  await peers[0].call("PATCH", "/settings/urls", { console: url });
  for (const role of ["planner", "operator", "scribe"]) {
    const granted = await peers[0].call("POST", "/api/v1/tokens", { name: `a-${role}`, role });
    tokens[role] = granted.token;
  }
  await startCaddy();
  mkdirSync(join(caddy.folder, "bin"));
  symlinkSync(process.env.MUSTER, join(caddy.folder, "bin/muster"));
  writeFileSync(join(caddy.folder, "bin/git"), "#!/bin/sh\necho 0123abc\n", { mode: 0o755 });
});

after(() => Promise.all([caddy.stop(), phone.close(), ...peers.map((peer) => peer.stop())]));

const schedules = async () =>
  (await peers[2].call("GET", "/api/v1/schedules")).schedules.map(({ name }) => name);

test("two teams' folders go from a pull request's preview to the cluster", async () => {
  write("pay/on-call.yaml", teamFile("pay", "ann", "topic-of-ann"));
  write("search/on-call.yaml", teamFile("search", "bob", "topic-of-bob"));
  assert.equal((await runStep("preview", "Check")).code, 0);
  const preview = await runStep("preview", "Preview");
  assert.match(preview.output, /\+ schedules\.pay.*\+ schedules\.search.*8 changes not applied/s);
  assert.doesNotMatch(preview.output, /topic-of/);
  assert.deepEqual(await schedules(), []);

  assert.match((await runStep("apply", "Apply")).output, /Applied 8 changes/);
  await until("both schedules", async () => (await schedules()).join() === "pay,search");
  assert.match((await runStep("preview", "Preview")).output, /No changes/);
});

test("a mistake fails the pull request at its line", async () => {
  const file = teamFile("search", "bob", "topic-of-bob");
  write("search/on-call.yaml", file.replace("[bob]}]", "[bbo]}]"));
  for (const name of ["Check", "Preview"]) {
    const { code, output } = await runStep("preview", name);
    assert.equal(code, 2, output);
    assert.match(output, /muster\/search\/on-call\.yaml: line 6: .*bbo/);
  }
});

async function connect(Client, Transport, options) {
  const answeredBy = [];
  const recording = async (...request) => {
    const response = await fetch(...request);
    if (request[1]?.method === "POST") answeredBy.push(response.headers.get("X-Peer"));
    return response;
  };
  const client = new Client({ name: "test", version: "1" }, options);
  const requestInit = { headers: { Authorization: `Bearer ${tokens.scribe}` } };
  const address = new URL(`${url}/api/v1/mcp`);
  await client.connect(new Transport(address, { requestInit, fetch: recording }));
  const use = async (name, args) => {
    const { content, isError } = await client.callTool({ name, arguments: args });
    return isError ? { error: content[0].text } : JSON.parse(content[0].text);
  };
  return { client, use, answeredBy };
}

const CLIENTS = {
  "@modelcontextprotocol/sdk": () =>
    connect(
      require("@modelcontextprotocol/sdk/client/index.js").Client,
      require("@modelcontextprotocol/sdk/client/streamableHttp.js").StreamableHTTPClientTransport,
    ),
  "@modelcontextprotocol/client": async () => {
    const { Client, StreamableHTTPClientTransport } = require("@modelcontextprotocol/client");
    const options = { versionNegotiation: { mode: "auto" } };
    const agent = await connect(Client, StreamableHTTPClientTransport, options);
    assert.equal(agent.client.getNegotiatedProtocolVersion(), "2026-07-28");
    return agent;
  },
};

for (const [index, [name, open]] of Object.entries(CLIENTS).entries()) {
  test(`${name} works on an incident while a peer is killed`, async () => {
    const declare = async (body) =>
      (await peers[0].call("POST", "/api/v1/incidents", body)).incident.id;
    const incident = await declare({ title: `Outage${index}`, page: "pay" });
    const hidden = await declare({ title: `Outage${index} of secrets`, private: true });
    const { client, use, answeredBy } = await open();
    assert.equal((await client.listTools()).tools.length, 11);
    const found = await use("search_incidents", { query: `outage${index}` });
    assert.deepEqual(found.incidents.map(({ id }) => id), [incident]);
    assert.match((await use("get_incident", { incident: hidden })).error, /no such incident/);
    assert.deepEqual((await use("who_is_on_call", { name: "pay" })).steps[0].people, ["ANN"]);
    const task = { incident, text: "Roll back", assignee: "bob", key: `task-${index}` };
    const added = await use("add_task", task);
    assert.notEqual(answeredBy.at(-1), answeredBy.at(-2));

    const victim = peers.find((peer) => peer.url.endsWith(answeredBy.at(-1)));
    await victim.kill();
    assert.equal((await use("add_task", task)).task.number, added.task.number);
    await use("add_note", { incident, text: "The pool is full" });
    await use("finish_task", { incident, task: added.task.number });
    const { tasks } = await until("the warning", async () => {
      const result = await use("get_incident", { incident });
      return /cut off from 1 of the 2/.test(result.warning) && result;
    });
    assert.deepEqual(tasks.map(({ status }) => status), ["done"]);
    assert.match(JSON.stringify(await use("get_timeline", { incident })), /@a-scribe[^"]*The pool/);
    await client.close();
    await victim.start();
    await linked(peers);
  });
}

test("the month's report is the same in the console, as CSV and on the command line", async (t) => {
  const month = new Date().toJSON().slice(0, 7);
  const report = (...more) =>
    muster("oncall", "report", month, "--config", peers[1].config, ...more);
  const withPages = /^ann,ANN,UTC,pay,.*,[1-9]\d*,\d+,0\.00\r$/m;
  await until("Ann's pages", async () => withPages.test(await report("--csv")));
  assert.match(await report("--team", "search"), /person +hours.*\n +BOB +\d{3} [^\n]*\n$/);
  const world = await World.withoutDemo();
  t.after(() => world.stop());
  for (const [width, options] of Object.entries(WIDTHS)) {
    const tab = await world.visit(`${peers[1].url}/ui/#/insights`, options);
    await tab.signIn(tokens.operator);
    await tab.role("link", "On-call report").click();
    await tab.role("combobox", "Month").selectOption(month);
    await tab.sees("coming shifts");
    await tab.sees("ANN");
    await checkScreen(tab);
    const download = tab.page.waitForEvent("download");
    await tab.role("link", "Download CSV").click();
    assert.equal(readFileSync(await (await download).path(), "utf8"), await report("--csv"), width);
  }
});
