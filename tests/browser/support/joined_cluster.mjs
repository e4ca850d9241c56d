// Three peers as `muster init` and `muster join` make them, without Slack.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { callAdmin } from "./admin.mjs";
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

  get token() {
    return readFileSync(join(this.folder, "peer", "store", "operator.token"), "utf8").trim();
  }

  async call(method, path, body) {
    return callAdmin(this, method, path, body);
  }
}

export async function startSinglePeer(paging, adjust = () => {}) {
  const first = new Peer();
  const keys = join(first.folder, "operator");
  const place = await first.place("a");
  await muster("init", "--no-slack", "--cluster", "test", "--operator-dir", keys, ...place);
  first.edit((config) => {
    config.paging = paging;
    adjust(config.paging, "a");
  });
  await first.start();
  return first;
}

// Runs `muster setup --no-slack` for paging through Mailpit, and starts the peer.
export async function setUpPeer(mailpit, ...options) {
  const peer = new Peer();
  const { url, from, user, password_file } = mailpit.settings;
  const output = await muster(
    ...["setup", "--no-slack", "--operator-dir", join(peer.folder, "operator")],
    ...["--smtp-url", url, "--smtp-from", from, "--smtp-user", user],
    ...["--smtp-password-file", password_file, ...(await peer.place("a")), ...options],
  );
  [peer.signInUrl] = output.match(/http\S+#\/link\/\S+/);
  await peer.start();
  return peer;
}

export async function joinPeer(first, name, adjust = () => {}) {
  const peer = new Peer();
  const key = join(first.folder, "operator", "operator.key");
  const invitation = await muster("invite", "--config", first.config, "--operator-key", key);
  await muster("join", invitation.match(/muster-join\S+/)[0], ...(await peer.place(name)));
  peer.edit((config) => adjust(config.paging, name));
  await peer.start();
  return peer;
}

// The first peer gets the section `paging`, and the others get it by joining. `adjust` can then
// change each peer's copy.
export async function startJoinedCluster(paging, adjust = () => {}) {
  const first = await startSinglePeer(paging, adjust);
  const peers = [first, await joinPeer(first, "b", adjust), await joinPeer(first, "c", adjust)];
  await linked(peers);
  return peers;
}

export async function linked(peers) {
  for (const peer of peers) {
    await until(`the links of ${peer.name}`, async () => {
      const status = await peer.call("GET", "/status");
      const links = status.peers.filter(({ state }) => state === "linked");
      // A peer that is still joining has its links, but refuses requests.
      return status.ready && links.length === peers.length - 1;
    });
  }
}
