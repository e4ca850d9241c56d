// Triggers, acknowledges and resolves an alert with PagerDuty's own client, and prints each action.
// Arguments: the folder that has the package, a loopback port with TLS, and a routing key.
import assert from "node:assert/strict";
import console from "node:console";
import { createRequire } from "node:module";
import process from "node:process";

const [packages, port, routing_key] = process.argv.slice(2);
const { event } = createRequire(`${packages}/`)("@pagerduty/pdjs");

/**
 * @param {string} event_action
 * @param {object} more Further members of the body.
 * @returns {Promise<string>} The alert's key.
 */
async function send(event_action, more) {
  // The client uses PagerDuty's address only if `server` is undefined.
  const server = `127.0.0.1:${Number(port)}`;
  const data = { routing_key, event_action, ...more };
  const response = await event({ server, data, redirect: "error" });
  assert.equal(response.status, 202, JSON.stringify(response.data));
  assert.equal(response.data.status, "success");
  console.log(`${event_action}: ${response.data.action}`);
  return response.data.dedup_key;
}

const payload = { summary: "Disk is full", source: "db-1", severity: "critical" };
const dedup_key = await send("trigger", { payload });
await send("trigger", { payload, dedup_key });
await send("acknowledge", { dedup_key });
await send("resolve", { dedup_key });
