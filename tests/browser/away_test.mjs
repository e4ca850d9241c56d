// A team of four hands over shifts, and one of them goes away for two weeks.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";
import { setUpPeer } from "./support/joined_cluster.mjs";
import { Mailpit } from "./support/providers.mjs";
import { WIDTHS, checkScreen, linkInMail, mailsTo } from "./support/screens.mjs";

const NAMES = { priya: "Priya Nair", tom: "Tom Berg", ann: "Ann Lee", jonas: "Jonas Weber" };
const HOUR_MS = 3_600_000;
const BEGAN = Math.floor(Date.now() / HOUR_MS) * HOUR_MS - 48 * HOUR_MS;

// Both are counted from the start of the rotation's first turn, two days ago.
const instant = (days, hours = 0) => new Date(BEGAN + (24 * days + hours) * HOUR_MS).toJSON();
const day = (days) => instant(days).slice(0, 10);

// Each peer and mail server adds a listener that stops it.
process.setMaxListeners(20);

let world;

before(async () => (world = await World.withoutDemo()));
after(() => world.stop());

// Tom is on call, and Priya is the backup. Her shift is next, and the third step names her team.
async function startTeam(t) {
  const mailpit = await Mailpit.start();
  const peer = await setUpPeer(mailpit);
  const tabs = [];
  t.after(async () => {
    await Promise.all(tabs.map((tab) => tab.page.close()));
    await Promise.all([mailpit.stop(), peer.stop()]);
  });
  const entry = ([handle, name]) => [handle, { name, email: `${handle}@example.com`, zone: "UTC" }];
  const participants = ["tom", "priya", "ann", "jonas"];
  const layers = [{ start: instant(0).slice(0, 16), period: "1 week", participants }];
  const steps = [{ schedule: "payments" }, { next: "payments" }, { team: "payments" }].map(
    (target) => ({ notify: [target], wait: "1h" }),
  );
  const owned = { name: "Payments", team: "payments" };
  await peer.call("POST", "/apply", {
    people: Object.fromEntries(Object.entries(NAMES).map(entry)),
    teams: { payments: { name: "Payments", members: participants, managers: ["jonas"] } },
    schedules: { payments: { ...owned, layers } },
    policies: { payments: { ...owned, steps } },
    services: { payments: { ...owned, policy: "payments" } },
  });
  const api = (method, path, body) => peer.call(method, `/api/v1${path}`, body);
  async function signIn(user, path, options) {
    const { url } = await api("POST", "/sign-ins", { user });
    const tab = await world.visit(url, { timezoneId: "UTC", ...options });
    tabs.push(tab);
    await tab.press("Sign in");
    await tab.role("button", "Sign out").waitFor();
    await tab.go(path);
    return tab;
  }
  return { mailpit, peer, api, signIn };
}

const onCallAt = async (api, at) =>
  (await api("GET", `/schedules/payments/on-call?at=${at}`)).people;
const shiftOf = (tab, lane, name) => tab.role("list", lane).getByRole("button", { name }).first();
const confirm = (tab, name) => tab.role("dialog").getByRole("button", { name }).click();

async function enterDays(tab, first, last) {
  await tab.page.getByLabel("First day").fill(first);
  await tab.page.getByLabel("Last day").fill(last);
}

for (const [width, options] of Object.entries(WIDTHS)) {
  test(`two weeks away, with cover and no page, at ${width}`, async (t) => {
    const { mailpit, api, signIn } = await startTeam(t);
    const priya = await signIn("priya", "/on-call/me?away=1", options);
    await enterDays(priya, day(2), day(15));
    const found = priya.role("status", "Duties").getByRole("listitem");
    await found.first().waitFor();
    const listed = (await found.allInnerTexts()).join("\n");
    for (const duty of [/Backup for Payments/, /On call for Payments/, /step 3/i]) {
      assert.match(listed, duty);
    }
    assert.deepEqual((await api("GET", "/people/priya/duties")).away, [], "nothing is saved yet");
    await checkScreen(priya);
    await priya.press("Save and ask for cover");
    await priya.sees("Away now", "Absences");
    await priya.sees("Away, needs cover", "Your duties");
    await priya.sees("You ask for cover", "Requests for cover");
    assert.equal(await priya.role("button", /^Withdraw/).count(), 0);
    await checkScreen(priya);

    const jonas = await signIn("jonas", "/on-call", options);
    await jonas.role("list", "Away").getByText("Priya Nair").waitFor();
    await jonas.sees("The backup is Ann Lee.");
    await checkScreen(jonas);
    await jonas.role("link", "You").click();
    await jonas.sees(/^Backup: Now to/, "Requests for cover");
    await jonas.sees(/^On call: /, "Requests for cover");
    await checkScreen(jonas);
    await jonas.press(/^Cover for Priya Nair/);
    await jonas.sees(/Backup for Payments\s*Now/, "Your duties");
    assert.deepEqual(await onCallAt(api, instant(8)), ["P-jonas"]);
    const { duties } = await api("GET", `/people/priya/duties?to=${instant(15)}`);
    assert.deepEqual(
      duties.map(({ kind }) => kind),
      ["step"],
    );

    // An alert goes through all three steps.
    const { alert } = await api("POST", "/services/payments/test-alert", {});
    for (const paged of ["tom", "jonas", "ann"]) {
      await linkInMail(mailpit, `${paged}@example.com`, "Test alert");
      if (paged !== "ann") await api("POST", `/alerts/${alert}/commands`, { text: "escalate" });
    }
    const { firings } = await api("GET", "/firings");
    assert.deepEqual(firings[0].paged.map(({ id }) => id).sort(), ["P-ann", "P-jonas", "P-tom"]);
    const subjects = (await mailsTo(mailpit, "priya@example.com")).map(({ Subject }) => Subject);
    assert.doesNotMatch(subjects.join("\n"), /Test alert/);

    await priya.press(/^End the absence/);
    await confirm(priya, "End it");
    await priya.role("region", "Absences").waitFor({ state: "hidden" });
    assert.deepEqual(world.problems, []);
  });

  test(`an evening is handed over, and only its holder is replaced, at ${width}`, async (t) => {
    const { api, signIn } = await startTeam(t);
    const priya = await signIn("priya", "/on-call", options);
    await priya.sees("The backup is Priya Nair.");
    await shiftOf(priya, "On call", "Priya Nair").click();
    await priya.press("Hand it over");
    await priya.sees("Choose who takes it.");
    await priya.choose("To", "Jonas Weber");
    await priya.page.getByLabel("From").fill(instant(8).slice(0, 16));
    await priya.page.getByLabel("Until").fill(instant(8, 5).slice(0, 16));
    const result = priya.role("status", "Result");
    await result.getByRole("list", { name: "On call" }).getByText("Jonas Weber").waitFor();
    assert.deepEqual((await api("GET", "/schedules/payments")).overrides, []);
    await checkScreen(priya);
    await priya.press("Hand it over");
    await priya.sees("in place of Priya Nair", "Payments");
    const around = [instant(8, -1), instant(8), instant(8, 5)].map((at) => onCallAt(api, at));
    assert.deepEqual((await Promise.all(around)).flat(), ["P-priya", "P-jonas", "P-priya"]);

    await priya.press("Delete the override by Jonas Weber");
    await priya.sees("Priya Nair gets that time back.");
    await confirm(priya, "Cancel");
    assert.deepEqual(await onCallAt(api, instant(8)), ["P-jonas"]);
    await priya.press("Delete the override by Jonas Weber");
    await confirm(priya, "Delete");
    await priya.seesNo("in place of Priya Nair");
    assert.deepEqual(await onCallAt(api, instant(8)), ["P-priya"]);

    const ann = await signIn("ann", "/on-call", options);
    await shiftOf(ann, "Backup", "Priya Nair").click();
    await ann.press("Take it");
    await ann.sees("The backup is Ann Lee.");
    await ann.sees("Tom Berg is on call");
    assert.deepEqual(await onCallAt(api, instant(8)), ["P-priya"]);

    await shiftOf(priya, "On call", "Priya Nair").click();
    await priya.press("Ask for cover");
    await priya.page.getByLabel("Until").fill(instant(7, 3).slice(0, 16));
    await priya.press("Ask colleagues");
    await priya.sees("You ask for cover in Payments", "Requests for cover");
    const [{ start, end }] = (await api("GET", "/schedules/payments")).swaps;
    assert.deepEqual([start, end].map(Date.parse), [instant(7), instant(7, 3)].map(Date.parse));
    assert.deepEqual(world.problems, []);
  });
}

test("a person takes the browser's zone, and a manager enters their absence", async (t) => {
  const { api, signIn } = await startTeam(t);
  const ann = await signIn("ann", "/on-call/me", { timezoneId: "Asia/Tokyo" });
  await ann.role("combobox", "Time zone").fill("Mars/Olympus");
  await ann.press("Save the zone");
  await ann.sees("There is no time zone");
  await ann.press("Use Asia/Tokyo");
  await ann.sees("Your time zone is saved.");
  assert.equal((await api("GET", "/people/ann/duties")).zone, "Asia/Tokyo");
  await ann.go("/on-call/people/tom");
  await ann.sees("On call for Payments", "Their duties");
  assert.equal(await ann.role("button", "They are away").count(), 0);

  const jonas = await signIn("jonas", "/on-call/people/ann");
  await jonas.press("They are away");
  await enterDays(jonas, day(16), day(17));
  await jonas.sees("The two days are in Asia/Tokyo");
  await jonas.role("checkbox", "Send colleagues a request for cover").uncheck();
  await jonas.press("Save");
  await jonas.sees("Away, needs cover", "Their duties");
  await checkScreen(jonas);
  const [{ start }] = (await api("GET", "/people/ann/duties")).away;
  assert.equal(Date.parse(start), Date.parse(`${day(16)}T00:00+09:00`));
  assert.deepEqual(world.problems, []);
});

test("a rotation is reordered, and the running turn stays", async (t) => {
  const { api, signIn } = await startTeam(t);
  const jonas = await signIn("jonas", "/on-call/schedules/payments");
  await jonas.press("Move Priya Nair forward");
  await jonas.role("list", "Backup").getByRole("listitem").first().getByText("Ann Lee").waitFor();
  await jonas.sees("Tom Berg stays on call");
  await jonas.press("Save");
  await jonas.sees("Tom Berg is on call");
  const { value } = await api("GET", "/configuration?section=schedules");
  const [{ participants, edits, ...rest }] = value.payments.layers;
  assert.deepEqual(participants, ["tom", "priya", "ann", "jonas"]);
  assert.deepEqual(edits[0].participants, ["priya", "tom", "ann", "jonas"]);
  assert.deepEqual(Object.keys(rest), ["period", "start"]);
  assert.deepEqual(await onCallAt(api, instant(8)), ["P-ann"]);
  assert.deepEqual(world.problems, []);
});

test("a gap is filled, and the editors show a cycle and keep what they do not show", async (t) => {
  const { peer, api, signIn } = await startTeam(t);
  const away = [{ start: day(30), end: day(31) }];
  const holidays = [day(40)];
  const hours = { zone: "UTC", from: "09:00", to: "17:00", holidays };
  const participants = [null, "priya", "ann", "cy"];
  await peer.call("POST", "/apply", {
    people: { tom: { name: "Tom", email: "tom@example.com", operator: true, away }, cy: {} },
    schedules: { night: { layers: [{ start: day(0), period: "1 week", participants }] } },
    services: { shop: { policy: "payments", hours, routes: [{ hours, policy: "night" }] } },
    safeguards: { ack_timeout: "8h" },
  });
  const stored = async (section) => (await api("GET", `/configuration?section=${section}`)).value;
  const [people, services] = [await stored("people"), await stored("services")];
  const tom = await signIn("tom", "/on-call?schedule=night");
  await shiftOf(tom, "On call", "Nobody").click();
  await tom.press("Take it");
  await tom.sees("Tom is on call until");

  await tom.go("/on-call/schedules/night");
  await tom.sees(/cy cannot be paged/, "Preview");
  await tom.role("list", "On call").getByText("cy", { exact: true }).waitFor();
  await checkScreen(tom);
  await tom.go("/on-call/policies/payments");
  await tom.page.getByText("More settings").click();
  await tom.page.getByPlaceholder("8h").waitFor();

  await tom.go("/on-call/people/tom/edit");
  await tom.fill("Full name", "Tom Berg");
  await tom.press("Save");
  await tom.sees("From the file", "Absences");
  assert.deepEqual((await stored("people")).tom, { ...people.tom, name: "Tom Berg" });

  await tom.go("/on-call/services/shop/edit");
  await tom
    .role("textbox", /^Holidays/)
    .first()
    .fill(` ${day(40)},${day(41)}, `);
  await tom.press("Save");
  await tom.sees("The service shop is saved.");
  const { shop } = await stored("services");
  assert.deepEqual(shop.hours, { ...services.shop.hours, holidays: [day(40), day(41)] });
  assert.deepEqual(shop.routes[0].hours, services.shop.routes[0].hours);
  assert.deepEqual(world.problems, []);
});
