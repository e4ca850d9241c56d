// Starts the programs of the AWS test. They end with the test's PID namespace.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { promisify } from "node:util";

// Returns the standard output. Rejects with both outputs unless the exit code is 0.
export async function run([program, ...args], options = {}) {
  try {
    return (await promisify(execFile)(program, args, { maxBuffer: 1 << 26, ...options })).stdout;
  } catch (error) {
    throw new Error(`${error.message}\n${error.stdout?.slice(-4000)}`, { cause: error });
  }
}

// Appends both outputs to the file `log`. Returns a function that stops the program.
export function serve([program, ...args], log, options = {}) {
  const output = fs.openSync(log, "a");
  const child = spawn(program, args, { stdio: ["ignore", output, output], ...options });
  const exit = once(child, "exit");
  return () => (child.kill("SIGINT"), exit);
}
