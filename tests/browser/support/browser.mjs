// Chromium, and what users do with the console.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Demo } from "./demo.mjs";
import { PATIENCE_MS, until } from "./waiting.mjs";

export const require = createRequire(join(process.env.MUSTER_PACKAGES, "package.json"));

// Unlike 127.0.0.1, a named host is not a secure context, just like a peer without TLS.
const HOST = "muster.test";

const FLAGS = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--no-proxy-server",
  `--host-resolver-rules=MAP ${HOST} 127.0.0.1, MAP *.localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`,
];

// Chromium logs every response that is not a success, such as the 401 before signing in.
const FAILED_REQUEST = /^Failed to load resource/;

// One user's browser, pointed at one peer.
class Tab {
  // Uncaught exceptions, console errors (which include CSP violations), and alert() calls.
  problems = [];
  // The requests to /changes that are waiting for a response.
  longPolls = new Set();

  constructor(page, origin) {
    this.page = page;
    this.origin = origin;
    page.setDefaultTimeout(PATIENCE_MS);
    page.on("pageerror", (error) => this.problems.push(error.stack));
    page.on("dialog", (dialog) => this.problems.push(dialog.message()) && dialog.dismiss());
    page.on("request", (each) => each.url().includes("/changes?") && this.longPolls.add(each));
    page.on("requestfinished", (each) => this.longPolls.delete(each));
    page.on("requestfailed", (each) => this.longPolls.delete(each));
    page.on("console", (message) => {
      const expected =
        FAILED_REQUEST.test(message.text()) &&
        message.location().url.startsWith(origin) &&
        message.location().url.includes("/api/v1/");
      if (message.type() === "error" && !expected) this.problems.push(message.text());
    });
  }

  go(path) {
    return this.page.goto(`${this.origin}/ui/#${path}`);
  }

  role(role, name) {
    return this.page.getByRole(role, { name, exact: true });
  }

  // A notice about a new incident has the same link as its row in the list.
  rowLink(name) {
    return this.role("link", name).and(this.page.locator("[data-row]"));
  }

  press(name) {
    return this.role("button", name).click();
  }

  fill(name, text) {
    return this.role("textbox", name).fill(text);
  }

  // Waits for text, anywhere or in the named section of the page.
  sees(text, section) {
    const scope = section ? this.role("region", section) : this.page;
    return scope.getByText(text).filter({ visible: true }).first().waitFor();
  }

  seesNo(text) {
    return this.page.getByText(text).first().waitFor({ state: "hidden" });
  }

  // Opens the picker of a property, such as "Severity", and chooses a value.
  async choose(property, value) {
    await this.role("button", new RegExp(`^${property}:`)).click();
    await this.role("dialog", property).getByRole("button", { name: value }).click();
  }

  async addTask(text) {
    await this.fill("New task", text);
    await this.page.keyboard.press("Enter");
    await this.sees(text, "Tasks");
  }

  async signIn(token) {
    await this.page.getByLabel("Access token").fill(token);
    await this.press("Sign in");
    await this.role("button", "Sign out").waitFor();
  }

  // Returns axe-core's serious and critical findings on the current page.
  async accessibilityFindings() {
    if (!(await this.page.evaluate(() => "axe" in window))) {
      await this.page.evaluate(require("axe-core").source);
    }
    const { violations } = await this.page.evaluate(() =>
      window.axe.run({ resultTypes: ["violations"], preload: false }),
    );
    return violations
      .filter(({ impact }) => impact === "serious" || impact === "critical")
      .flatMap(({ id, nodes }) =>
        nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`),
      );
  }
}

// The demo's cluster and a browser.
export class World {
  tabs = [];

  static async start(settings) {
    const [demo, world] = await Promise.all([Demo.start(settings), World.withoutDemo()]);
    return Object.assign(world, { demo });
  }

  static async withoutDemo() {
    const world = new World();
    const { chromium } = require("playwright-core");
    world.browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: FLAGS });
    return world;
  }

  // Opens an address with cookies of its own.
  async visit(url, options = {}) {
    const context = await this.browser.newContext({ locale: "en-US", ...options });
    const tab = new Tab(await context.newPage(), new URL(url).origin);
    this.tabs.push(tab);
    await tab.page.goto(url);
    return tab;
  }

  open(peer, path = "/incidents", options = {}) {
    return this.visit(`${this.demo.url(peer, HOST)}/ui/#${path}`, options);
  }

  async openAsOperator(peer, path, options) {
    const tab = await this.open(peer, path, options);
    await tab.signIn(this.demo.token(peer));
    return tab;
  }

  // Signs a Slack user in with the link from `/ir web`.
  async openAsUser(user, peer, options) {
    const link = await this.demo.personalLink(user, peer);
    assert.equal(link.origin + link.pathname, `${this.demo.url(peer)}/ui/`);
    const tab = await this.open(peer, `${link.hash.slice(1)}?next=/incidents`, options);
    await tab.role("button", "Sign out").waitFor();
    return tab;
  }

  // Opens the demo's own page, and waits for the sample month, which that adds.
  async openDemoPage(options) {
    const [, url] = await this.demo.printed(/in a browser: (\S+)\n/);
    const tab = await this.visit(url, options);
    await until("the month", async () => (await this.demo.api(1, "GET", "/firings")).firings[0]);
    return tab;
  }

  get problems() {
    return this.tabs.flatMap((tab) => tab.problems);
  }

  async stop() {
    await this.browser.close();
    await this.demo?.stop();
  }
}
