// Changes a persona's picture on peers in containers, with `muster fake-slack` as Slack.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import net from "node:net";
import { forward, shareLoopbackPort } from "./podman.mjs";
import { deployFile, until } from "./support.mjs";

const [slackPort, picturePort, consentPort] = [8079, 8078, 8080];
const slackApi = `http://127.0.0.1:${slackPort}/api/`;
const picture = deployFile("../../tests/fuzz/corpus/picture/tiles-rotated.heic");

/**
 * What a user adds to a deployment to connect it to the fake Slack.
 * @typedef {{env: Record<string, string>, settings: Record<string, object>}} Additions
 * @type {Additions}
 */
const additions = {
  env: {
    SLACK_APP_TOKEN: "xapp-pretend", SLACK_BOT_TOKEN: "xoxb-pretend",
    SLACK_CLIENT_SECRET: "pretend-oauth-secret",
  },
  settings: {
    slack: {
      api_url: slackApi, public_url: `http://127.0.0.1:${consentPort}`, client_id: "1.2",
      app_token_env: "SLACK_APP_TOKEN", client_secret_env: "SLACK_CLIENT_SECRET",
      bot_token_env: "SLACK_BOT_TOKEN",
    },
    personas: { allow_private_addresses: true },
    log: { stdout: true, file: "muster.log" },
  },
};

async function photoInSlack() {
  const headers = { Authorization: `Bearer ${additions.env.SLACK_BOT_TOKEN}` };
  const body = new URLSearchParams({ user: "U0ANN" });
  const response = await fetch(`${slackApi}users.info`, { method: "POST", headers, body });
  const { profile } = (await response.json()).user;
  return Buffer.from(await (await fetch(profile.image_original)).arrayBuffer());
}

/**
 * @param {string} muster The program, outside the containers.
 * @param {(additions: Additions) => Promise<import("./podman.mjs").Running[]>} startPeers
 * @returns The peers, which are still running.
 */
export async function changePicture(muster, startPeers) {
  const slack = spawn(muster, ["fake-slack", `--port=${slackPort}`, "--serve"]);
  let output = "";
  for (const stream of [slack.stdout, slack.stderr]) stream.on("data", (text) => (output += text));
  const site = http.createServer((_, response) => response.end(fs.readFileSync(picture)));
  site.listen(picturePort, "127.0.0.1");

  const peers = await startPeers(additions);
  await Promise.all(peers.flatMap((peer) =>
    [slackPort, picturePort].map((port) => shareLoopbackPort(peer, port))));
  const consent = forward(net.createServer(), 8080, peers[0].address);
  await once(consent.listen(consentPort, "127.0.0.1"), "listening");
  slack.stdin.end(`peers
    expect ${peers.length} peers connected
    connect
    /persona add
    expect emoji=
    submit emoji=:pizza: url=http://127.0.0.1:${picturePort}/IMG_0001.HEIC
    status :pizza:
    expect photo: custom\n`);

  // The worker's output is a status byte, a fingerprint of 192 bytes and the photo.
  const expected = execFileSync(muster, ["picture-worker"], { stdio: [fs.openSync(picture)] });
  assert.equal(expected.toString("latin1", 0, 1), "P");
  await until("Slack has the photo", async () =>
    slack.exitCode !== null || (await photoInSlack()).equals(expected.subarray(193)));
  assert.equal(slack.exitCode, null, output);
  slack.kill();
  await once(slack, "close");
  for (const server of [site, consent]) server.close();
  return peers;
}
