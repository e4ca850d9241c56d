// A page goes through Debian's Kannel to its fake carrier, with the manual's settings.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { freePort, newChild, sourcePath, startMuster, until } from "./support.mjs";

const { peer, grant, alertIn } = await startMuster();
const [bearerbox, smsbox, carrier] = [newChild(), newChild(), newChild()];
const [admin, boxes, smsc, sendsms] = [
  await freePort(),
  await freePort(),
  await freePort(),
  await freePort(),
];
const config = join(bearerbox.folder, "kannel.conf");
const groups = [
  `group=core admin-port=${admin} admin-interface=127.0.0.1 admin-password=x smsbox-port=${boxes}`,
  `group=smsc smsc=fake port=${smsc} connect-allow-ip=127.0.0.1`,
  `group=smsbox bearerbox-host=127.0.0.1 sendsms-port=${sendsms} sendsms-interface=127.0.0.1`,
  "group=sendsms-user username=muster password=p&w max-messages=4 concatenation=true",
];
writeFileSync(config, `${groups.join("\n\n").replaceAll(" ", "\n")}\n`);
bearerbox.spawn("bearerbox", [config]);
await bearerbox.printed(/Start-up done/);
smsbox.spawn("smsbox", [config]);
await smsbox.printed(/Connected to bearerbox/);

const [, url] = readFileSync(sourcePath("docs/guides/providers.md"), "utf8").match(
  /'url=(\S+sendsms\S+)'/,
);
await peer.call("PATCH", "/api/v1/providers/sms_gateway", {
  url: url.replace(/^https:\/\/[^/]+/, `http://127.0.0.1:${sendsms}`),
  allow_http: true,
  secret: "p&w",
  success: "0: Accepted",
});

test("a text that Kannel only queues does not count as sent", async () => {
  const { results } = await peer.call("POST", "/api/v1/providers/sms/test-page", {
    to: "+15005550002",
  });
  assert.match(results[0].error, /lacks the text/);
});

test("a page arrives whole, and its link acknowledges it", async () => {
  carrier.spawn("/usr/lib/kannel/test/fakesmsc", [
    "-H",
    "127.0.0.1",
    "-r",
    `${smsc}`,
    "-m",
    "0",
    "1 2 text x",
  ]);
  await bearerbox.printed(/Fakesmsc client connected/);
  await peer.call("POST", "/apply", { people: { U0ANN: { contacts: [{ sms: "+15005550001" }] } } });
  const title = `R&D + 100% ${"x".repeat(300)}`;
  await fetch(`${peer.url}/api/v1/alerts/generic?token=${await grant("script")}`, {
    method: "POST",
    body: JSON.stringify({ title }),
  });
  const text = await until("all parts of the text", () => {
    const parts = [...carrier.output.matchAll(/\+15005550001 udh \S+%0(\d)%0\d data (\S+)>/g)];
    return parts.length === Number(parts[0]?.[1]) && parts.map(([, , data]) => data).join("");
  });
  const [first, link] = decodeURIComponent(text.replaceAll("+", " ")).split("\n");
  assert.match(first, /R&D \+ 100% x/);
  await fetch(peer.url + link.slice(link.indexOf("/paging/")), { method: "POST" });
  await alertIn("firing", ({ attention }) => attention === "acknowledged");
});
