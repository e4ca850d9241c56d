// Checks the alert rules and the dashboard against the manual, promtool and a running peer. Also
// checks that the manual lists every metric of that peer.
//
// Usage: monitoring.mjs WORK MUSTER
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import { createInterface } from "node:readline";
import { checkMetricsReference } from "./metrics_reference.mjs";
import { readDeployFile, signingSecret, slashCommand, until, yaml } from "./support.mjs";

const [work, muster] = process.argv.slice(2);
const readRelative = (name) => fs.readFileSync(new URL(name, import.meta.url), "utf8");
const rules = yaml.load(readDeployFile("prometheus-alerts.yaml")).groups.flatMap((g) => g.rules);
const dashboard = JSON.parse(readDeployFile("grafana-dashboard.json"));
const queries = dashboard.panels.flatMap((panel) => panel.targets ?? []).map(({ expr }) => expr);

function checkCoverage() {
  const alerts = rules.map(({ alert }) => alert).sort();
  const distinct = (names) => [...new Set(names)].sort();
  const tested = yaml.load(readRelative("alerts_test.yaml")).tests
    .flatMap((test) => test.alert_rule_test).filter((test) => test.exp_alerts);
  assert.deepEqual(distinct(tested.map(({ alertname }) => alertname)), alerts);
  const documented = readRelative("../../../docs/guides/monitor.md").match(/(?<=^\| `)Muster\w+/gm);
  assert.deepEqual(distinct(documented), alerts);
}

// promtool parses the queries as recording rules.
function checkDashboard() {
  const values = dashboard.templating.list.map(({ name }) => [name, "x"]);
  const known = new Map([...values, ["__rate_interval", "1m"]]);
  const expanded = queries.map((query) => query.replace(/\$(\w+)/g, (_, name) => {
    assert.ok(known.has(name), `the dashboard does not define $${name}`);
    return known.get(name);
  }));
  const recorded = expanded.map((expr, index) => ({ record: `query_${index}`, expr }));
  fs.writeFileSync(`${work}/queries.yaml`, yaml.dump({ groups: [{ name: "g", rules: recorded }] }));
  execFileSync("promtool", ["check", "rules", `${work}/queries.yaml`], { stdio: "inherit" });

  const cells = dashboard.panels.flatMap(({ gridPos: { x, y, w, h } }) =>
    Array.from({ length: w * h }, (_, i) => `${x + (i % w)},${y + Math.floor(i / w)}`));
  assert.equal(new Set(cells).size, cells.length, "panels overlap");
}

// Starts two linked peers with all optional features that have metrics. Slack, S3 and the webhook
// are a local server that refuses everything. Its port is free for the peers on other addresses.
async function startPeers() {
  const refusing = http.createServer((_, response) => response.writeHead(503).end());
  await once(refusing.listen(0, "127.0.0.1"), "listening");
  const { port } = refusing.address();
  const file = `--file=${work}/bootstrap.json`;
  execFileSync(muster, ["bootstrap", "init", file, "--cluster=test", "--peers=2",
    `--operator-dir=${work}/operator`, `--address=127.0.1.1{number}:${port}`], { stdio: "pipe" });
  const env = {
    SIGNING: signingSecret, BOT: "xoxb-1-test", APP: "xapp-1-test", HOOK: `whsec_${"A".repeat(32)}`,
    CLIENT: "client-secret", S3: "s3-secret",
  };
  for (const number of [0, 1]) {
    const dir = `${work}/muster-${number}`;
    const settings = {
      peers: { listen: `127.0.1.1${number}:${port}` },
      admin: { listen: `127.0.2.1${number}:${port}` },
      slack: {
        listen: `127.0.3.1${number}:${port}`, api_url: `http://127.0.0.1:${port}/api/`,
        signing_secret_env: "SIGNING", bot_token_env: "BOT", app_token_env: "APP",
        client_id: "1.1", client_secret_env: "CLIENT", public_url: `http://127.0.0.1:${port}`,
        workspaces: ["T1"],
      },
      s3: {
        endpoint: `http://127.0.0.1:${port}`, bucket: "test",
        access_key_id: "test", secret_access_key_env: "S3",
      },
      webhooks: [{ name: "hook", url: `http://127.0.0.1:${port}/hook`, secret_env: "HOOK" }],
    };
    execFileSync(muster, ["bootstrap", "peer", file, `--name=muster-${number}`, `--dir=${dir}`,
      `--settings=${JSON.stringify(settings)}`]);
    const peer = spawn(muster, ["serve", `--config=${dir}/config.json`], { env });
    process.on("exit", () => peer.kill("SIGKILL"));
    peer.stderr.pipe(process.stderr);
    await Promise.race([once(createInterface(peer.stdout), "line"), once(peer, "exit")]);
    assert.equal(peer.exitCode, null, "the peer did not start");
  }
  const token = fs.readFileSync(`${work}/muster-0/store/reader.token`, "utf8").trim();
  return { slack: `127.0.3.10:${port}`, admin: `127.0.2.10:${port}`, token };
}

async function checkMetrics({ slack, admin, token }) {
  const sources = [...rules.map(({ expr }) => expr), ...queries,
    ...dashboard.templating.list.map(({ query }) => query)];
  const named = new Set(sources.join(" ").match(/muster_\w+/g));
  let text = "";
  const refused = await fetch(`http://${admin}/api/v1/alerts/grafana`, { method: "POST" });
  assert.equal(refused.status, 401); // Its metric has no series before a refusal.
  await until("the peer is linked and has measured its clock", async () => {
    await slashCommand(slack, "list"); // The clock offset is known only after a request.
    const headers = { Authorization: `Bearer ${token}` };
    text = await (await fetch(`http://${admin}/metrics`, { headers })).text();
    return /^muster_ready 1$/m.test(text) && /^muster_peer_lag_seconds/m.test(text) &&
      /^muster_clock_ahead_seconds/m.test(text) && /^muster_peer_clock_ahead_seconds/m.test(text);
  });
  const exported = new Set(text.match(/^muster_\w+/gm));
  assert.deepEqual([...named].filter((name) => !exported.has(name)), []);
  assert.match(text, /^muster_socket_mode_state\{state="connected"\}/m);
  checkMetricsReference(text);
  console.log(`${rules.length} alerts and ${queries.length} queries use ${named.size} metrics`);
}

checkCoverage();
checkDashboard();
await checkMetrics(await startPeers());
process.exit(0);
