// `muster rehearse` with 20 teams, 60 services, three sites and three providers
//
// Each service has a policy of its own, so none shares its cases with another.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { listen } from "../browser/support/providers.mjs";
import * as company from "../browser/support/rehearsed_company.mjs";
import { Table, figure } from "./support/table.mjs";

// The proportional memory of all the rehearsal's processes, in MiB.
function memoryNow() {
  const kibibytes = readdirSync("/proc").map((pid) => {
    try {
      if (!readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("muster-sim\0rehearse")) return 0;
      return Number(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8").match(/Pss: +(\d+)/)[1]);
    } catch {
      return 0; // It is no process, or has ended.
    }
  });
  return kibibytes.reduce((sum, one) => sum + one) / 1024;
}

const provider = await listen(() => {});
const peers = await company.startThreeSites();
await company.setProviders(peers[0], provider.url);
await peers[0].call("POST", "/apply", company.soundCompany(20));

const table = new Table("20 teams and 60 services");
for (const [name, failures] of Object.entries({ "One failure": "1", "`--failures 2`": "2" })) {
  let memory = 0;
  const sampler = setInterval(() => (memory = Math.max(memory, memoryNow())), 500);
  const start = performance.now();
  const words = ["--config", peers[0].config, "--json", "--failures", failures];
  const { code, stdout, stderr } = await company.rehearse(...words);
  clearInterval(sampler);
  assert.equal(code, 0, stderr);
  table.setColumn(name, {
    Cases: figure(JSON.parse(stdout).cases.length, ""),
    Time: figure((performance.now() - start) / 1000, "s"),
    "Memory of all its processes": figure(memory, "MiB"),
  });
}
table.print();
await Promise.all([provider.close(), ...peers.map((peer) => peer.stop())]);
