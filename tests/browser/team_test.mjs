// One form leads from an empty cluster to a team of four and an answered page.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { setUpPeer, startSinglePeer } from "./support/joined_cluster.mjs";
import { Mailpit } from "./support/providers.mjs";
import { WIDTHS, checkScreen, linkInMail, mailsTo } from "./support/screens.mjs";

const CLICKS_MAX = 15;
const ADDRESSES = "E-mail addresses, in the order of their turns";
const PASTED = `Olga Berg <Olga@Example.com>, "Lee, Ann" <ann@example.com>;
   bob.ito@example.com ,

Priya Nair\tpriya@example.com
OLGA@example.com`;

let world;

before(async () => (world = await World.withoutDemo()));
after(() => world.stop());

// Does what a user does, and counts the clicks. A field takes one, and a menu or a mail two.
class User {
  clicks = 0;

  async follow(url, options) {
    this.clicks += 1;
    this.tab = await world.visit(url, options);
  }

  async followMail(url, options) {
    this.clicks += 1;
    await this.follow(url, options);
  }

  async press(name) {
    this.clicks += 1;
    await this.tab.press(name);
  }

  async fill(name, text) {
    this.clicks += 1;
    await this.tab.fill(name, text);
  }

  async choose(name, label) {
    this.clicks += 2;
    await this.tab.role("combobox", name).selectOption({ label });
  }
}

const stored = async (peer, section) =>
  (await peer.call("GET", `/api/v1/configuration?section=${section}`)).value;

// Returns what the button has put on the clipboard.
async function copied(tab) {
  await tab.page.context().grantPermissions(["clipboard-read"]);
  await tab.role("button", "Copied").waitFor();
  return tab.page.evaluate(() => navigator.clipboard.readText());
}

for (const [width, options] of Object.entries(WIDTHS)) {
  test(`from an empty cluster to a team of four and an answered page, at ${width}`, async (t) => {
    const mailpit = await Mailpit.start();
    const peer = await setUpPeer(mailpit);
    t.after(() => Promise.all([mailpit.stop(), peer.stop()]));
    const olga = new User();
    await olga.follow(peer.signInUrl, { ...options, timezoneId: "Europe/Berlin" });
    const tab = olga.tab;
    await olga.fill("Team name", "Payments");
    await olga.fill(ADDRESSES, PASTED);
    await olga.choose("Which one is you?", "Olga Berg");
    await checkScreen(tab);
    await olga.press("Set up the team");
    await tab.sees("Olga Berg is on call.");
    await olga.press("Copy");
    const snippet = await copied(tab);
    await olga.press("Send a test alert");
    await olga.followMail(await linkInMail(mailpit, "olga@example.com", "Test alert"), options);
    await olga.press("Acknowledge");
    await tab.sees(/Acknowledged by (you|Olga Berg)/, "Test page");
    t.diagnostic(`${olga.clicks} clicks`);
    assert.ok(olga.clicks <= CLICKS_MAX, `${olga.clicks} clicks`);
    await tab.sees("One peer pages nobody while it is down.");
    await checkScreen(tab);

    const people = await stored(peer, "people");
    assert.deepEqual(
      Object.entries(people).map(([entry, { name, operator }]) => [entry, name, operator]),
      [
        ["ann", "Lee, Ann", undefined],
        ["bob-ito", "Bob Ito", undefined],
        ["olga", "Olga Berg", true],
        ["priya", "Priya Nair", undefined],
      ],
    );
    const { zone, layers } = (await stored(peer, "schedules")).payments;
    assert.equal(zone, "Europe/Berlin");
    assert.deepEqual(layers[0].participants, ["olga", "ann", "bob-ito", "priya"]);
    assert.match(new Date(`${layers[0].start}Z`).toUTCString(), /^Mon.* 09:00:00/);
    const policies = await stored(peer, "policies");
    const { fallback } = await stored(peer, "safeguards");
    assert.deepEqual(
      [...policies.payments.steps, ...policies[fallback].steps].map(({ notify }) => notify),
      [[{ schedule: "payments" }], [{ next: "payments" }], [{ team: "payments" }]],
    );
    for (const name of ["ann", "bob.ito", "priya"]) {
      await linkInMail(mailpit, `${name}@example.com`, "invited");
    }
    assert.equal((await mailsTo(mailpit, "olga@example.com")).length, 1, "she is not invited");
    await tab.sees("which a phone probably cannot reach", "Before you rely on it");
    const { warnings } = await peer.call("GET", "/api/v1/on-call/warnings");
    assert.deepEqual(
      warnings.map(({ code }) => code),
      ["no-public-url"],
    );

    const alerts = [{ status: "firing", startsAt: new Date(), labels: { alertname: "DiskFull" } }];
    await fetch(snippet.match(/http[^\s"]+/)[0], {
      method: "POST",
      headers: { Authorization: `Bearer ${snippet.match(/credentials: "?([^\s"]+)/)[1]}` },
      body: JSON.stringify({ groupKey: "disks", alerts }),
    });
    await linkInMail(mailpit, "olga@example.com", "DiskFull");
    assert.deepEqual(world.problems, []);
  });
}

test("the form overwrites nothing, and helps while there is no mail server", async (t) => {
  const peer = await startSinglePeer({});
  t.after(() => peer.stop());
  const ann = { name: "Ann Lee", email: "Ann@example.com", zone: "Asia/Tokyo", operator: true };
  await peer.call("POST", "/apply", {
    people: { ann, gone: { email: "gone@example.com", deactivated: "2020-01-01T00:00:00Z" } },
    policies: { search: { steps: [{ notify: [{ person: "ann" }] }] } },
    safeguards: { repeat_after: "2h" },
  });
  const before = await stored(peer, "people");
  const tab = await world.visit(`${peer.url}/ui/#/on-call/start`);
  await tab.signIn(peer.token);
  const submit = async (title, addresses, answer) => {
    await tab.fill("Team name", title);
    await tab.fill(ADDRESSES, addresses);
    await tab.press("Set up the team");
    await tab.sees(answer);
  };
  await tab.sees("Muster cannot send e-mail yet.");
  for (const [text, names] of [
    ["To: Ito, Bob <b@example.com>; Berg, Olga <o@example.com>", ["Ito, Bob", "Berg, Olga"]],
    ["b@example.com (Bob Ito)\no@example.com\tOlga Berg", ["Bob Ito", "Olga Berg"]],
    ["1. Bob Ito,b@example.com\n2. Seán O'Neil: mailto:s@example.com", ["Bob Ito", "Seán O'Neil"]],
    ["bob.ito+ops@example.com cy@example.com and andy@example.com.", ["Bob Ito", "Cy", "Andy"]],
  ]) {
    await tab.fill(ADDRESSES, text);
    assert.deepEqual(
      await tab.role("list", "Order of turns").locator("bdi").allInnerTexts(),
      names,
    );
  }
  await submit(" SEARCH ", "ann@example.com", "There is already a policy search.");
  await submit("24", "ann@example.com, bob, cy@example.com", "“bob” is not an e-mail address.");
  await submit("24", "ann@example.com cy@", "“cy@” is not an e-mail address.");
  await submit("24", "jörg@example.com", "“jörg@example.com” is not an e-mail address.");
  await submit("Ann", "ann@example.com", "That is also the name of Ann Lee.");
  await submit("24", "gone@example.com", "has left, and cannot be paged.");
  await tab.role("link", "Set up e-mail").click();
  await tab.page.goBack();
  assert.equal(await tab.role("textbox", "Team name").inputValue(), "24");
  await tab.role("combobox", "Time zone").fill("Mars/Olympus");
  await submit("24", "ann@example.com", "The time zone Mars/Olympus is unknown");
  assert.deepEqual(await stored(peer, "teams"), {});

  await tab.role("combobox", "Time zone").fill("Pacific/Auckland");
  await tab.role("combobox", "Handoff").selectOption("Every day");
  const list = "Other Name <ANN@example.com>\nann@example.org\n<b>Me</b> me@example.com";
  await submit("24", list, "Ann Lee is on call.");
  await tab.sees("Muster cannot send e-mail, pushes, texts or calls.");
  await tab.press("Get a link: Ann");
  await tab.sees("It signs them in once");
  const people = await stored(peer, "people");
  assert.deepEqual(people.ann, before.ann);
  assert.deepEqual((await stored(peer, "teams"))["team-24"].members, ["ann", "ann-2", "me-2"]);
  const safeguards = { repeat_after: "2h", fallback: "team-24-everyone" };
  assert.deepEqual(await stored(peer, "safeguards"), safeguards);

  await tab.go("/on-call/start");
  await submit("支付", "ann@example.com", "支付 is set up.");
  const { steps } = (await stored(peer, "policies")).team;
  assert.deepEqual(steps.at(-1).notify, [{ team: "team" }]);
  assert.deepEqual(await stored(peer, "safeguards"), safeguards);
  assert.deepEqual(world.problems, []);
});
