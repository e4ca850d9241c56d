// A company at three sites that one failure cannot silence, and `muster rehearse`.
import { execFile } from "node:child_process";
import { joinPeer, linked, startSinglePeer } from "./joined_cluster.mjs";
import { until } from "./waiting.mjs";

export const SITES = ["oslo", "lima", "pune"];
export const SERVICES = ["api", "db", "web"];
const TEAM_SIZE = 5;

export const daysFromNow = (days) =>
  `${new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)}T00:00:00Z`;

// Team 0 has the people t0p0 to t0p4, the schedule t0, and the services t0-api, t0-db and t0-web,
// each with a policy of that name. The teams hand over on different days.
export function soundCompany(teams) {
  const file = { people: {}, schedules: {}, policies: {}, services: {} };
  const add = (handle, more) => {
    const number = `+1500555${1000 + Object.keys(file.people).length}`;
    const contacts = [{ ntfy: `secret-${handle}` }, { pushover: `secret${handle}` }, { sms: number }];
    file.people[handle] = { name: handle.toUpperCase(), contacts, ...more };
    return handle;
  };
  add("olga", { operator: true });
  for (let team = 0; team < teams; ++team) {
    const name = `t${team}`;
    const participants = Array.from({ length: TEAM_SIZE }, (_, index) => add(`${name}p${index}`));
    const start = `${daysFromNow(-1 - (team % 5)).slice(0, 10)}T09:00`;
    file.schedules[name] = { layers: [{ start, period: { weeks: 1 }, participants }] };
    SERVICES.forEach((kind, index) => {
      const wait = `${5 * (index + 1)}m`;
      const steps = [{ schedule: name }, { next: name }].map((one) => ({ notify: [one], wait }));
      file.policies[`${name}-${kind}`] = { steps };
      file.services[`${name}-${kind}`] = { policy: `${name}-${kind}` };
    });
  }
  return file;
}

// Gives a running peer its site. `change` can edit the rest of its file.
export async function placeAt(peer, site, change = () => {}) {
  peer.edit((config) => {
    config.site = { name: site };
    change(config);
  });
  await until(`the site of ${peer.name}`, async () =>
    (await peer.call("GET", "/sites")).peers.some((one) => one.site === site),
  );
}

export async function startThreeSites() {
  const first = await startSinglePeer({});
  const peers = [first, await joinPeer(first, "b"), await joinPeer(first, "c")];
  await linked(peers);
  await Promise.all(peers.map((peer, index) => placeAt(peer, SITES[index])));
  await until(
    "all sites",
    async () => (await first.call("GET", "/sites")).peers.every(({ site }) => site),
  );
  return peers;
}

// All three providers are at `url`.
export async function setProviders(peer, url) {
  const twilio = { account_sid: "AC1", auth_token: "secret-token", from: "+15005550006" };
  await peer.call("PATCH", "/api/v1/providers/ntfy", { url });
  await peer.call("PATCH", "/api/v1/providers/pushover", { url, token: "secret-token" });
  await peer.call("PATCH", "/api/v1/providers/twilio", { url, ...twilio });
}

// Returns the exit code and the output, whatever the code is.
export const runProgram = (program, ...words) =>
  new Promise((resolve) => {
    execFile(program, words, { maxBuffer: 1 << 26 }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });

export const rehearse = (...words) => runProgram(process.env.MUSTER, "rehearse", ...words);
