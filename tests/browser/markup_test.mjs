// Markup in what users and alerts write shows as text, and every page is accessible.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { World } from "./support/browser.mjs";

const TAG = "<img src=x onerror=alert(1)>";
const MARKUP =
  `${TAG} </p><script>alert(2)</script> &lt;b&gt; *bold* _it_ <!channel> <@U0BOB> ` +
  "<javascript:alert(3)|click> [click](javascript:alert(4)) javascript:alert(5)";
const ADDRESS = "https://example.com/runbook?a=1&b=2";
const marked = (field) => `${field} ${MARKUP}`;
const drawn = (field) => marked(field).replace("*bold* _it_", "bold it");

let world, demo, tab, incident, alerted;

async function writeMarkupEverywhere() {
  await demo.admin(1, "POST", "/apply", {
    settings: { severities: [{ name: "1", label: "<b>one</b>" }] },
    playbooks: { marked: { tasks: [marked("preset")] } },
    alerts: { rules: [{ match: { team: TAG }, playbook: "marked" }] },
    sources: { marked: { title: TAG } },
    heartbeats: { marked: { every: "1d", title: TAG, labels: { team: TAG } } },
    models: {
      daily: {
        description: marked("model"),
        events: "*",
        group_by: ["day", "type"],
        aggregate: "count",
      },
      total: { events: "*", aggregate: ["count", "max(since_declared)"] },
    },
  });
  const window = { match: { host: TAG }, duration: "1h", comment: marked("comment") };
  await demo.api(1, "POST", "/maintenance", window);
  await demo.admin(1, "POST", "/onboard?team=T0MUSTER", {
    users: { U0BOB: { ":pizza:": { name: `persona ${TAG}` } } },
  });
  const { hash } = await demo.personalLink(`name ${TAG}`, 1, "U0EVE");
  await demo.api(1, "POST", "/session", { link: hash.slice("#/link/".length) });
  incident = await demo.declare({ title: `title ${TAG}`, severity: "1", lead: "U0ANN" });
  await demo.api(1, "POST", `${incident}/tasks`, { text: marked("task") });
  await demo.api(1, "POST", `${incident}/tasks`, { text: "disputed" });
  await demo.api(1, "POST", `${incident}/updates`, { text: `${marked("update")} ${ADDRESS}.` });
  await demo.api(1, "POST", `${incident}/timeline`, { text: marked("note") });
  await demo.api(1, "PATCH", `${incident}/tasks/1`, { assign: ["me"], due: "2026-01-05" });
  await demo.api(1, "PATCH", `${incident}/postmortem`, {
    summary: `${marked("section")} ![picture](${ADDRESS})\n\n${TAG}\n\n| a |\n| - |\n| ${TAG} |`,
  });
  alerted = await demo.fire(
    { alertname: `label ${TAG}` },
    {
      summary: `summary ${TAG}`,
      description: marked("description"),
      runbook_url: "javascript:alert(6)",
    },
    "javascript:alert(7)",
  );
  await demo.type("cut 1 3", "cut 2 3");
  await demo.api(1, "PATCH", `${incident}/tasks/2`, { text: marked("one side") });
  await demo.api(3, "PATCH", `${incident}/tasks/2`, { text: marked("other side") });
  await demo.type("heal");
}

before(async () => {
  world = await World.start();
  demo = world.demo;
  await writeMarkupEverywhere();
  tab = await world.open(1);
});

after(() => world.stop());

async function checkPage() {
  const { page } = tab;
  assert.equal(await page.locator("body :is(script, b, img[onerror], img[src=x])").count(), 0);
  const targets = await page.locator("a").evaluateAll((links) => links.map(({ href }) => href));
  const foreign = targets.filter((url) => !url.startsWith(`${tab.origin}/`) && url !== ADDRESS);
  assert.deepEqual(foreign, []);
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    assert.deepEqual(await tab.accessibilityFindings(), [], colorScheme);
  }
  assert.deepEqual(tab.problems, []);
}

test("sign-in", async () => {
  await tab.go(`/link/${encodeURIComponent(TAG)}`);
  await tab.sees("This link has expired or has been used");
  await checkPage();
  await tab.signIn(demo.token(1));
});

test("incident list", async () => {
  await tab.go("/incidents");
  await tab.sees(`title ${TAG}`);
  await tab.sees(`summary ${TAG}`);
  await tab.sees("<b>one</b>");
  await checkPage();
});

test("declare form", async () => {
  await tab.press("Declare incident");
  await tab.role("button", /^Lead:/).click();
  await tab.role("dialog", "Lead").getByRole("button", { name: "ann" }).waitFor();
  await checkPage();
});

test("incident", async () => {
  await tab.go(incident);
  await tab.role("heading", `title ${TAG}`).waitFor();
  await tab.sees(drawn("task"), "Tasks");
  await tab.sees(drawn("update"), "Latest update");
  await tab.sees(`task ${TAG}`, "Timeline"); // The timeline shortens a task's text.
  for (const field of ["update", "note"]) await tab.sees(drawn(field), "Timeline");
  for (const side of ["one side", "other side"]) await tab.sees(marked(side), "Conflicts");
  assert.equal(await tab.role("link", ADDRESS).first().getAttribute("href"), ADDRESS);
  await checkPage();
});

test("Slack's formatting is drawn, but not inside links and names", async () => {
  const path = await demo.declare({ title: "Formatted" });
  const link = "https://example.com/_a_/*b*/c";
  const text = `*Down _again_* ~old~ \`*x*\` max_conn_age ${link}\n> quoted\n\`\`\`a\n b\`\`\``;
  await demo.api(1, "POST", `${path}/updates`, { text });
  await tab.go(path);
  await tab.sees("max_conn_age", "Latest update");
  const elements = await tab.page
    .locator(".latest-update .prose *")
    .evaluateAll((all) => all.map((each) => `${each.localName} ${each.textContent}`));
  assert.deepEqual(elements, [
    "strong Down again",
    "em again",
    "s old",
    "code *x*",
    `a ${link}`,
    "blockquote quoted",
    "pre a\n b",
  ]);
});

test("incident of an alert, and its history", async () => {
  await tab.go(alerted);
  await tab.role("heading", /summary <img/).waitFor();
  await tab.sees(`label ${TAG}`, "Timeline");
  await tab.sees(`description ${TAG}`);
  await tab.press("History");
  await tab.role("button", "Back to live").waitFor();
  await checkPage();
});

test("postmortem", async () => {
  await tab.go(`${incident}/postmortem`);
  await tab.sees(`section ${TAG}`, "Summary");
  await tab.role("cell", TAG).waitFor();
  assert.equal(await tab.role("link", "picture").getAttribute("href"), ADDRESS);
  await tab.press("Write the cause");
  await checkPage();
  await tab.press("Cancel");
});

for (const [path, text] of [
  ["/incidents?q=note%20onerror=alert(1)", `note ${TAG}`],
  ["/tasks", `task ${TAG}`],
  ["/on-call/services", marked("comment")],
  ["/settings/severities", "The most severe comes first."],
  ["/settings/playbooks", "Runs only by hand."],
  ["/settings/alerts/rules", "Labels to match"],
  ["/settings/sources", "/api/v1/alerts/marked"],
  ["/settings/heartbeats", "/api/v1/alerts/heartbeats/marked"],
  ["/settings/reviews", "<b>one</b>"],
  ["/settings/tokens", "No token has been granted."],
]) {
  test(path, async () => {
    await tab.go(path);
    await tab.sees(text);
    await checkPage();
  });
}

test("insights", async () => {
  await tab.go("/insights");
  await tab.sees(`label ${TAG}`, "Noisiest alerts");
  await tab.sees(marked("model"));
  await tab.role("region", "Daily").locator("canvas[width]").waitFor();
  await tab.role("region", "Incidents by severity").getByRole("button", { name: "Table" }).click();
  await tab.role("cell", "<b>one</b>").waitFor();
  await tab.sees("Max time since declared", "Total");
  await checkPage();
});

test("cluster", async () => {
  await tab.go("/cluster");
  await tab.role("img", /peer-3: Linked/).waitFor();
  await tab.sees(`name ${TAG}`, "Sign-ins");
  await tab.sees("No webhooks");
  await checkPage();
});

test("cluster with the findings of other peers", async () => {
  const body = await demo.api(1, "GET", "/cluster");
  const peers = [
    { name: "peer-2", old: false, age_seconds: 5 },
    { name: "peer-3", old: true, age_seconds: 600 },
  ];
  const what = `Disk ${TAG}`;
  body.peer_findings = [{ id: "1", name: "full-disk", what, todo: "Act", wrong: true, peers }];
  await tab.page.route("**/api/v1/cluster", (route) => route.fulfill({ json: body }));
  await tab.go("/cluster");
  await tab.page.getByText(/On peer-2 \(for .*peer-3 \(old/).waitFor();
  await tab.role("row", /peer-2.*B.* ms/).waitFor();
  await checkPage();
  await tab.page.unroute("**/api/v1/cluster");
});

// The demo's cluster is static, so its peers cannot be drained. The response is edited instead.
test("cluster with a drained peer", async () => {
  const body = await demo.api(1, "GET", "/cluster");
  body.status.peers.at(-1).member_state = "draining";
  await tab.page.route("**/api/v1/cluster", (route) => route.fulfill({ json: body }));
  await tab.go("/cluster");
  await tab.role("img", /peer-3: Drained/).waitFor();
  await tab.role("row", /peer-3.*Drained/).waitFor();
  await checkPage();
  await tab.page.unroute("**/api/v1/cluster");
});

test("personas", async () => {
  await tab.go("/personas");
  await tab.sees(`persona ${TAG}`);
  await tab.sees("Awaiting consent");
  const picture = tab.role("img", "Picture for :palm_tree:");
  assert.ok(await picture.evaluate((image) => image.decode().then(() => image.naturalWidth > 0)));
  await checkPage();
});
