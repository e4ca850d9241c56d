// A peer that pages Ann through a webhook, and helpers for the programs that are tried against it.
import { execFile } from "node:child_process";
import { chmodSync, chownSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";
import { promisify } from "node:util";
import { Child } from "../browser/support/child.mjs";
import { startSinglePeer } from "../browser/support/joined_cluster.mjs";
import { freeAddress, listen } from "../browser/support/providers.mjs";
import { until } from "../browser/support/waiting.mjs";

export { until };

export const run = async (program, args, options = {}) =>
  (await promisify(execFile)(program, args, options)).stdout;
export const shell = (script, options) => run("bash", ["-ec", script], options);
export const freePort = async () => Number((await freeAddress()).split(":")[1]);
export const sourcePath = (path) => new URL(`../../${path}`, import.meta.url).pathname;

// Returns a file of node/deploy as 0.4.0 has shipped it. This needs the git history.
export const releasedFile = (name) =>
  run("git", ["-C", sourcePath(""), "show", `f5104b1c1929457d:node/deploy/${name}`]);

// Returns a section of the guide to alert sources.
export const guideSection = (title) =>
  readFileSync(sourcePath("docs/guides/sources.md"), "utf8").split(`\n## ${title}\n`)[1].split("\n## ")[0];

const children = [];
after(async () => {
  for (const child of children.reverse()) await child.stop();
});

// It is stopped after the file's tests, before those that were made earlier.
export function newChild() {
  children.push(new Child());
  return children.at(-1);
}

// Some servers refuse to run as root. Returns the words that run a command as `user` if needed.
export async function asUser(user, folder) {
  if (process.getuid() !== 0) return ["env"];
  const [uid, gid] = [await run("id", ["-u", user]), await run("id", ["-g", user])].map(Number);
  chownSync(folder, uid, gid);
  chmodSync(folder, 0o755);
  return ["setpriv", `--reuid=${uid}`, `--regid=${gid}`, "--clear-groups"];
}

export const ON_CALL = {
  people: { U0ANN: { contacts: [{ webhook: true }, { email: "ann@example.com" }] } },
  policies: { ops: { steps: [{ notify: [{ person: "U0ANN" }] }] } },
  services: { shop: { policy: "ops" } },
};

export async function startMuster() {
  const pages = [];
  const receiver = await listen((_, body) => void pages.push(JSON.parse(body).data));
  after(receiver.close);
  const peer = await startSinglePeer({ webhook: { url: receiver.url } });
  children.push(peer);
  await peer.call("POST", "/apply", ON_CALL);
  const grant = async (name) =>
    (await peer.call("POST", "/api/v1/tokens", { name, role: "alerts", service: "shop" })).token;
  const alertIn = (state, wanted = () => true) =>
    until(`an alert that is ${state}`, async () =>
      (await peer.call("GET", `/api/v1/alerts?state=${state}`)).alerts.find(wanted),
    );
  const refusals = async () => (await peer.call("GET", "/status")).refused_alerts ?? [];
  return { peer, pages, grant, alertIn, refusals };
}

// Its service Flag on db-3 is critical while the child's folder has a file `broken`. Commands in
// that folder come first on its PATH.
export async function startIcinga(child, objects) {
  const at = (name) => join(child.folder, name);
  writeFileSync(
    at("icinga2.conf"),
    `object CheckerComponent "checker" {}
    object NotificationComponent "notification" {}
    object CheckCommand "up" { command = ["/bin/true"] }
    object CheckCommand "flag" {
      command = ["/bin/sh", "-c", "test ! -e ${at("broken")} || { echo 'Größe <b>' ; exit 2; }; echo fine"]
    }
    object Host "db-3" { check_command = "up" }
    object Service "Flag" {
      host_name = "db-3"; check_command = "flag"; check_interval = 2s; max_check_attempts = 1
    }
    ${objects}`,
  );
  const [program, ...words] = await asUser("nagios", child.folder);
  const me = async (flag) => (await run(program, [...words, "id", flag])).trim();
  child.spawn(program, [
    ...[...words, "env", `ICINGA2_USER=${await me("-un")}`, `ICINGA2_GROUP=${await me("-gn")}`],
    `PATH=${child.folder}:${process.env.PATH}`,
    ...["icinga2", "daemon", "-x", "debug", "-c", at("icinga2.conf")],
    ...["Data", "Log", "Cache", "Spool", "InitRun"].map((kind) => `-D${kind}Dir=${child.folder}`),
  ]);
  await child.printed(/Check finished for object 'db-3!Flag'/);
}

// Returns a function that gives it the critical alert DiskFull with further labels and an end.
// An alert whose label `for` is a key of `others` goes to that receiver.
export async function startAlertmanager(child, receiver, others = {}) {
  const file = join(child.folder, "config.yml");
  const timing = { group_wait: "0s", group_interval: "1s" };
  const routes = Object.keys(others).map((name) => ({ receiver: name, match: { for: name } }));
  writeFileSync(
    file,
    JSON.stringify({
      route: { receiver: "muster", group_by: ["alertname"], ...timing, routes },
      receivers: Object.entries({ muster: receiver, ...others })
        .map(([name, settings]) => ({ name, ...settings })),
    }),
  );
  const address = `127.0.0.1:${await freePort()}`;
  child.spawn("prometheus-alertmanager", [
    ...[`--config.file=${file}`, `--storage.path=${child.folder}`],
    ...[`--web.listen-address=${address}`, "--cluster.listen-address="],
  ]);
  await child.printed(/Listening on/);
  return (more, endsAt) =>
    fetch(`http://${address}/api/v2/alerts`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify([
        { labels: { alertname: "DiskFull", severity: "critical", ...more }, endsAt },
      ]),
    });
}
