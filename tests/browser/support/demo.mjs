// Three real peers and a fake Slack, run by `muster demo`.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { callAdmin } from "./admin.mjs";
import { Child } from "./child.mjs";
import { until } from "./waiting.mjs";

export const muster = async (...args) =>
  (await promisify(execFile)(process.env.MUSTER, args)).stdout;

export class Demo extends Child {
  #ports = [];
  #slackUrls = [];
  statusUrls = [];

  // `settings` are merged into each peer's configuration.
  static async start(settings = {}) {
    const demo = new Demo();
    const file = join(demo.folder, "settings.json");
    writeFileSync(file, JSON.stringify(settings));
    demo.spawn(process.env.MUSTER, ["demo", "--dir", demo.folder, "--settings", file]);
    for (const peer of [1, 2, 3]) {
      const line = new RegExp(`peer ${peer} .* slack (\\S+) +admin \\S+:(\\d+) +status (\\S+)\\s`);
      [, demo.#slackUrls[peer], demo.#ports[peer], demo.statusUrls[peer]] =
        await demo.printed(line);
    }
    // A task that is added before the peers have connected gets a suffix, as in #1a.
    await demo.type("wait");
    return demo;
  }

  url(peer, host = "127.0.0.1") {
    return `http://${host}:${this.#ports[peer]}`;
  }

  token(peer) {
    return readFileSync(join(this.store(peer), "operator.token"), "utf8").trim();
  }

  // Types lines at the demo's prompt, and returns what the demo has printed for them.
  async type(...lines) {
    const offset = this.output.length;
    this.send(`${lines.join("\n")}\n# done\n`);
    return (await this.printed(/^([^]*)^# done$/m, offset))[1];
  }

  // Sends `/ir web` to `peer` as Slack would, and returns the personal link in the reply.
  async personalLink(name, peer, id = `U0${name.toUpperCase()}`) {
    const reply = await muster(
      "slack",
      "--json",
      `--url=${this.#slackUrls[peer]}`,
      `--user=${id}`,
      `--user-name=${name}`,
      "--channel=C0GENERAL",
      `--secret-file=${join(this.folder, "signing-secret")}`,
      "/ir web",
    );
    return new URL(reply.match(/<(http[^|]+)\|/)?.[1] ?? assert.fail(`no link in ${reply}`));
  }

  // Returns the link that `muster sign-ins link` prints for a user.
  async operatorLink(user, peer) {
    return new URL((await muster("sign-ins", "link", user, "--data", this.store(peer))).trim());
  }

  // Waits until all peers have a user's name from Slack's directory.
  async knows(name) {
    for (const peer of [1, 2, 3]) {
      await until(`the name ${name}`, async () => {
        const { people } = await this.api(peer, "GET", `/people?q=${name}`);
        return people.some((each) => each.name === name);
      });
    }
  }

  // Grants a token that works on all peers, and returns it.
  async grant(name, role) {
    const file = join(this.folder, `${name}.token`);
    await muster(
      "admins",
      "grant",
      name,
      "--role",
      role,
      "--to",
      file,
      "--wait",
      "all",
      "--timeout",
      "60s",
      "--data",
      this.store(1),
    );
    return readFileSync(file, "utf8").trim();
  }

  // Calls the admin listener as its operator.
  admin(peer, method, path, body) {
    return callAdmin({ url: this.url(peer), token: this.token(peer) }, method, path, body);
  }

  api(peer, method, path, body) {
    return this.admin(peer, method, `/api/v1${path}`, body);
  }

  // Returns the new incident's path, which is the same in the API and in the console.
  async declare(fields, peer = 1) {
    return `/incidents/${(await this.api(peer, "POST", "/incidents", fields)).incident.id}`;
  }

  // Delivers a firing alert in Alertmanager's format, and returns its incident's path.
  async fire(labels, annotations, generatorURL = "") {
    const startsAt = new Date().toISOString();
    const { incident } = await this.api(1, "POST", "/alerts/alertmanager", {
      version: "4",
      status: "firing",
      groupKey: JSON.stringify(labels),
      groupLabels: labels,
      commonLabels: labels,
      commonAnnotations: annotations,
      externalURL: generatorURL,
      alerts: [{ status: "firing", labels, annotations, startsAt, generatorURL, fingerprint: "1" }],
    });
    return `/incidents/${incident}`;
  }

  // Delivers one group of alerts for the demo's service, with an alert for each of `count` hosts.
  fireGroup(alertname, count, summary) {
    const alerts = Array.from({ length: count }, (_, index) => ({
      labels: { alertname, instance: `node-${index + 1}`, service: "checkout", severity: "error" },
      annotations: { summary, runbook_url: "https://runbooks.example.com/power" },
      startsAt: new Date().toISOString(),
    }));
    return this.api(1, "POST", "/alerts/alertmanager", { groupKey: alertname, alerts });
  }

  store(peer) {
    return join(this.folder, `peer-${peer}`, "store");
  }
}
