// The processor time of a child process, for benchmarks.
import { readFileSync } from "node:fs";

const MICROSECONDS_PER_TICK = 10_000;

export function cpuMicroseconds({ pid }) {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ");
  return (Number(fields[11]) + Number(fields[12])) * MICROSECONDS_PER_TICK;
}
