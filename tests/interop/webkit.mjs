// One user's WebKit, through WebDriver. Playwright drives only its own build of WebKit.
/* global document, window */
import assert from "node:assert/strict";
import { until } from "../node/deploy/support.mjs";
import { freePort, newChild } from "./support.mjs";

const ENTER = "\uE007";

// Runs in the page. Returns the first visible element whose name matches.
function findNamed(selector, pattern) {
  const nameOf = (element) =>
    element.getAttribute("aria-label") ??
    (document.getElementById(element.getAttribute("aria-labelledby")) ??
      element.labels?.[0] ?? element).textContent;
  return [...document.querySelectorAll(selector)].find(
    (element) => element.checkVisibility() && new RegExp(pattern, "i").test(nameOf(element).trim()),
  );
}

// Runs in the page.
function recordProblems() {
  window.problems = [];
  for (const type of ["error", "unhandledrejection", "securitypolicyviolation"]) {
    window.addEventListener(type, ({ message, reason, violatedDirective }) =>
      window.problems.push(`${type}: ${message ?? reason ?? violatedDirective}`));
  }
}

export class WebKit {
  #url;

  static async open(t, address) {
    const [browser, driver, port] = [new WebKit(), newChild(), await freePort()];
    const env = { HOME: driver.folder, WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
    driver.spawn("WebKitWebDriver", [`--port=${port}`], env);
    browser.#url = `http://127.0.0.1:${port}`;
    await until("the driver listens", () => browser.#call("GET", "/status"));
    const { sessionId } = await browser.#call("POST", "/session", { capabilities: {} });
    browser.#url += `/session/${sessionId}`;
    t.after(() => browser.#call("DELETE", ""));
    await browser.#call("POST", "/url", { url: address });
    await browser.#evaluate(recordProblems);
    return browser;
  }

  async #call(method, path, body) {
    const response = await fetch(this.#url + path, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    assert.ok(response.ok, `${path}: ${JSON.stringify(value)}`);
    return value;
  }

  #evaluate(code, ...args) {
    return this.#call("POST", "/execute/sync", { script: `return (${code})(...arguments)`, args });
  }

  #text() {
    return this.#evaluate(() => document.body.innerText);
  }

  #until(what, condition) {
    return until(what, condition).catch(async ({ message }) =>
      assert.fail(`${message}. The page shows:\n${await this.#text()}`));
  }

  // An update of the page can replace the element, so this finds it again after a failure.
  #use(selector, name, text) {
    return this.#until(`${name} takes keys`, async () => {
      const [id] = Object.values(await this.#evaluate(findNamed, selector, name));
      await this.#call("POST", `/element/${id}/value`, { text });
      return true;
    });
  }

  // Names are regular expressions. This uses the keyboard, because WebDriver clicks at coordinates,
  // from which a new banner can move the button.
  press(name, selector = "button") {
    return this.#use(selector, name, ENTER);
  }

  type(name, text) {
    return this.#use("input, textarea", `^${name}$`, text);
  }

  async addTask(text) {
    await this.type("New task", text + ENTER);
    await this.sees(text);
  }

  async choose(property, value) {
    await this.press(`^${property}:`);
    await this.press(value, ":is(dialog, [role=dialog]) button");
  }

  hasButton(name) {
    return this.#until(`${name} is a button`, () => this.#evaluate(findNamed, "button", name));
  }

  sees(text) {
    return this.#until(`"${text}" is shown`, async () => (await this.#text()).includes(text));
  }

  seesNo(text) {
    return this.#until(`"${text}" is gone`, async () => !(await this.#text()).includes(text));
  }

  // Uncaught exceptions and violations of the content security policy.
  problems() {
    return this.#evaluate(() => window.problems);
  }
}
