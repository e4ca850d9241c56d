// The stock mail of Debian's monitors goes through Postfix and Dovecot, pages once and resolves.
import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { MAILBOX, startMusterWithMailbox } from "./mailed_monitors.mjs";
import { asUser, freePort, newChild, shell, startAlertmanager, startIcinga, until } from "./support.mjs";

const muster = await startMusterWithMailbox();
const NETDATA_NOTIFIER = "/usr/lib/netdata/plugins.d/alarm-notify.sh";

function newMonitor() {
  const child = newChild();
  muster.writeMailCommands(child.folder);
  return { child, at: (name) => join(child.folder, name) };
}

test("Icinga", async () => {
  const { child, at } = newMonitor();
  await startIcinga(
    child,
    `include "/etc/icinga2/conf.d/commands.conf"
    object User "muster" { email = "${MAILBOX}" }
    apply Notification "mail" to Service {
      command = "mail-service-notification"; users = ["muster"]; interval = 0; assign where true
    }`,
  );
  await muster.pagesOnceAndResolves(
    /Flag on db-3/,
    () => writeFileSync(at("broken"), ""),
    () => rmSync(at("broken")),
  );
});

test("monit", async () => {
  const { child, at } = newMonitor();
  writeFileSync(at("flag"), "");
  writeFileSync(
    at("monitrc"),
    `set daemon 1 set pidfile ${at("pid")} set idfile ${at("id")} set statefile ${at("state")}
    set mailserver 127.0.0.1 port ${muster.mail.smtp} set alert ${MAILBOX}
    check file flag with path ${at("flag")}
      if does not exist then alert\n`,
    { mode: 0o600 },
  );
  await muster.mailed(() => child.spawn("monit", ["-I", "-c", at("monitrc")]));
  assert.deepEqual(muster.pagesOf(/monit/), [], "the mail about its start is quiet");
  await muster.pagesOnceAndResolves(
    /monit alert.* flag/,
    () => rmSync(at("flag")),
    () => writeFileSync(at("flag"), ""),
  );
});

// Debian 13 has no Netdata. The folder of plug-ins is empty, because the stock ones go online.
test("Netdata", { skip: !existsSync(NETDATA_NOTIFIER) }, async (context) => {
  const { child, at } = newMonitor();
  const port = await freePort();
  await shell("mkdir -p etc/health.d none cache lib log; touch etc/.opt-out-from-anonymous-statistics", {
    cwd: child.folder,
  });
  const off = ["proc", "diskspace", "cgroups", "tc", "idlejitter", "timex"];
  const files = {
    "netdata.conf": `[global]\nrun as user = root\nhostname = db-3\n[directories]
      config = ${at("etc")}\nplugins = ${at("none")}\nstock health config = ${at("none")}
      cache = ${at("cache")}\nlib = ${at("lib")}\nlog = ${at("log")}\n[db]\nmode = ram
      [web]\nmode = none\n[health]\nscript to execute on alarm = ${NETDATA_NOTIFIER}
      run at least every seconds = 1\n[statsd]\nbind to = udp:127.0.0.1:${port}
      [plugins]\n${off.map((name) => `${name} = no\n`).join("")}`,
    "health.d/queue.conf": `template: queue_depth\non: statsd_queue.gauge\ncalc: $gauge\nevery: 1s
      units: jobs\nwarn: $this > 10\ncrit: $this > 50\ninfo: jobs that wait\nto: sysadmin\n`,
    "health_alarm_notify.conf": `SEND_EMAIL=YES EMAIL_SENDER=netdata@monitor.test
      sendmail=${at("sendmail")} DEFAULT_RECIPIENT_EMAIL=${MAILBOX}
      role_recipients_email[sysadmin]=${MAILBOX}\n`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(at(`etc/${name}`), text);
  child.spawn("netdata", ["-D", "-c", at("etc/netdata.conf")], { DISABLE_TELEMETRY: "1" });
  let value = 20;
  const socket = createSocket("udp4");
  const timer = setInterval(() => socket.send(`queue:${value}|g`, port, "127.0.0.1"), 200);
  context.after(() => (clearInterval(timer), socket.close()));
  const warning = await muster.alertIn("firing", ({ title }) => /queue/.test(title));
  assert.equal(warning.urgent, false);
  await muster.pagesOnceAndResolves(
    /queue/,
    () => (value = 90),
    () => (value = 1),
  );
});

test("Nagios", async () => {
  const { child, at } = newMonitor();
  const define = (kind, ...lines) => `define ${kind} {\n${lines.join("\n")}\n}\n`;
  const notified = (kind) => [
    `${kind}_notification_options a`,
    `${kind}_notification_commands notify-${kind}-by-email`,
  ];
  const checked = ["host_name db-4", "max_check_attempts 1", "contacts m"];
  writeFileSync(
    at("objects.cfg"),
    readFileSync("/etc/nagios4/objects/commands.cfg", "utf8").replaceAll("/usr/bin/mail", at("mail")) +
      define("command", "command_name none", "command_line /bin/true") +
      define("contact", "contact_name m", `email ${MAILBOX}`, ...["host", "service"].flatMap(notified)) +
      define("host", "address 127.0.0.1", ...checked) +
      define("service", "service_description Disk", "check_command none", "active_checks_enabled 0", ...checked),
  );
  const paths = ["log", "status", "lock", "temp", "command", "object_cache", "state_retention"];
  writeFileSync(
    at("nagios.cfg"),
    `${paths.map((name) => `${name}_file=${at(name)}`).join("\n")}\nquery_socket=${at("socket")}
cfg_file=${at("objects.cfg")}\ncheck_result_path=${child.folder}\ntemp_path=${child.folder}
nagios_user=nagios\nnagios_group=nagios\ncheck_external_commands=1\ncheck_for_updates=0
use_syslog=0\ncheck_workers=1\n`,
  );
  await asUser("nagios", child.folder);
  child.spawn("nagios4", [at("nagios.cfg")]);
  await until("Nagios to take commands", () => existsSync(at("command")));
  const tell = (command) =>
    muster.mailed(() => appendFileSync(at("command"), `[${Math.floor(Date.now() / 1000)}] ${command}\n`));
  await muster.pagesOnceAndResolves(
    /db-4\/Disk/,
    () => tell("PROCESS_SERVICE_CHECK_RESULT;db-4;Disk;2;99% full"),
    async () => {
      await tell("ACKNOWLEDGE_SVC_PROBLEM;db-4;Disk;1;1;0;ann;on it");
      await tell("PROCESS_SERVICE_CHECK_RESULT;db-4;Disk;0;fine");
    },
  );
});

test("Alertmanager", async () => {
  const send = await startAlertmanager(newChild(), {
    email_configs: [
      {
        ...{ to: MAILBOX, from: "am@monitor.test", smarthost: `127.0.0.1:${muster.mail.smtp}` },
        ...{ require_tls: false, send_resolved: true },
      },
    ],
  });
  const now = () => new Date().toISOString();
  const pattern = /DiskFull/;
  await muster.mailed(() => send({ host: "db-1" }));
  await until("the first page", () => muster.pagesOf(pattern).length > 0);
  await muster.mailed(() => send({ host: "db-2" }));
  await muster.mailed(() => send({ host: "db-1" }, now()));
  assert.equal((await muster.alerts("firing", pattern)).length, 1);
  await muster.mailed(() => send({ host: "db-2" }, now()));
  await until("the resolution", async () => (await muster.alerts("firing", pattern)).length === 0);
  assert.equal((await muster.alerts("all", pattern)).length, 1);
});

test("the reasons of Dovecot and Postfix reach the operator", async () => {
  const { peer, mail } = muster;
  await peer.call("PATCH", "/api/v1/providers/mailbox", { password: "not-the-password" });
  const login = JSON.stringify(await peer.call("POST", "/api/v1/mailbox/test"));
  assert.match(login, /Authentication failed/);
  assert.doesNotMatch(login, /not-the-password/);
  const email = { url: `smtp://127.0.0.1:${mail.smtp}`, from: "muster@in.test" };
  await peer.call("PATCH", "/api/v1/providers/email", email);
  const { results } = await peer.call("POST", "/api/v1/providers/email/test-page", {
    to: "ann@elsewhere.test",
  });
  assert.match(results[0].error, /Recipient address rejected/);
});
