// Three peers read alerts that Postfix delivers to a mailbox of Dovecot.

import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { after, test } from "node:test";
import { linked, startJoinedCluster } from "../browser/support/joined_cluster.mjs";
import { listen } from "../browser/support/providers.mjs";
import { PASSWORD, startMailServers } from "./mail_servers.mjs";
import { shell, startMuster, until } from "./support.mjs";

if (process.getuid() !== 0) {
  console.log("Skipped: Postfix needs root.");
  process.exit(77);
}

const mail = await startMailServers();
const pages = [];
const receiver = await listen((_, body) => void pages.push(JSON.parse(body).data));
const peers = await startJoinedCluster({
  webhook: { url: receiver.url },
  email: { url: `smtp://127.0.0.1:${mail.smtp}`, from: "alerts+shop@in.test" },
});
after(() => Promise.all([receiver.close(), ...peers.map((peer) => peer.stop())]));
const [first] = peers;
await first.call("POST", "/apply?wait=all", {
  people: {
    ann: { contacts: [{ webhook: true }] },
    bob: { contacts: [{ email: "alerts+echo@in.test" }, { email: "bounces@elsewhere.test" }] },
  },
  policies: {
    ops: { steps: [{ notify: [{ person: "ann" }] }] },
    mailed: { steps: [{ notify: [{ person: "bob" }] }] },
  },
  services: { shop: { policy: "ops" }, bulk: { policy: "ops" }, echo: { policy: "mailed" } },
});
const configure = (settings) => first.call("PATCH", "/api/v1/providers/mailbox?wait=all", settings);
await configure({
  url: `imap://127.0.0.1:${mail.imap}`,
  user: "alerts",
  password: PASSWORD,
  senders: "anyone",
  every: "1s",
  service: "shop",
});

async function titles(query, peer = first) {
  const { alerts } = await peer.call("GET", `/api/v1/alerts?${query}`);
  return alerts.map(({ title }) => title);
}
const paged = (pattern) =>
  until(`the page ${pattern}`, () => pages.find(({ title }) => pattern.test(title)));
const resolved = (title) =>
  until(`the end of ${title}`, async () => (await titles("state=resolved")).includes(title));

test("encoded, HTML-only and large messages page, and a recovery resolves", async () => {
  const attachment = `${"A".repeat(76)}\n`.repeat(40_000);
  const bodies = {
    Latin: "Content-Type: text/plain; charset=iso-8859-1\n\nGr\xFC\xDFe <b>",
    Html: "Content-Type: text/html\n\n<style>p {}</style><p>Gr&uuml;&szlig;e &lt;b&gt;</p>",
    Large:
      "Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Transfer-Encoding: base64\n\n" +
      `${Buffer.from("Grüße <b>").toString("base64")}\n--b\nContent-Type: image/png\n\n${attachment}--b--`,
  };
  for (const [name, body] of Object.entries(bodies)) {
    await mail.send(["alerts+shop@in.test", `Subject: ${name} =?utf-8?q?=E2=82=AC?=\n${body}`]);
    assert.match((await paged(new RegExp(`${name} €`))).text, /Grüße <b>/);
    await mail.send(["alerts+shop@in.test", `Subject: [RESOLVED] ${name} =?cp1252?q?=80?=\n`]);
    await resolved(`${name} €`);
  }
  await mail.drained(6);
});

test("Muster's own mail raises no alert", async () => {
  const before = mail.done();
  await mail.send(["alerts+echo@in.test", "Subject: Echo\n"]);
  await mail.drained(before + 2);
  assert.deepEqual(await titles("state=firing"), ["Echo"]);
  await mail.send(["alerts+echo@in.test", "Subject: OK: Echo\n"]);
  await resolved("Echo");
});

test("an unreachable mailbox pages, and its mail follows", async () => {
  await mail.stopImap();
  await mail.send(["alerts+mistyped@in.test", "Subject: Meanwhile\n"]);
  await paged(/cannot read its mailbox/);
  mail.startImap();
  await paged(/Meanwhile/);
  await resolved("Muster cannot read its mailbox");
});

test("OAuth replaces the password", { skip: !mail.hasOAuth }, async () => {
  const grants = [];
  const issuer = await listen((_, body, response) => {
    grants.push(body);
    response.end(JSON.stringify({ access_token: PASSWORD, expires_in: 3600 }));
    return false;
  });
  await configure({ password: null, token_url: issuer.url, client_id: "m", client_secret: "a&b" });
  await until("the request for a token", () => grants[0]);
  await mail.send(["shop@in.test", "Subject: With a token\n"]);
  await paged(/With a token/);
  assert.equal(grants[0], "grant_type=client_credentials&client_id=m&client_secret=a%26b");
  await configure({ password: PASSWORD, token_url: null, client_id: null, client_secret: null });
  await issuer.close();
});

test("with the prefix INBOX., settings are tried at once and later mail is moved", async () => {
  const namespace = "namespace inbox {\ninbox=yes\nprefix=INBOX.\nseparator=.\n}\n";
  // The second list is that of a server without MOVE, such as Courier.
  for (const capabilities of ["MOVE UIDPLUS", "UIDPLUS"]) {
    const other = await startMailServers(
      `${namespace}imap_capability=IMAP4rev1 NAMESPACE ${capabilities}\n`,
    );
    const { peer, alertIn } = await startMuster();
    const set = (words) =>
      shell(`SECRET=${PASSWORD} "$MUSTER" providers set mailbox --config ${peer.config} 2>&1 \
        url=imap://127.0.0.1:${other.imap} user=a password_env=SECRET every=1s ${words}`);
    assert.match(await set("senders=anyone folder=Typo"), /cannot open the folder "INBOX.Typo"/);
    assert.match(await set("folder= service=shop"), /The login and the folders work/);
    await other.send(["a@in.test", "Subject: Later\n"]);
    assert.equal((await alertIn("firing")).title, "Later");
    await other.drained(1);
  }
});

test("Dovecot finds no fault with repeated polls over one connection", async () => {
  const other = await startMailServers();
  let answers = "";
  const relay = createServer((client) => {
    const server = connect(other.imap, "127.0.0.1").on("data", (data) => (answers += data));
    client.on("error", () => server.destroy()).pipe(server);
    server.on("error", () => client.destroy()).pipe(client);
  });
  await once(relay.listen(0, "127.0.0.1").unref(), "listening");
  const { peer, alertIn } = await startMuster();
  await peer.call("PATCH", "/api/v1/providers/mailbox", {
    url: `imap://127.0.0.1:${relay.address().port}`,
    user: "a",
    password: PASSWORD,
    senders: "anyone",
    every: "1s",
  });
  await until("two polls", () => answers.split("* SEARCH").length > 2);
  await other.send(["shop@in.test", "Subject: Later\n"]);
  assert.equal((await alertIn("firing")).title, "Later");
  await peer.kill();
  assert.doesNotMatch(answers, /CLIENTBUG/);
  assert.equal(answers.match(/Logged in/g).length, 1);
});

test("none of 1,000 messages is lost while peers are killed", async () => {
  const before = mail.done();
  const subjects = Array.from({ length: 1000 }, (_, i) => `Failure ${i}`);
  const stored = async (peer) =>
    Number(
      (
        await (
          await fetch(`${peer.url}/metrics`, { headers: { Authorization: `Bearer ${peer.token}` } })
        ).text()
      ).match(/^muster_alert_deliveries_total (\d+)/m)[1],
    );
  for (let round = 0; round < 10; round++) {
    const counts = await Promise.all(peers.map(stored));
    const batch = subjects.slice(100 * round, 100 * (round + 1));
    const sending = mail.send(
      ...batch.map((subject) => ["alerts+bulk@in.test", `Subject: ${subject}\n`]),
    );
    const reader = await until("a peer to read", async () => {
      const now = await Promise.all(peers.map(stored));
      return peers.find((_, i) => now[i] > counts[i]);
    });
    const victims = round % 3 === 2 ? peers : [reader];
    await Promise.all([sending, ...victims.map((peer) => peer.kill())]);
    if (round % 3 === 0) await mail.drained(before + 100 * (round + 1));
    await Promise.all(victims.map((peer) => peer.start()));
    await linked(peers);
  }
  await mail.drained(before + subjects.length);
  for (const peer of peers) {
    await until(
      "all alerts",
      async () => (await titles("service=bulk", peer)).length >= subjects.length,
    );
    assert.deepEqual((await titles("service=bulk", peer)).sort(), subjects.toSorted());
  }
});
