// Takes screenshots of every page, at desktop and phone width, light and dark, with sample data.
// It prints axe-core's serious findings.
//
//   tests/browser/run.sh screenshots build/release/muster FOLDER
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { World } from "./support/browser.mjs";
import { fillStatusPage, fillWithSamples, showSampleFigures } from "./support/sample_data.mjs";
import { WIDTHS } from "./support/screens.mjs";

const SCREENS = {
  desktop: WIDTHS[1440],
  dark: { ...WIDTHS[1440], colorScheme: "dark" },
  phone: WIDTHS[390],
  "phone-dark": { ...WIDTHS[390], colorScheme: "dark" },
};
const SETTINGS = [
  ...["incidents", "alerts", "paging", "status", "tokens"],
  ...["severities", "fields", "playbooks", "reviews"].map((part) => `incidents/${part}`),
  ...["rules", "monitors", "heartbeats"].map((part) => `alerts/${part}`),
  ...["providers", "safeguards", "rooms"].map((part) => `paging/${part}`),
];

const folder = resolve(process.argv[2] ?? "build/screenshots");
mkdirSync(folder, { recursive: true });
const world = await World.start();
const tabs = new Map();

// `prepare` brings a tab into the state to show.
async function shoot(name, prepare, fullPage = true, users = tabs) {
  for (const [screen, tab] of users) {
    await prepare(tab);
    await tab.role("status", "Loading").first().waitFor({ state: "hidden" });
    await tab.page.waitForTimeout(300);
    await tab.page.screenshot({ path: join(folder, `${name}-${screen}.png`), fullPage });
    const overflow = await tab.page.evaluate(
      () => document.documentElement.scrollWidth > document.documentElement.clientWidth,
    );
    if (overflow) console.log(`${name}-${screen} scrolls sideways`);
    for (const found of await tab.accessibilityFindings()) console.log(`${name}-${screen}`, found);
  }
}

const visit = (path, text) => (tab) => tab.go(path).then(() => tab.sees(text));

try {
  const { demo } = world;
  const incident = await fillWithSamples(demo);
  await fillStatusPage(demo, incident);
  const customers = new Map();
  for (const [screen, options] of Object.entries(SCREENS)) {
    tabs.set(screen, await world.open(1, "/incidents", options));
    customers.set(screen, await world.visit(demo.statusUrls[1], options));
  }
  await shoot("status-page", () => {}, true, customers);
  await shoot("sign-in", (tab) => tab.sees("Access token"));
  const token = await demo.grant("ops", "operator");
  for (const tab of tabs.values()) {
    await showSampleFigures(tab.page);
    await tab.signIn(token);
  }
  const anns = new Map();
  for (const screen of Object.keys(SCREENS)) {
    anns.set(screen, await world.openAsUser("ann", 1, SCREENS[screen]));
  }

  await shoot("incident", visit(incident, "Replay the failed orders"));
  await shoot("overview", () => {}, false);
  await shoot("history", (tab) => tab.press("History"), false);
  await shoot("postmortem", visit(`${incident}/postmortem`, "Key times"));
  await shoot("tasks", visit("/tasks", "Write a runbook"), true, anns);
  await shoot("search", visit("/incidents?q=pool", "Postmortem, summary"), false, anns);
  await shoot("on-call", visit("/on-call", "is on call"), true, anns);
  for (const path of SETTINGS) {
    await shoot(`settings-${path.replace("/", "-")}`, visit(`/settings/${path}`, "Settings"));
  }
  await shoot("status", visit("/status", "Database upgrade"));
  await shoot("insights", visit("/insights", "Finished tasks"));
  await shoot("personas", visit("/personas", "ann (on call)"));
  await shoot("no-match", visit("/incidents?q=nothing", "No incidents match"));
  await shoot("declare", (tab) => tab.press("Declare incident"), false);

  await demo.type("cut 1 3", "cut 2 3", "@ann 1> /ir 2 !green", "@bob 3> /ir 2 !red", "slack down");
  for (const [peer, lessons] of [
    [1, "Canary deploys would have caught this."],
    [3, "We need an alert on **pool saturation**."],
  ]) {
    await demo.api(peer, "PATCH", `${incident}/postmortem`, { lessons });
  }
  const alerted = await demo.fire(
    { alertname: "ReplicaLag", severity: "warning" },
    {
      summary: "db-2 is more than 60 seconds behind",
      runbook_url: "https://runbooks.example.com/db",
    },
  );
  await demo.api(1, "POST", `${alerted}/commands`, { text: "page only-ann" });
  await shoot("alert", visit(alerted, "Slack is unreachable."), false);
  await shoot("paged", visit("/tasks", "You are being paged"), false, anns);
  await shoot("cluster", visit("/cluster", "Cut off or down"));
  await demo.type("heal");
  await shoot("incidents", visit("/incidents", "1 conflict"));
  await shoot("versions", visit(`${incident}/postmortem`, "2 versions"));
  await shoot("conflict", visit(incident, "1 conflict to settle"), false);
  await shoot("picker", (tab) => tab.role("button", /^Lead:/).click(), false);
  await shoot("not-found", visit("/incidents/T0MUSTER/C0NONE", "Incident not found"), false);
  await world.openDemoPage();
  await demo.fireGroup("NodeDown", 20, "Rack 4 has lost power");
  await shoot("home", visit("/", "Rack 4"), true, anns);
  await shoot("alerts", visit("/alerts", "Rack 4"), true, anns);
  await shoot("alerts-expanded", (tab) => tab.press("20 alerts"), false, anns);
  await shoot("alerts-selected", (tab) => tab.role("checkbox", /Rack 4/).check(), false, anns);
  await shoot("group", (tab) => tab.rowLink(/Rack 4/).click(), true, anns);
  await shoot("menu", (tab) => tab.press("Find anything"), false, anns);
  await shoot("found", (tab) => tab.role("combobox", "Find anything").fill("check"), false, anns);
  await shoot("past-alerts", visit("/alerts/past", "Acknowledged by"), false, anns);
  await demo.type("kill 1");
  await shoot("offline", visit("/incidents", "Cannot reach peer-1."), false);
  console.log(`The screenshots are in ${folder}`);
} finally {
  await world.stop();
}
