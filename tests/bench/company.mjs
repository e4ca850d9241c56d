// Companies of 200 and 2,000 people: the CPU time of common requests, and the delay of pages
//
//   ./run bench company [PART...] [PEOPLE...]
//
// The parts are costs, day and delays, and routes if it is named. support/company.mjs describes the
// company.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { muster } from "../browser/support/demo.mjs";
import { Company, companyFile, scheduleOf } from "./support/company.mjs";
import { SAMPLE_NAMES, largestRequests } from "./support/largest_requests.mjs";
import { range } from "./support/numbered.mjs";
import { Table, duration, figure } from "./support/table.mjs";
import { anonymousMebibytes, cpuMicroseconds, untilQuiet } from "./support/usage.mjs";

const DAY_MS = 20_000;
const REPEATS = 10;
const DUTIES_SETTLE_MS = 17_000; // A peer tells people of their changed duties that much later.
const SLOWEST_SHOWN = 15;
const POLL_MS = 4000;
// What node/console/pages/home/page.js and node/console/announcer.js read in that time.
const HOME_SCREEN = [
  ...["/alerts?mine=pages&limit=1000", "/alerts?mine=teams&limit=200", "/incidents"],
  ...["/alerts?mine=pages&limit=10", "/incidents?state=open"],
];

const table = new Table("Measure");
const report = ({ people }, what, text) => table.set(what, figure(people, "people"), text);
const edit = ({ peer }, n) =>
  peer.call("POST", "/api/v1/configuration", { schedules: { rota1: scheduleOf(1, n + 1) } });

// Returns functions of a round's number, by their titles. Each round changes another entry.
async function requestsIn(company, version) {
  const { peer, people } = company;
  const file = companyFile(people, version);
  const read = (path, session) => async () => {
    const { response } = await company.request("GET", `/api/v1${path}`, undefined, session);
    assert.equal(response.status, 200, path);
  };
  const save = (section, prefix, change) => (n) => {
    const name = prefix + n;
    const entry = { ...file[section][name], ...change?.(n) };
    return peer.call("POST", "/api/v1/configuration", { [section]: { [name]: entry } });
  };
  const [session, incident] = [await company.signIn("u0"), await company.declare("Slow", "s0")];
  const commands = ["add restart it", "done 1", "note it is better", "status monitoring"];
  const mistyped = JSON.stringify({ text: "page paymints" });
  return {
    "saving one person": save("people", "u"),
    "saving a service's name": save("services", "s"),
    "changing a service's policy": save("services", "s", (n) => ({ policy: `p${n + version}` })),
    "saving one schedule": save("schedules", "rota"),
    "saving one playbook": save("playbooks", "book"),
    "one person's duties": read("/people/u2/duties"),
    "an incident of six commands": (n) => company.runIncident("Errors", `s${n}`, commands),
    "`page` with an unknown name": () => company.request("POST", `${incident}/commands`, mistyped),
    "the list of one's teams' alerts": read("/alerts?mine=teams&limit=200", session),
    "`/directory`": read("/directory"),
    "`/on-call/hours`": read("/on-call/hours"),
    // It exits with 1 if it finds a problem.
    "`muster doctor`": () => muster("doctor", "--config", peer.config).catch(() => {}),
    "`muster oncall`": () => muster("oncall", "--config", peer.config),
  };
}

const repeated = (request) => async () => {
  for (const n of range(REPEATS)) await request(n);
};
const apply = ({ peer, people }, version) =>
  peer.call("POST", "/apply", companyFile(people, version));

// Each figure is the CPU time until the peer is quiet, without what it uses anyway.
async function costs(company) {
  const { peer } = company;
  const microsecondsOf = async (work, waitMs, idleShare) => {
    const [before, began] = [cpuMicroseconds(peer), performance.now()];
    await work();
    await sleep(waitMs);
    await untilQuiet(peer, 500);
    return cpuMicroseconds(peer) - before - (performance.now() - began) * 1000 * idleShare;
  };
  const idleShare = (await microsecondsOf(() => {}, 9500, 0)) / 10e6;
  const measure = async (title, work, count) => {
    const waitMs = /saving|changing/.test(title) ? DUTIES_SETTLE_MS : /incident/.test(title) * 6000;
    const each = (await microsecondsOf(work, waitMs, idleShare)) / count;
    report(company, `CPU for ${title}`, duration(each / 1000));
  };
  await apply(company, 0);
  await measure("applying the same file", () => apply(company, 0), 1);
  for (const [title, request] of Object.entries(await requestsIn(company, 1)))
    await measure(title, repeated(request), REPEATS);
  await peer.kill();
  await peer.start();
  await sleep(DUTIES_SETTLE_MS);
  await untilQuiet(peer);
  report(company, "CPU for a start", duration(cpuMicroseconds(peer) / 1000));
}

// One person in a hundred has the home screen open.
async function day(company) {
  await company.addProbes();
  const users = range(company.people / 100).map((n) => `u${n * 100}`);
  const sessions = await Promise.all(users.map((user) => company.signIn(user)));
  const end = performance.now() + DAY_MS;
  const every = async (pause, work) => {
    for (let n = 0; performance.now() < end; ++n) await Promise.all([work(n), sleep(pause)]);
  };
  const refresh = async (n) => {
    for (const path of HOME_SCREEN) {
      const session = sessions[n % sessions.length];
      const { response } = await company.request("GET", `/api/v1${path}`, undefined, session);
      assert.ok(response.ok, path);
    }
  };
  const before = cpuMicroseconds(company.peer);
  const delay = await company.longestDelayDuring(
    Promise.all([
      every(POLL_MS / sessions.length, refresh),
      every(5000, () => company.request("GET", "/metrics")),
      every(5000, (n) => edit(company, n)),
    ]),
  );
  const share = (cpuMicroseconds(company.peer) - before) / DAY_MS / 10;
  report(company, "CPU on a busy day", `${figure(share)}% of a core`);
  report(company, "Memory on that day", figure(anonymousMebibytes(company.peer), "MiB"));
  report(company, "The slowest page on that day", duration(delay));
}

// Each request is repeated, so that alerts arrive during every stage of it.
async function delays(company) {
  await company.addProbes();
  await untilQuiet(company.peer);
  const delayDuring = async (title, work) =>
    report(company, `The slowest page during ${title}`, duration(await company.longestDelayDuring(work)));
  const requests = Object.values(await requestsIn(company, 2));
  const oneByOne = async () => {
    for (const request of requests) await repeated(request)();
  };
  await delayDuring("the requests above", oneByOne());
  const withAftermath = apply(company, 3).then(() => sleep(DUTIES_SETTLE_MS + 5000));
  await delayDuring("a file that changes every entry", withAftermath);
  await delayDuring("the same file again", repeated(() => apply(company, 3))());
}

function filled(path, names) {
  return path
    .replace("{workspace}/{key}", names.incident)
    .replace("{result}", "0")
    .replace("/alerts/{source}", "/alerts/generic")
    .replace(/([\w-]+)\/\{\w+\}/g, (_, kind) => `${kind}/${names[kind] ?? "none"}`);
}

async function routes(company) {
  await company.addProbes();
  await company.peer.call("POST", "/apply", {
    heartbeats: { job: { every: "1d", service: "s1" } },
    rooms: { room: { mattermost: `${company.receiver.url.replace("http:", "https:")}/hooks/a` } },
    status_page: { title: "Up", url: company.receiver.url, components: { web: { name: "Web" } } },
  });
  const { alerts } = await company.peer.call("GET", "/api/v1/alerts?limit=1");
  const opened = await company.peer.call("POST", "/api/v1/incidents", { title: "Outage" });
  const names = { ...SAMPLE_NAMES, alerts: alerts[0].id, incident: (opened.incident ?? opened).id };
  const results = [];
  for (const { title, method, path, body, user } of largestRequests(company)) {
    const session = user && (await company.signIn(user));
    const bytes = body && Buffer.from(typeof body === "string" ? body : JSON.stringify(body));
    const sent = company.request(method, filled(path, names), bytes, session);
    const delay = await company.longestDelayDuring(sent);
    const { response, text } = await sent;
    const created = method === "POST" && text.match(/"id": ?"([0-9a-z-]{8,})"/)?.[1];
    if (created && response.ok) names[path.split("/").at(-1)] = created;
    results.push({ title, delay, status: response.status, text });
  }
  const slowest = [...results].sort((a, b) => b.delay - a.delay).slice(0, SLOWEST_SHOWN);
  for (const { title, delay } of slowest)
    report(company, `The slowest page during ${title}`, duration(delay));
  for (const { title, status, text } of results.filter((result) => result.status >= 400))
    console.error(`Refused: ${title}: ${status} ${text.replace(/\s+/g, " ").slice(0, 100)}`);
}

const parts = { costs, day, delays, routes };
const chosen = (wanted, all) => {
  const given = process.argv.slice(2).filter(wanted);
  return given.length > 0 ? given : all;
};
const names = chosen((word) => !Number(word), ["costs", "day", "delays"]);
for (const people of chosen(Number, [200, 2000])) {
  const company = await Company.start(Number(people));
  for (const name of names) await parts[name](company);
  await company.stop();
}
table.print();
