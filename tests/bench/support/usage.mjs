// The processor time and the memory of a child process, for benchmarks.
import { readFileSync, readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const QUIET_MS = 4000;
const QUIET_SHARE = 0.02; // Of a core.

// It counts the threads that are running now. /proc/PID/stat has only ticks of 10 ms.
export function cpuMicroseconds({ pid }) {
  const nanoseconds = (task) => parseInt(readFileSync(`/proc/${pid}/task/${task}/schedstat`, "utf8"));
  return readdirSync(`/proc/${pid}/task`).reduce((sum, task) => sum + nanoseconds(task), 0) / 1000;
}

// Returns when the process has been nearly idle for a while, so that deferred work counts.
export async function untilQuiet(process, ms = QUIET_MS) {
  for (let used = Infinity; used > ms * 1000 * QUIET_SHARE; ) {
    const before = cpuMicroseconds(process);
    await sleep(ms);
    used = cpuMicroseconds(process) - before;
  }
}

// Anonymous memory leaves out the mapped store, which the kernel can drop.
export function anonymousMebibytes({ pid }) {
  return readFileSync(`/proc/${pid}/status`, "utf8").match(/RssAnon:\s+(\d+)/)[1] / 1024;
}
