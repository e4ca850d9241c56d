// The package under systemd in a virtual machine, through power cuts. The archive then replaces it.
import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { dirname } from "node:path";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { callAdmin } from "../browser/support/admin.mjs";
import { listen } from "../browser/support/providers.mjs";
import { signingSecret, slashCommand, until } from "../node/deploy/support.mjs";
import { bundleAndUnpack } from "./archive.mjs";
import { Machine } from "./machine.mjs";
import { ON_CALL } from "./support.mjs";

const POWER_CUTS = 10;
const peer = { url: "http://127.0.0.1:8081" };
const get = (path) => callAdmin(peer, "GET", `/api/v1${path}`);
const ready = () => until("the peer is ready", async () => (await fetch(`${peer.url}/readyz`)).ok);
let pages = "";
const pager = await listen((_, body) => void (pages += body));
after(pager.close);

const machine = new Machine();
await machine.install(`mv '${await bundleAndUnpack(dirname(process.env.MUSTER))}' root/archive
  cp '${process.env.INTEROP_TOOLS}'/package/*.deb root/muster.deb`);
await machine.boot();
// Without a bot token, the peer never calls Slack.
await machine.run(`dpkg --install /root/muster.deb
  muster init --name a --cluster test --dir /var/lib/muster --operator-dir /root/operator \\
    --slack-listen 0.0.0.0:8080 --admin-listen 0.0.0.0:8081
  echo ${signingSecret} | install -o muster -m 600 /dev/stdin /var/lib/muster/signing-secret
  systemctl enable --now muster; sync`);
peer.token = await machine.run("cat /var/lib/muster/store/operator.token");
await ready();
const webhook = { url: pager.url.replace("127.0.0.1", Machine.HOST), allow_http: true };
await callAdmin(peer, "PATCH", "/api/v1/providers/webhook", webhook);
await callAdmin(peer, "POST", "/apply", ON_CALL);
const grant = { name: "monitor", role: "alerts", service: "shop" };
const { token } = await callAdmin(peer, "POST", "/api/v1/tokens", grant);

// Each returns whether the peer has acknowledged the request.
const addTask = async (text) =>
  (await slashCommand("127.0.0.1:8080", `add ${text}`)).includes(text);
async function fire(title) {
  const request = { method: "POST", body: JSON.stringify({ title, key: title }) };
  return (await fetch(`${peer.url}/api/v1/alerts/generic?token=${token}`, request)).ok;
}

const [tasks, alerts] = [[], []];
assert.ok(await addTask("The first task"));
const [{ id: incident }] = (await get("/incidents")).incidents;

// Both kinds of request are being sent when the power goes.
async function cutPowerUnderLoad(round) {
  let isOn = true;
  const counts = [0, 0];
  const senders = [[addTask, tasks], [fire, alerts]].map(async ([send, acknowledged], kind) => {
    for (let number = 0; isOn; number++) {
      const text = `r${round}k${kind}n${number}x`;
      if (!(await send(text).catch(() => false))) continue;
      acknowledged.push(text);
      counts[kind]++;
    }
  });
  try {
    await until("both kinds are acknowledged", async () => Math.min(...counts) >= 3);
    await machine.run(`echo survived >/root/unsynced-${round}`);
    await sleep(randomInt(200));
    await machine.cutPower();
  } finally {
    isOn = false;
  }
  await Promise.all(senders);
}

async function assertNothingLost() {
  await ready();
  const stored = JSON.stringify([await get(`/incidents/${incident}`), await get("/alerts")]);
  assert.deepEqual([...tasks, ...alerts].filter((text) => !stored.includes(text)), []);
}

async function assertPages(title) {
  assert.ok(await fire(title));
  await until(`"${title}" pages`, async () => pages.includes(title));
}

test("the packaged unit pages, and restarts a killed peer", async () => {
  await machine.run("systemctl kill --signal KILL --kill-who main muster");
  await ready();
  assert.equal(await machine.run("systemctl show --value --property NRestarts muster"), "1");
  await assertPages("Before the cuts");
});

test("ten power cuts lose no acknowledged command or alert", async (t) => {
  for (let round = 0; round < POWER_CUTS; round++) {
    await cutPowerUnderLoad(round);
    await machine.boot();
    await assertNothingLost();
  }
  await assertPages("After the cuts");
  const survivors = Number(await machine.run("grep -s survived /root/unsynced-* | wc -l"));
  assert.ok(survivors < POWER_CUTS, "the cuts have not even lost a file that was never synced");
  t.diagnostic(`${tasks.length} tasks, ${alerts.length} alerts, ${survivors} unsynced files kept`);
});

test("the archive replaces the package, with its data", async () => {
  await machine.run(`systemctl disable muster; dpkg --remove muster
    /root/archive/install.sh; systemctl enable --now muster`);
  const program = "readlink /proc/$(systemctl show --value --property MainPID muster)/exe";
  assert.equal(await machine.run(program), "/opt/muster/bin/muster");
  await assertNothingLost();
  await assertPages("From the archive");
});

test("the archive's installer sets up a new peer and starts it", async () => {
  const output = await machine.run(`systemctl disable --now muster; rm -r /var/lib/muster
    /root/archive/install.sh setup --no-slack --admin-listen 0.0.0.0:8081`);
  assert.match(output, /#\/link\/[^]*has been started/);
  assert.equal(await machine.run("systemctl is-enabled muster"), "enabled");
  await ready();
});
