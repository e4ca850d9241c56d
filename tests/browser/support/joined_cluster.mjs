// Three peers as `muster init` and `muster join` make them, without Slack.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Child } from "./child.mjs";
import { muster } from "./demo.mjs";
import { freeAddress } from "./providers.mjs";
import { until } from "./waiting.mjs";

class Peer extends Child {
  config = join(this.folder, "peer", "config.json");

  // Returns the arguments that `init` and `join` have in common.
  async place(name) {
    const [peers, slack, admin] = [await freeAddress(), await freeAddress(), await freeAddress()];
    Object.assign(this, { name, url: `http://${admin}` });
    return [
      ...["--name", name, "--dir", join(this.folder, "peer"), "--address", peers],
      ...["--listen", peers, "--slack-listen", slack, "--admin-listen", admin],
    ];
  }

  edit(change) {
    const config = JSON.parse(readFileSync(this.config, "utf8"));
    change(config);
    writeFileSync(this.config, JSON.stringify(config));
  }

  async start() {
    this.output = "";
    this.spawn(process.env.MUSTER, ["serve", "--config", this.config]);
    await until(`${this.name} to start`, () => this.call("GET", "/status").catch(() => null));
  }

  async call(method, path, body) {
    const token = readFileSync(join(this.folder, "peer", "store", "operator.token"), "utf8");
    const headers = { Authorization: `Bearer ${token.trim()}`, "Content-Type": "application/json" };
    const response = await fetch(this.url + path, { method, headers, body: JSON.stringify(body) });
    const text = await response.text();
    assert.ok(response.ok, `${method} ${path}: ${response.status} ${text}`);
    return JSON.parse(text);
  }
}

export async function startSinglePeer(paging, adjust = () => {}) {
  const first = new Peer();
  const keys = join(first.folder, "operator");
  await muster("init", "--cluster", "test", "--operator-dir", keys, ...(await first.place("a")));
  writeFileSync(join(first.folder, "peer", "signing-secret"), "0".repeat(32), { mode: 0o600 });
  first.edit((config) => {
    delete config.slack.bot_token_file;
    config.paging = paging;
    adjust(config.paging, "a");
  });
  await first.start();
  return first;
}

// The first peer gets the section `paging`, and the others get it by joining. `adjust` can then
// change each peer's copy.
export async function startJoinedCluster(paging, adjust = () => {}) {
  const first = await startSinglePeer(paging, adjust);
  const peers = [first, new Peer(), new Peer()];
  for (const [peer, name] of [[peers[1], "b"], [peers[2], "c"]]) {
    const key = join(first.folder, "operator", "operator.key");
    const invitation = await muster("invite", "--config", first.config, "--operator-key", key);
    await muster("join", invitation.match(/muster-join\S+/)[0], ...(await peer.place(name)));
    peer.edit((config) => adjust(config.paging, name));
    await peer.start();
  }
  await linked(peers);
  return peers;
}

export async function linked(peers) {
  for (const peer of peers) {
    await until(`the links of ${peer.name}`, async () => {
      const status = await peer.call("GET", "/status");
      return status.peers.filter(({ state }) => state === "linked").length === peers.length - 1;
    });
  }
}
