// Real peers with ntfy, Mailpit and Kannel wake the people that a rehearsal names, in its order.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Mailpit, Ntfy } from "../browser/support/providers.mjs";
import { placeAt, rehearse, startThreeSites } from "../browser/support/rehearsed_company.mjs";
import { startKannel } from "./kannel.mjs";
import { until } from "./support.mjs";

// Only Oslo has e-mail. Cy's text is delayed unless his push fails.
const NUMBERS = { "+15005550002": "bob", "+15005550003": "cy" };
const COMPANY = {
  people: {
    ann: { contacts: [{ email: "ann@example.com" }] },
    bob: { contacts: [{ sms: "+15005550002" }] },
    cy: { contacts: [{ ntfy: "cy" }, { sms: "+15005550003", after: "8s" }] },
    olga: { operator: true, contacts: [{ ntfy: "olga" }] },
  },
  policies: Object.fromEntries(
    Object.entries({ mail: ["ann", "bob", "cy"], text: ["bob", "ann", "cy"], push: ["cy", "ann"] }).map(
      ([name, people]) => [name, { steps: people.map((person) => ({ notify: [{ person }], wait: "16s" })) }],
    ),
  ),
  services: { mail: { policy: "mail" }, text: { policy: "text" }, push: { policy: "push" } },
};

const CASES = [
  ["push", null, () => {}],
  ["push", "ntfy", ({ ntfy }) => ntfy.kill()],
  ["mail", "e-mail", ({ mailpit }) => mailpit.kill()],
  ["text", "the SMS gateway", ({ kannel }) => kannel.smsbox.kill()],
  ["mail", "the site oslo", ({ peers }) => peers[0].kill()],
];

// Returns "PERSON by CONTACT" for each message about the alert that has arrived.
async function arrived({ ntfy, mailpit, kannel }) {
  const isPage = (text) => text.includes("DiskFull") && !text.includes("Missed");
  const pushes = async (topic) =>
    (await ntfy.events(topic).catch(() => []))
      .filter(({ title, priority }) => priority === 5 && isPage(title))
      .map(() => `${topic} by ntfy`);
  const mails = (await mailpit.messages().catch(() => [])).filter(({ Subject }) => isPage(Subject));
  const texts = [...kannel.carrier.output.matchAll(/(\+1500555000[23]) .*DiskFull/g)];
  return [
    ...(await pushes("cy")),
    ...(await pushes("olga")),
    ...mails.map(() => "ann by email"),
    ...texts.map(([, number]) => `${NUMBERS[number]} by sms`),
  ];
}

for (const [service, failed, fail] of CASES) {
  test(`${service}, ${failed ? `without ${failed}` : "without a failure"}`, async (t) => {
    const [ntfy, mailpit, kannel] = [await Ntfy.start(), await Mailpit.start(), await startKannel()];
    const peers = await startThreeSites();
    t.after(() => Promise.all([ntfy, mailpit, ...peers].map((one) => one.stop())));
    const [oslo, lima] = peers;
    await kannel.connectCarrier();
    await placeAt(oslo, "oslo", (config) => (config.paging = { email: mailpit.settings }));
    await lima.call("PATCH", "/api/v1/providers/ntfy", { url: ntfy.url });
    await lima.call("PATCH", "/api/v1/providers/sms_gateway", kannel.settings);
    await lima.call("POST", "/apply", COMPANY);
    await until("Oslo's mail server", async () =>
      (await lima.call("POST", "/rehearsal-copy")).peers[0].providers.includes("email"),
    );

    const { cases } = JSON.parse((await rehearse("--config", lima.config, "--json")).stdout);
    const { rings } = cases.find(
      (one) => one.services[0] === service && (one.failed[0] ?? null) === failed,
    );
    const rehearsed = rings.map(({ person, contact }) => `${person} by ${contact}`);
    assert.ok(rehearsed.length > 0);

    const world = { ntfy, mailpit, kannel, peers };
    await fail(world);
    const { token } = await lima.call("POST", "/api/v1/tokens", { name: "m", role: "alerts", service });
    const body = JSON.stringify({ title: "DiskFull", severity: "critical" });
    await fetch(`${lima.url}/api/v1/alerts/generic?token=${token}`, { method: "POST", body });
    const real = new Set();
    for (const next of rehearsed) {
      await until(next, async () => {
        for (const one of await arrived(world)) real.add(one);
        return real.size > rehearsed.indexOf(next);
      });
    }
    t.diagnostic(rehearsed.join(", "));
    assert.deepEqual([...real], rehearsed);
  });
}
