// Debian's Icinga 2 with the manual's objects, and its Alertmanager as a sender of Opsgenie alerts.
import assert from "node:assert/strict";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { guideSection, newChild, startAlertmanager, startIcinga, startMuster, until } from "./support.mjs";

const muster = await startMuster();
const paged = (pattern) => until("the page", () => muster.pages.some(({ title }) => pattern.test(title)));

test("Icinga's problem pages, and its recovery resolves", async () => {
  const icinga = newChild();
  const at = (name) => join(icinga.folder, name);
  const [, objects] = guideSection("Icinga").match(/```\w*\n(.*?)```/s);
  await startIcinga(
    icinga,
    objects
      .replace("https://muster.example.com:8443", muster.peer.url)
      .replace("TOKEN", await muster.grant("icinga")),
  );
  writeFileSync(at("broken"), "");
  await paged(/^SEV1 shop: Flag on db-3/);
  assert.match(muster.pages.at(-1).text, /Größe <b>/);
  rmSync(at("broken"));
  await muster.alertIn("resolved", ({ title }) => title.includes("Flag"));
});

test("Alertmanager with update_alerts sends its resolution", async () => {
  const manager = newChild();
  const api_key_file = join(manager.folder, "key");
  writeFileSync(api_key_file, await muster.grant("prometheus"));
  const receiver = { api_url: `${muster.peer.url}/`, api_key_file, update_alerts: true };
  const send = await startAlertmanager(manager, { opsgenie_configs: [receiver] });
  await send();
  await paged(/DiskFull/);
  await send({}, new Date().toISOString());
  await muster.alertIn("resolved", ({ title }) => title.includes("DiskFull"));
  assert.deepEqual(await muster.refusals(), []);
});
