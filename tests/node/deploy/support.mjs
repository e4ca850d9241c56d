// Shared by the tests of the deployment files. MUSTER_MODULES is the folder with js-yaml.
import crypto from "node:crypto";
import fs from "node:fs";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

export const signingSecret = "signing-secret-for-tests";
export const deployFile = (name) =>
  fileURLToPath(new URL(`../../../node/deploy/${name}`, import.meta.url));
export const readDeployFile = (name) => fs.readFileSync(deployFile(name), "utf8");
export const yaml = createRequire(`${process.env.MUSTER_MODULES}/`)("js-yaml");

// Polls until `condition` is true. Only a hang reaches the limit.
export async function until(what, condition) {
  const deadline = Date.now() + 120_000;
  let last = "";
  while (!(await condition().catch((error) => void (last = `: ${error.message}`)))) {
    if (Date.now() > deadline) throw new Error(`timed out waiting until ${what}${last}`);
    await sleep(50);
  }
}

// Sends `/ir text` with Slack's signature. Sending the same `trigger` again is a retry.
export async function slashCommand(address, text, trigger = crypto.randomUUID()) {
  const body = new URLSearchParams({
    team_id: "T1", channel_id: "C1", channel_name: "incident", user_id: "U1", user_name: "ann",
    command: "/ir", text, api_app_id: "A1", trigger_id: trigger,
  }).toString();
  const time = String(Math.floor(Date.now() / 1000));
  const mac = crypto.createHmac("sha256", signingSecret).update(`v0:${time}:${body}`).digest("hex");
  const response = await fetch(`http://${address}/slack/commands`, {
    method: "POST",
    body,
    headers: {
      "Content-Type": "application/x-www-form-urlencoded",
      "X-Slack-Request-Timestamp": time,
      "X-Slack-Signature": `v0=${mac}`,
    },
  });
  return response.text();
}
