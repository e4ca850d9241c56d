// Debian's Alertmanager on loopback, with one receiver.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Child } from "./child.mjs";

export class Alertmanager extends Child {
  #url;

  // `urls` is one webhook's, or a list of them. `more` has keys for the `route` and the `webhook`.
  static start(urls, token, clusterFlags, more = {}) {
    const http_config = { authorization: { credentials: token } };
    const webhook_configs = [urls].flat().map((url) => ({ url, http_config, ...more.webhook }));
    const configuration = JSON.stringify({
      route: { receiver: "muster", group_by: ["alertname"], group_wait: "0s", ...more.route },
      receivers: [{ name: "muster", webhook_configs }],
    });
    return Alertmanager.startWith(configuration, clusterFlags);
  }

  static async startWith(configuration, clusterFlags = ["--cluster.listen-address="]) {
    const manager = new Alertmanager();
    const file = join(manager.folder, "alertmanager.yml");
    writeFileSync(file, configuration);
    manager.spawn("prometheus-alertmanager", [
      `--config.file=${file}`,
      `--storage.path=${manager.folder}`,
      "--web.listen-address=127.0.0.1:0",
      "--web.external-url=http://alertmanager.example.com",
      ...clusterFlags,
    ]);
    const [, address] = await manager.printed(/Listening on.*(127\.0\.0\.1:[1-9]\d*)\s/);
    manager.#url = `http://${address}`;
    return manager;
  }

  // Reports an alert, as Prometheus does.
  async fire(labels, annotations, endsAt) {
    const response = await fetch(`${this.#url}/api/v2/alerts`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify([{ labels, annotations, endsAt }]),
    });
    assert.ok(response.ok, await response.text());
  }
}
