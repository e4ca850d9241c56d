// The package under systemd in a virtual machine, through power cuts. The archive then replaces it,
// and the commands of the installation guide run as they are printed.
import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { dirname } from "node:path";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { callAdmin } from "../browser/support/admin.mjs";
import { listen } from "../browser/support/providers.mjs";
import { signingSecret, slashCommand, until } from "../node/deploy/support.mjs";
import { bundleAndUnpack } from "./archive.mjs";
import { fromPage, untakenCommands } from "./install_page.mjs";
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
// Caddy signs the certificate of a name under localhost itself.
const HOST = "muster.localhost";
await machine.install(`mv '${await bundleAndUnpack(dirname(process.env.MUSTER))}.tar.gz' root
  install -D -t root/build/release '${process.env.INTEROP_TOOLS}'/package/*.deb
  echo 127.0.0.1 localhost machine second ${HOST} >etc/hosts`);
await machine.boot();
// Without a bot token, the peer never calls Slack.
await machine.run(`dpkg --install /root/build/release/*.deb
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

// Runs the guide's command that contains `part`, with `input` as the output of another command.
const follow = (part, input = "true") =>
  machine.run(`cd /root; ${input} | ${fromPage(part).replace("HOST", HOST)} ||
    { journalctl --lines 30; false; }`);
const runningProgram = () =>
  machine.run("readlink /proc/$(systemctl show --value --property MainPID muster)/exe");
const INSTALLER = "sudo /root/muster-*/install.sh";

test("the unit pages if its filter refuses clone3, as on RHEL 8", async () => {
  await machine.run(`printf '[Service]\\nSystemCallFilter=~clone3\\n' >/root/filter.conf
    SYSTEMD_EDITOR='cp /root/filter.conf' ${fromPage("systemctl edit")}; systemctl restart muster`);
  assert.doesNotMatch(await machine.run("systemctl show -p SystemCallFilter muster"), /clone3/);
  await ready();
  await assertPages("Without clone3");
});

test("the archive replaces the package, with its data", async () => {
  await follow("tar -xf");
  await follow("systemctl disable muster");
  await follow("apt remove", "yes");
  await machine.run(INSTALLER);
  await follow("systemctl enable");
  assert.equal(await runningProgram(), "/opt/muster/bin/muster");
  await assertNothingLost();
  await assertPages("From the archive");
});

async function removeArchive() {
  await follow("systemctl disable --now");
  await follow("rm -rf");
  const left = "find /opt /usr/local /usr/bin /etc/systemd/system -name 'muster*' ! -name '*.d'";
  assert.equal(await machine.run(left), "");
  await machine.run("test -f /var/lib/muster/config.json; rm -r /var/lib/muster /root/*operator");
}

test("the archive is removed, and its installer sets up a new peer and starts it", async () => {
  await removeArchive();
  assert.match(await follow("install.sh setup"), /#\/link\/[^]*has been started/);
  assert.equal(await machine.run("systemctl is-enabled muster"), "enabled");
  assert.match(await machine.run("ls /root/muster-operator"), /operator\.key\s+recovery\.key/);
});

test("the peer runs without systemd", async () => {
  await machine.run(`systemctl stop muster
    setsid ${fromPage("muster serve")} >/root/serve.log 2>&1 &
    until grep -q listening /root/serve.log; do sleep 1; done
    muster status; kill $!; wait; systemctl start muster`);
});

test("Caddy publishes the peer, and the self-test reaches it there", async () => {
  await follow("--console-url");
  await machine.run("until journalctl -u muster | grep -q reloaded.*public_url; do sleep 1; done");
  // The machine has no network, so Caddy is already installed. Installing it would start it.
  await follow("apt install caddy");
  await machine.run("systemctl start caddy");
  await follow("proxy caddy");
  await machine.run(`cd /var/lib/caddy/.local/share/caddy
    until ls certificates/local/*/*.crt; do sleep 1; done
    cat pki/authorities/local/root.crt >>/etc/ssl/certs/ca-certificates.crt
    systemctl restart muster`);
  assert.match(await follow("muster selftest"), /passed.* link address: https:/);
});

test("a second peer joins", async () => {
  // The first peer moves to other ports and another folder, and leaves the machine to the second.
  await machine.run(`sed -i 's/:7100/:7110/; s/:808/:809/' /var/lib/muster/config.json
    systemctl restart muster; ${fromPage("muster invite")} >/root/token
    systemctl disable --now muster; mv /var/lib/muster /var/lib/first
    systemd-run --unit first --uid muster -p Type=notify \\
      -p BindPaths=/var/lib/first:/var/lib/muster muster serve
    hostname second; ${INSTALLER}`);
  assert.match(await follow("muster join", "cat token"), /second has joined/);
  await follow("systemctl enable");
  await machine.run("until muster doctor | grep -q 'no problems found'; do sleep 1; done");
  assert.match(await follow("muster doctor"), /links with 1 peer/);
  await machine.run("systemctl stop first");
});

test("the package sets up a first peer", async () => {
  await removeArchive();
  await follow("apt install ./");
  assert.match(await follow("sudo muster setup"), /#\/link\//);
  await follow("systemctl enable");
  assert.equal(await runningProgram(), "/usr/bin/muster");
});

// The package comes from the same CPack rules. deploy.libraries runs the commands of a release.
test("every command of the guide has run, except the release build", () => {
  assert.deepEqual(untakenCommands(), ["./run package"]);
});
