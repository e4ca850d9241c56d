// Debian's Zabbix, with the manual's script and with its own media types for Opsgenie and mail.
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { MAILBOX, startMusterWithMailbox } from "./mailed_monitors.mjs";
import { asUser, freePort, guideSection, newChild, shell, startMuster, until } from "./support.mjs";

// Zabbix listens only on ports below 32768.
async function freeLowPort(port = 20_000 + (process.pid % 10_000)) {
  const server = createServer().listen(port, "127.0.0.1");
  const isFree = await once(server, "listening").then(Boolean, () => false);
  if (!isFree) return freeLowPort(port + 1);
  await once(server.close(), "close");
  return port;
}

const [database, trapper, web] = [await freePort(), await freeLowPort(), await freePort()];
const WEB_URL = `http://127.0.0.1:${web}`;
const SENT = "1";

async function startDatabase() {
  const postgres = newChild();
  const bin = (await shell("ls -d /usr/lib/postgresql/*/bin | tail -n 1")).trim();
  const [program, ...words] = await asUser("postgres", postgres.folder);
  const data = join(postgres.folder, "data");
  const init = `${bin}/initdb -U postgres -A trust -E UTF8 --locale C.UTF-8 -N -D ${data}`;
  await shell(`${program} ${words.join(" ")} ${init}`, { cwd: postgres.folder });
  postgres.spawn(program, [
    ...[...words, `${bin}/postgres`, "-D", data, "-F"],
    ...["-h", "127.0.0.1", "-p", `${database}`, "-k", ""],
  ]);
  await postgres.printed(/ready to accept connections/);
  // The built-in hosts and media types are turned off, so that nothing leaves this machine.
  await shell(`export PGHOST=127.0.0.1 PGPORT=${database} PGUSER=postgres
    zcat /usr/share/zabbix-server-pgsql/{schema,images,data}.sql.gz | psql -q >/dev/null
    psql -qc 'update hosts set status=1 where status=0; update media_type set status=1'`);
}

async function startWeb() {
  const php = newChild();
  const [site, settings] = [join(php.folder, "web"), join(php.folder, "zabbix.php")];
  await shell(`cp -a /usr/share/zabbix ${site}
    sed -i 's#/etc/zabbix/zabbix.conf.php#${settings}#' ${site}/include/classes/core/CConfigFile.php`);
  writeFileSync(
    settings,
    `<?php $DB = ['TYPE' => 'POSTGRESQL', 'SERVER' => '127.0.0.1', 'PORT' => '${database}',
      'DATABASE' => 'postgres', 'USER' => 'postgres', 'PASSWORD' => '', 'DOUBLE_IEEE754' => true];
    $ZBX_SERVER = '127.0.0.1'; $ZBX_SERVER_PORT = '${trapper}';`,
  );
  php.spawn("php", ["-S", `127.0.0.1:${web}`, "-t", site]);
  await php.printed(/started/);
}

function startServer() {
  const server = newChild();
  const file = join(server.folder, "zabbix.conf");
  const settings = {
    ...{ DBHost: "127.0.0.1", DBPort: database, DBName: "postgres", DBUser: "postgres" },
    ...{ ListenIP: "127.0.0.1", ListenPort: trapper, LogType: "console", AllowRoot: 1 },
    ...{ PidFile: join(server.folder, "pid"), SocketDir: server.folder },
    ...{ StartPollers: 0, StartPingers: 0, StartDiscoverers: 0, StartHTTPPollers: 0 },
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
  writeFileSync(file, lines.join(""));
  server.spawn("zabbix_server", ["-f", "-c", file]);
  return server.printed(/started \[alert syncer/);
}

let auth;
async function zabbix(method, params) {
  const response = await fetch(`${WEB_URL}/api_jsonrpc.php`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params, auth }),
  });
  const { result, error } = await response.json();
  assert.equal(error, undefined, `${method}: ${JSON.stringify(error)}`);
  return result;
}

// Returns whether the server has taken the value.
async function report(value, host = "db-3") {
  const data = [{ host, key: "depth", value }];
  const body = Buffer.from(JSON.stringify({ request: "sender data", data }));
  const head = Buffer.alloc(13);
  head.write("ZBXD\x01");
  head.writeUInt32LE(body.length, 5);
  const socket = connect(trapper, "127.0.0.1");
  await once(socket, "connect");
  socket.write(Buffer.concat([head, body]));
  return (await text(socket)).includes("processed: 1");
}

const asParameters = (values) => Object.entries(values).map(([name, value]) => ({ name, value }));

async function addManualsType(url, token) {
  const guide = guideSection("Zabbix");
  const rows = [...guide.matchAll(/\| `(\w+)` \| `?([^|`]+)`? \|/g)];
  const given = Object.fromEntries(rows.map(([, name, value]) => [name, value]));
  const { mediatypeids } = await zabbix("mediatype.create", {
    ...{ name: "Muster", type: 4, status: 0, script: guide.match(/```js\n(.*?)```/s)[1] },
    parameters: asParameters({ ...given, URL: url, token, zabbix_url: WEB_URL }),
    message_templates: [0, 1].map((recovery) => ({ eventsource: 0, recovery, subject: "-" })),
  });
  return mediatypeids[0];
}

async function adaptOpsgenieType(opsgenie_api, opsgenie_token) {
  const [{ mediatypeid, parameters }] = await zabbix("mediatype.get", {
    filter: { name: "Opsgenie" },
  });
  const stock = Object.fromEntries(parameters.map(({ name, value }) => [name, value]));
  const own = { opsgenie_api, opsgenie_token, opsgenie_web: WEB_URL, zbxurl: WEB_URL };
  const changed = asParameters({ ...stock, ...own });
  await zabbix("mediatype.update", { mediatypeid, status: 0, parameters: changed });
  return mediatypeid;
}

async function addTrigger(mediaTypes) {
  const medias = mediaTypes.map((mediatypeid) => ({ mediatypeid, sendto: "muster" }));
  await zabbix("user.update", { userid: "1", medias });
  const operations = [
    { operationtype: 0, opmessage: { default_msg: 1 }, opmessage_usr: [{ userid: "1" }] },
  ];
  await zabbix("action.create", {
    ...{ name: "Muster", eventsource: 0, status: 0 },
    ...{ operations, recovery_operations: operations },
  });
  for (const host of ["db-3", "db-4"]) {
    const { hostids } = await zabbix("host.create", { host, groups: [{ groupid: "2" }] });
    const item = { name: "depth", key_: "depth", type: 2, value_type: 3 };
    await zabbix("item.create", { hostid: hostids[0], ...item });
    await zabbix("trigger.create", {
      ...{ description: "Queue full", expression: `last(/${host}/depth)>0`, priority: 5 },
      tags: ["availability", "capacity"].map((value) => ({ tag: "scope", value })),
    });
  }
}

// Zabbix has finished with a message when it is sent or has failed.
async function statusesAfter(count) {
  const messages = await until(`${count} messages`, async () => {
    const all = await zabbix("alert.get", { output: ["status", "error"] });
    return all.length === count && all.every(({ status }) => "12".includes(status)) && all;
  });
  return messages.map(({ status, error }) => error || status);
}

test("a problem pages and its recovery resolves, through both media types", async () => {
  const muster = await startMuster();
  await startDatabase();
  await startWeb();
  auth = await zabbix("user.login", { username: "Admin", password: "zabbix" });
  await addTrigger([
    await addManualsType(`${muster.peer.url}/api/v1/alerts/zabbix`, await muster.grant("script")),
    await adaptOpsgenieType(`${muster.peer.url}/v2/alerts`, await muster.grant("genie")),
  ]);
  await startServer();

  await until("the problem", () => report("7"));
  assert.deepEqual(await statusesAfter(2), Array(2).fill(SENT));
  const { alerts } = await muster.peer.call("GET", "/api/v1/alerts");
  assert.equal(alerts.length, 2);
  for (const { id } of alerts) {
    const { labels } = await muster.peer.call("GET", `/api/v1/alerts/${id}`);
    assert.equal(labels.scope, "availability, capacity");
  }
  // Pages that are due together share one message, whose title names only the first.
  const paged = () => muster.pages.flatMap((message) => message.alerts.map(({ title }) => title));
  await until("both pages", () => paged().length === 2);
  assert.deepEqual(paged().sort(), ["Problem: Queue full", "Queue full on db-3"]);

  assert.ok(await report("0"));
  assert.deepEqual(await statusesAfter(4), Array(4).fill(SENT));
  assert.deepEqual((await muster.peer.call("GET", "/api/v1/alerts")).alerts, []);
  assert.deepEqual(await muster.refusals(), []);
});

const skip = process.getuid() !== 0 && "Postfix needs root";

test("stock mail pages once, and a recovery ends only its own host's alert", { skip }, async () => {
  const muster = await startMusterWithMailbox();
  const server = { smtp_server: "127.0.0.1", smtp_port: muster.mail.smtp };
  await zabbix("mediatype.update", { mediatypeid: "1", status: 0, ...server });
  await zabbix("user.update", { userid: "1", medias: [{ mediatypeid: "1", sendto: [MAILBOX] }] });
  const firing = () => muster.alerts("firing", /Queue full/);
  await muster.mailed(() => report("7", "db-3"));
  await until("the first page", () => muster.pagesOf(/SEV1.*Queue full on db-3/).length > 0);
  await muster.mailed(() => report("7", "db-4"));
  assert.equal((await firing()).length, 2);
  await until("the second page", () => muster.pagesOf(/Queue full/).length === 2);
  await muster.mailed(() => report("0", "db-3"));
  assert.match((await firing()).map(({ title }) => title).join(), /^[^,]*db-4[^,]*$/);
  await muster.mailed(() => report("0", "db-4"));
  assert.deepEqual(await firing(), []);
  assert.equal(muster.pagesOf(/Queue full/).length, 2);
});
