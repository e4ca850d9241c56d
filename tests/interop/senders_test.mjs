// Debian's Icinga 2 with the manual's objects, and its Alertmanager as a sender of Opsgenie alerts.
import assert from "node:assert/strict";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { asUser, freePort, guideSection, newChild, run, startMuster, until } from "./support.mjs";

const muster = await startMuster();
const paged = (pattern) => until("the page", () => muster.pages.some(({ title }) => pattern.test(title)));

test("Icinga's problem pages, and its recovery resolves", async () => {
  const icinga = newChild();
  const at = (name) => join(icinga.folder, name);
  const [, objects] = guideSection("Icinga").match(/```\w*\n(.*?)```/s);
  writeFileSync(
    at("icinga2.conf"),
    `object CheckerComponent "checker" {}
    object NotificationComponent "notification" {}
    object CheckCommand "up" { command = ["/bin/true"] }
    object CheckCommand "flag" {
      command = ["/bin/sh", "-c", "test ! -e ${at("broken")} || { echo 'Größe <b>' ; exit 2; }"]
    }
    object Host "db-3" { check_command = "up" }
    object Service "Flag" {
      host_name = "db-3"; check_command = "flag"; check_interval = 2s; max_check_attempts = 1
    }
    ${objects
      .replace("https://muster.example.com:8443", muster.peer.url)
      .replace("TOKEN", await muster.grant("icinga"))}`,
  );
  const [program, ...words] = await asUser("nagios", icinga.folder);
  const me = async (flag) => (await run(program, [...words, "id", flag])).trim();
  icinga.spawn(program, [
    ...[...words, "env", `ICINGA2_USER=${await me("-un")}`, `ICINGA2_GROUP=${await me("-gn")}`],
    ...["icinga2", "daemon", "-x", "debug", "-c", at("icinga2.conf")],
    ...["Data", "Log", "Cache", "Spool", "InitRun"].map((kind) => `-D${kind}Dir=${icinga.folder}`),
  ]);
  await icinga.printed(/Check finished for object 'db-3!Flag'/);
  writeFileSync(at("broken"), "");
  await paged(/^SEV1: Flag on db-3/);
  assert.match(muster.pages.at(-1).text, /Größe <b>/);
  rmSync(at("broken"));
  await muster.alertIn("resolved", ({ title }) => title.includes("Flag"));
});

test("Alertmanager with update_alerts sends its resolution", async () => {
  const manager = newChild();
  const [file, api_key_file] = ["config.yml", "key"].map((name) => join(manager.folder, name));
  writeFileSync(api_key_file, await muster.grant("prometheus"));
  const receiver = { api_url: `${muster.peer.url}/`, api_key_file, update_alerts: true };
  writeFileSync(
    file,
    JSON.stringify({
      route: { receiver: "muster", group_wait: "0s", group_interval: "1s" },
      receivers: [{ name: "muster", opsgenie_configs: [receiver] }],
    }),
  );
  const address = `127.0.0.1:${await freePort()}`;
  manager.spawn("prometheus-alertmanager", [
    ...[`--config.file=${file}`, `--storage.path=${manager.folder}`],
    ...[`--web.listen-address=${address}`, "--cluster.listen-address="],
  ]);
  await manager.printed(/Listening on/);
  const send = (endsAt) =>
    fetch(`http://${address}/api/v2/alerts`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify([{ labels: { alertname: "DiskFull", severity: "critical" }, endsAt }]),
    });
  await send();
  await paged(/DiskFull/);
  await send(new Date().toISOString());
  await muster.alertIn("resolved", ({ title }) => title.includes("DiskFull"));
  assert.deepEqual(await muster.refusals(), []);
});
