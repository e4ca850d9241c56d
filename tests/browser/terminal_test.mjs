// The command line of someone in Kolkata: names and times as the console shows them, and a peer
// behind HTTPS.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { createServer } from "node:https";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { promisify } from "node:util";
import { snippetsOf } from "../../node/console/pages/setup/monitors.js";
import { dateTime, withLocalTimes } from "../../node/console/ui/format.js";
import { muster } from "./support/demo.mjs";
import { startSinglePeer } from "./support/joined_cluster.mjs";
import { listen } from "./support/providers.mjs";

process.env.TZ = "Asia/Kolkata";

const DAY_MS = 86_400_000;
const began = Math.floor(Date.now() / 60_000) * 60_000 - DAY_MS;
const day = (count) => dateTime(new Date(began + count * DAY_MS));
const command = (...words) => muster(...words, "--config", peer.config);
const rows = (text) => text.trim().split("\n").map((line) => line.trim().split(/ {2,}/)).slice(1);
let receiver, peer;

before(async () => {
  receiver = await listen(() => {});
  peer = await startSinglePeer({ webhook: { url: receiver.url } });
  const person = (name) => ({ name, contacts: [{ webhook: true }] });
  const start = new Date(began).toISOString().slice(0, 16);
  const steps = [{ schedule: "first" }, { next: "first" }].map((one) => ({
    notify: [one],
    wait: "10m",
  }));
  await peer.call("POST", "/apply", {
    people: { pn: person("Priya Nair"), ts: person("Tom Sato"), tw: person("Tom Weber") },
    schedules: {
      first: {
        name: "Payments Primary",
        layers: [{ start, period: "1 week", participants: ["pn", "ts", "tw"] }],
      },
    },
    policies: { steps: { name: "Payments Escalation", steps } },
    services: { shop: { name: "Checkout API", policy: "steps" } },
  });
});

after(() => Promise.all([peer?.stop(), receiver?.close()]));

test("the console moves the server's times into the reader's zone", () => {
  assert.equal(
    withLocalTimes("from Sun 4 Jan 2015 20:54 UTC, not 2015-01-04 20:54 UTC"),
    "from Mon 5 Jan 2015 02:24, not 2015-01-04 20:54 UTC",
  );
});

test("shifts have the console's times, their real end and the backup", async () => {
  assert.deepEqual(rows(await command("oncall")), [
    ["Payments Primary", "Priya Nair", day(7), "Tom Sato", "Tom Sato"],
  ]);
  assert.deepEqual(rows(await command("oncall", "payments primary")), [
    ["now", day(7), "Priya Nair", "Tom Sato"],
    [day(7), day(14), "Tom Sato", "Tom Weber"],
    [day(14), day(21), "Tom Weber", "Priya Nair"],
  ]);
});

test("a service shows whom it would page", async () => {
  for (const name of ["Checkout API", "shop", "check"]) {
    assert.deepEqual(rows(await command("oncall", name)).slice(1), [
      ["1", "at once", "Priya Nair"],
      ["2", "10 min", "Tom Sato"],
    ]);
  }
  await assert.rejects(command("oncall", "payments"), /could be Payments Primary \(first\) or/);
  await assert.rejects(command("oncall", "billing"), /there is no schedule, service or policy/);
});

test("a shift is handed over with the names and times that were shown", async () => {
  const add = (...words) => command("overrides", "add", "Payments Primary", ...words);
  await assert.rejects(add("tom", "--for", "1h"), /could be Tom Sato \(ts\) or Tom Weber/);
  await assert.rejects(add("priya"), /give the length/);
  await assert.rejects(add("priya", "--until", "soon"), /--until: expected a time/);
  await add("Tom W", "--replaces", "priya", "--from", day(2), "--until", day(3));
  const [[id, ...listed]] = rows(await command("overrides", "list", "first"));
  assert.deepEqual(listed, [day(2), day(3), "Tom Weber", "Priya Nair"]);
  await command("overrides", "end", "pay", id);
  assert.match(await command("overrides", "list", "first"), /no overrides/);
  const held = ["--service", "Checkout API", "--from", day(2), "--for", "1d"];
  await command("maintenance", "start", ...held);
  assert.deepEqual(rows(await command("maintenance", "list"))[0].slice(1, 4), [
    day(2),
    day(3),
    "all alerts of Checkout API",
  ]);
});

test("a page goes to a shown name, and its incident is resolved by its id", async () => {
  assert.match(await command("page", "priya", "Refunds fail"), /^Paging Priya Nair,/);
  await assert.rejects(command("page", "tom", "Refunds fail"), /could be Tom Sato/);
  const paged = await command("page", "Checkout API", "Login fails");
  const [, id] = paged.match(/^Paging Checkout API, in the incident (\S+)\./);
  await assert.rejects(
    command("ir", "run", id, "publish investigating: Login fails"),
    /Nothing was published.*Status in the console/s,
  );
  await assert.rejects(command("ir", "resolve"), /id or --older-than is required/);
  await assert.rejects(command("ir", "resolve", id, "--dry-run"), /requires --older-than/);
  await command("ir", "resolve", id, "Rolled", "back");
  assert.match(await command("ir", "show", id), /phase +resolved.*update +Rolled back/s);
  assert.equal(rows(await command("ir", "list")).length, 2);
});

test("an absence takes days as they are shown, and the next person stands in", async () => {
  const [first, last] = [8, 9].map((count) => day(count).slice(0, -6));
  assert.match(await command("away", "ts", first, last), /^Tom Sato is away from/);
  assert.match(await command("oncall", "first"), /05:30.* Tom Weber +Priya Nair/);
  assert.match(await command("away", "ts"), /Left to others while away:.*On call for Payments/s);
  await assert.rejects(command("away", "ts", "soon"), /is not a date such as/);
});

test("--address takes an HTTPS URL, and checks its certificate", async (t) => {
  const [key, cert, token] = ["key", "cert", "token"].map((name) => join(peer.folder, name));
  await promisify(execFile)("openssl", [
    ...["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", key, "-out", cert],
    ...["-subj", "/CN=proxy", "-addext", "subjectAltName=IP:127.0.0.1"],
  ]);
  const proxy = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (from, to) => {
    const { method, headers } = from;
    const relay = (answer) => answer.pipe(to.writeHead(answer.statusCode, answer.headers));
    from.pipe(request(peer.url + from.url, { method, headers }, relay));
  });
  await new Promise((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  t.after(() => proxy.close().closeAllConnections());
  const granted = await peer.call("POST", "/api/v1/tokens", { name: "laptop", role: "reader" });
  writeFileSync(token, granted.token);
  const remote = (url) => muster("oncall", "--address", url, "--token-file", token);
  const url = `https://127.0.0.1:${proxy.address().port}`;
  await assert.rejects(remote(url), /certificate/);
  process.env.SSL_CERT_FILE = cert;
  for (const address of [url, `${url}/ui/#/on-call`, peer.url]) {
    assert.match(await remote(address), /Priya Nair/);
  }
  await assert.rejects(remote(url.replace("//", "//ann:secret@")), /--address: /);
});

test("each monitor's settings send to every site", async () => {
  const urls = ["https://oslo.localhost", "https://lima.localhost"];
  const values = { urls, token: "TOKEN", service: "shop" };
  const { monitors } = await peer.call("GET", "/api/v1/monitors");
  for (const monitor of monitors.filter((one) => one.snippet.includes("${url"))) {
    const text = snippetsOf(monitor, values).join("\n");
    for (const url of urls) assert.ok(text.includes(new URL(url).host), monitor.name);
  }
  const texts = snippetsOf(monitors.find((one) => one.name === "alertmanager"), values);
  assert.deepEqual(texts.map((text) => text.match(/- url: |credentials: /g).length), [4]);
});
