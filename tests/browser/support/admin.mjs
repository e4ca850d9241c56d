// Calls to a peer's admin listener.
import assert from "node:assert/strict";
import { until } from "./waiting.mjs";

// Benchmarks use the same helpers, and must measure only the request.
const IS_TEST = process.argv[1].endsWith("_test.mjs");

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
  if (IS_TEST && method !== "GET") {
    await until(`the replication of ${method} ${path}`, async () => {
      const { peers } = await callAdmin({ url, token }, "GET", "/status");
      return peers.every(({ state, lag }) => state !== "linked" || lag === 0);
    });
  }
  return JSON.parse(text);
}
