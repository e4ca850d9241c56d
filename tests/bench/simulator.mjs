// The simulator: the CPU time of scenarios, of exploring one, and of weeks of alerts
import { spawnSync } from "node:child_process";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { Table, figure } from "./support/table.mjs";

const SIMULATOR = join(dirname(process.env.MUSTER), "muster-sim");
const SEEDS = 26;

// Returns the output, and the CPU time of all the simulator's processes. A failed check, which is
// exit code 1, does not spoil the measurement.
function simulate(...words) {
  const script = 'TIMEFORMAT="%U %S"; time "$@" 2>&1';
  const { status, stdout, stderr } = spawnSync("bash", ["-c", script, "-", SIMULATOR, ...words], {
    encoding: "utf8",
    env: { ...process.env, LC_ALL: "C.UTF-8" },
  });
  if (status !== 0 && status !== 1) throw new Error(stdout);
  const [user, system] = stderr.split(" ").map(Number);
  return { output: stdout, seconds: user + system };
}

function scenario(name, ...words) {
  const file = fileURLToPath(new URL(`scenarios/${name}.txt`, import.meta.url));
  return figure(simulate("--scenario", file, ...words).seconds, "s");
}

function month() {
  const { output } = simulate("--days", "30", "--seeds", String(SEEDS));
  const [, median, slowest] = output.match(/CPU for a seed: median (\S+) s, at most (\S+) s/);
  return {
    [`30 days of alerts, median of ${SEEDS} seeds`]: figure(Number(median), "s"),
    "The slowest of those seeds": figure(Number(slowest), "s"),
  };
}

const table = new Table("Run");
table.setColumn("CPU time", {
  "A scenario of 20 steps on five peers": scenario("twenty-steps"),
  "An idle hour on three peers": scenario("idle"),
  "`--explore` of 10 steps on three peers": scenario("ten-steps", "--explore"),
  ...month(),
  "A week on three peers, seed 1": figure(simulate("--days", "7", "--nodes", "3").seconds, "s"),
});
table.print();
