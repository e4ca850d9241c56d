// Polling for conditions.
import { setTimeout as sleep } from "node:timers/promises";

// Only a failing test waits this long.
export const PATIENCE_MS = 90_000;

// Returns the first truthy result of `probe`.
export async function until(what, probe) {
  for (const deadline = Date.now() + PATIENCE_MS; Date.now() < deadline; await sleep(25)) {
    const result = await probe();
    if (result) return result;
  }
  throw new Error(`gave up waiting for ${what}`);
}
