// Calls to a peer's admin listener.
import assert from "node:assert/strict";
import { until } from "./waiting.mjs";

// Benchmarks use the same helpers, and must measure only the request.
const IS_TEST = process.argv[1].endsWith("_test.mjs");

// Waits until each linked peer has the log as it is now. A peer with background work keeps writing,
// so its lag may never be zero.
async function replicated(peer, what) {
  const links = async () =>
    (await callAdmin(peer, "GET", "/status")).peers.filter(({ state }) => state === "linked");
  const heads = new Map();
  const isDone = ({ name, their_cursor: cursor, lag }) => {
    if (lag !== undefined && !heads.has(name)) heads.set(name, cursor + lag);
    return cursor >= heads.get(name);
  };
  await until(`the replication of ${what}`, async () => (await links()).map(isDone).every(Boolean));
}

// Returns the JSON of a successful response. In a test, a write returns once all linked peers have
// it, so that the next step can use any of them.
export async function callAdmin({ url, token }, method, path, body) {
  const response = await fetch(url + path, {
    method,
    headers: {
      Authorization: `Bearer ${token}`,
      "Content-Type": "application/json",
      "X-Muster-CSRF": "1",
    },
    body: JSON.stringify(body),
  });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${response.status} ${text}`);
  if (IS_TEST && method !== "GET") await replicated({ url, token }, `${method} ${path}`);
  return JSON.parse(text);
}
