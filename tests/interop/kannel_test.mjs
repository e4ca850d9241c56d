// A page goes through Debian's Kannel to its fake carrier, with the manual's settings.

import assert from "node:assert/strict";
import { test } from "node:test";
import { startKannel } from "./kannel.mjs";
import { startMuster, until } from "./support.mjs";

const { peer, grant, alertIn } = await startMuster();
const { settings, carrier, connectCarrier } = await startKannel();
await peer.call("PATCH", "/api/v1/providers/sms_gateway", settings);

test("a text that Kannel only queues does not count as sent", async () => {
  const { results } = await peer.call("POST", "/api/v1/providers/sms/test-page", {
    to: "+15005550002",
  });
  assert.match(results[0].error, /lacks the text/);
});

test("a page arrives whole, and its link acknowledges it", async () => {
  await connectCarrier();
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
