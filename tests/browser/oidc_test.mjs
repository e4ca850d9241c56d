// Single sign-on against oidc-provider, while Slack is down. Each step goes to another peer,
// through a balancer that publishes the console below a path.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { startBalancer } from "./support/balancer.mjs";
import { World } from "./support/browser.mjs";
import { Child } from "./support/child.mjs";
import { freeAddress } from "./support/providers.mjs";

const SECRET = "made-up secret+with/odd%characters";
const PREFIX = "/tools/muster";
const BUTTON = "Continue with single sign-on";

const provider = new Child();
let world, demo, balancer;
// Changes the query of the provider's response on its way to Muster.
let editCallback = null;

before(async () => {
  balancer = await startBalancer((path) => {
    const peer = path.includes("/oidc/start") ? 1 : path.includes("/oidc/callback") ? 2 : 3;
    const url = new URL(path.replace(PREFIX, ""), demo.url(peer));
    if (peer === 2) editCallback?.(url.searchParams);
    return url;
  });
  balancer.url += PREFIX;
  const address = await freeAddress();
  const packages = process.env.MUSTER_PACKAGES;
  const script = fileURLToPath(new URL("support/oidc_server.mjs", import.meta.url));
  const callback = `${balancer.url}/api/v1/oidc/callback`;
  provider.spawn(process.execPath, [script, packages, address, callback, SECRET]);
  const client_secret_file = join(provider.folder, "secret");
  writeFileSync(client_secret_file, SECRET, { mode: 0o600 });
  world = await World.start({
    admin: { public_url: balancer.url },
    oidc: { url: `http://${address}`, client_id: "muster", client_secret_file },
  });
  ({ demo } = world);
  await provider.printed(/listening/);
  await demo.admin(1, "POST", "/apply?wait=all", {
    people: { U0DANA: { contacts: [{ email: "Dana@example.com" }] } },
  });
  await demo.knows("dana");
  await demo.type("slack down");
});

after(() => Promise.all([world.stop(), provider.stop(), balancer.close()]));

async function openConsole(path = "/") {
  return world.visit(`${balancer.url}/ui/#${path}`);
}

async function logIn(tab, login) {
  await tab.fill("Login", login);
  await tab.press("Log in");
}

async function assertRefused(tab, reason) {
  await tab.role("heading", "You are not signed in").waitFor();
  await tab.sees(reason);
  await tab.go("/");
  await tab.role("link", BUTTON).waitFor();
  await tab.page.close();
}

test("a user signs in as their Slack user, and returns to the page that they wanted", async () => {
  const path = await demo.declare({ title: "Checkout is down" });
  await demo.type("wait");
  const tab = await openConsole(path);
  await tab.role("link", BUTTON).click();
  const callback = tab.page.waitForRequest(/oidc\/callback/);
  await logIn(tab, "dana");
  await tab.role("heading", "Checkout is down").waitFor();
  await tab.choose("Lead", "(you)");
  await tab.sees("dana", "Details");
  assert.deepEqual((await demo.api(3, "GET", path)).lead, { id: "U0DANA", name: "dana" });
  assert.deepEqual(tab.problems, []);

  await assertRefused(await world.visit((await callback).url()), "the state does not match");
});

for (const [login, reason] of [
  ["dana aud=another-client", /audience|another client/],
  ["dana iss=https://other.example.com", "another issuer"],
  ["dana exp=1000", "has expired"],
  ["dana unverified", "has not verified"],
  ["stranger", "no known person has"],
]) {
  test(`the login "${login}" is refused`, async () => {
    const tab = await openConsole();
    await tab.role("link", BUTTON).click();
    await logIn(tab, login);
    await assertRefused(tab, reason);
  });
}

for (const [name, reason] of [
  ["state", "the state does not match"],
  ["iss", "another issuer"],
  ["code", "invalid_grant"],
]) {
  test(`a response with another ${name} is refused`, async (t) => {
    editCallback = (query) => query.set(name, `${query.get(name)}x`);
    t.after(() => (editCallback = null));
    const tab = await openConsole();
    await tab.role("link", BUTTON).click();
    await logIn(tab, "dana");
    await assertRefused(tab, reason);
  });
}

test("a token that the provider has issued for another nonce is refused", async () => {
  const tab = await openConsole();
  const request = tab.page.waitForRequest(/nonce=/);
  await tab.role("link", BUTTON).click();
  await tab.role("textbox", "Login").waitFor();
  await tab.page.goto((await request).url().replace("nonce=", "nonce=x"));
  await logIn(tab, "dana");
  await assertRefused(tab, "another nonce");
});

test("a user who cancels is told so", async () => {
  const tab = await openConsole();
  await tab.role("link", BUTTON).click();
  await tab.press("Cancel");
  await assertRefused(tab, "access_denied");
});
