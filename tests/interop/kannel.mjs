// Debian's Kannel with its fake carrier, and the manual's settings for it.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePort, newChild, sourcePath } from "./support.mjs";

export async function startKannel() {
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
  const settings = {
    url: url.replace(/^https:\/\/[^/]+/, `http://127.0.0.1:${sendsms}`),
    allow_http: true,
    secret: "p&w",
    success: "0: Accepted",
  };
  async function connectCarrier() {
    const words = ["-H", "127.0.0.1", "-r", `${smsc}`, "-m", "0", "1 2 text x"];
    carrier.spawn("/usr/lib/kannel/test/fakesmsc", words);
    await bearerbox.printed(/Fakesmsc client connected/);
  }
  return { settings, carrier, smsbox, connectCarrier };
}
