// The real Caddy with the shipped Caddyfile, over plain HTTP on loopback.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Child } from "./child.mjs";
import { freeAddress } from "./providers.mjs";
import { until } from "./waiting.mjs";

const SHIPPED = new URL("../../../node/deploy/Caddyfile", import.meta.url);

export class Caddy extends Child {
  static async create() {
    return Object.assign(new Caddy(), { url: `http://${await freeAddress()}` });
  }

  async forwardTo(peer) {
    const { slack, admin } = JSON.parse(readFileSync(peer.config, "utf8"));
    const site = readFileSync(SHIPPED, "utf8")
      .replace("\nmuster.example.com {", `\n${this.url} {`)
      .replace("\n{\n", "\n{\n\tadmin off\n\tauto_https off\n\tdefault_bind 127.0.0.1\n")
      .replace("127.0.0.1:8080", slack.listen)
      .replaceAll("127.0.0.1:8081", admin.listen);
    const file = join(this.folder, "Caddyfile");
    writeFileSync(file, site);
    const homes = ["XDG_CONFIG_HOME", "XDG_DATA_HOME"].map((name) => `${name}=${this.folder}`);
    this.spawn("env", [...homes, "caddy", "run", "--config", file]);
    await until("Caddy", () => fetch(`${this.url}/ui/`).then(({ ok }) => ok, () => false));
  }
}
