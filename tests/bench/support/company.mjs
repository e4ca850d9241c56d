// One peer with the configuration of a company, for benchmarks.
//
// Each team has ten people, three absences, a schedule with five overrides, a policy and three
// services. For 200 people there are 10 playbooks, 300 past incidents, 3,000 past alerts and 50
// firing ones. tests/work/company.cc builds the same in virtual time.
import { setTimeout as sleep } from "node:timers/promises";
import { startSinglePeer } from "../../browser/support/joined_cluster.mjs";
import { named, range } from "./numbered.mjs";
import { untilQuiet } from "./usage.mjs";
import { listen } from "../../browser/support/providers.mjs";

const TEAM_SIZE = 10;
const SERVICES_PER_TEAM = 3;
const PAST_ALERTS_PER_SERVICE = 50;
// So many that no contact gets enough messages to be slowed down.
const PROBES = 200;
const PROBE_PAUSE_MS = 50;
const INDEXED_AFTER_MS = 65_000; // The search index and the read models catch up by then.

const today = Math.floor(Date.now() / 86_400_000);
const inDays = (days) => new Date((today + days) * 86_400_000).toISOString();

export const membersOf = (team) => range(TEAM_SIZE).map((n) => `u${team * TEAM_SIZE + n}`);

// Each `version` has another person on call.
export function scheduleOf(team, version = 0) {
  const participants = membersOf(team).map((_, n, all) => all[(n + version) % TEAM_SIZE]);
  const layers = [{ start: "2026-01-05T09:00", period: { weeks: 1 }, participants }];
  return { team: `t${team}`, zone: "Europe/Berlin", layers };
}

// Every entry differs between two versions.
export function companyFile(people, version = 0) {
  const teams = people / TEAM_SIZE;
  const name = (what, n) => `${what} ${n}, version ${version}`;
  return {
    people: named("u", people, (n) => ({
      name: name("Person", n),
      email: `u${n}@example.com`,
      contacts: [{ webhook: true }],
      ...(n % TEAM_SIZE >= 7 && { away: [{ start: inDays(n % 10), end: inDays((n % 10) + 7) }] }),
    })),
    teams: named("t", teams, (n) => ({
      name: name("Team", n),
      members: membersOf(n),
      managers: membersOf(n).slice(0, 1),
    })),
    schedules: named("rota", teams, (n) => scheduleOf(n, version)),
    policies: named("p", teams, (n) => ({
      name: name("Policy", n),
      team: `t${n}`,
      steps: [
        { notify: [{ schedule: `rota${n}` }], wait: "1h" },
        { notify: [{ next: `rota${n}` }], wait: "1h" },
        { notify: [{ team: `t${n}` }], wait: "1h" },
      ],
    })),
    services: named("s", teams * SERVICES_PER_TEAM, (n) => ({
      name: name("Service", n),
      team: `t${n % teams}`,
      policy: `p${n % teams}`,
    })),
    playbooks: named("book", teams / 2, (n) => ({
      match: { service: `s${n}` },
      tasks: [name("Check", n), "Tell the customers"],
    })),
    alerts: { rules: [{ service: { label: "service" } }] },
    safeguards: { fallback: "p0" },
  };
}

export class Company {
  #waiting = new Map(); // By a probe's title.
  #probes = 0;

  static async start(people) {
    const company = Object.assign(new Company(), { people, teams: people / TEAM_SIZE });
    company.receiver = await listen((_, body) => {
      for (const title of body.match(/Probe\d+x/g) ?? []) company.#waiting.get(title)?.();
      return true;
    });
    company.peer = await startSinglePeer({ webhook: { url: company.receiver.url } });
    await company.peer.call("POST", "/apply", companyFile(people));
    for (const team of range(company.teams)) await company.#addPast(team);
    for (const n of range(people / 4)) await company.report(`errors${n}`, `s${n}`, "firing");
    await sleep(INDEXED_AFTER_MS);
    await untilQuiet(company.peer);
    return company;
  }

  async #addPast(team) {
    const post = (path, body) => this.peer.call("POST", `/api/v1${path}`, body);
    for (const [day, person] of membersOf(team).slice(0, 5).entries()) {
      const shift = { person, start: inDays(day + 20), end: inDays(day + 21) };
      await post(`/schedules/rota${team}/overrides`, shift);
    }
    for (const n of range(15)) await this.runIncident(`Outage ${n}`, `s${team}`, []);
    for (const service of range(SERVICES_PER_TEAM).map((n) => `s${team + n * this.teams}`)) {
      const startsAt = new Date().toISOString();
      for (const status of ["firing", "resolved"]) {
        const alerts = range(PAST_ALERTS_PER_SERVICE).map((n) => ({
          ...{ status, startsAt },
          ...(status === "resolved" && { endsAt: new Date().toISOString() }),
          labels: { alertname: "Disk", severity: "error", instance: `host${n}`, service },
        }));
        await post("/alerts/alertmanager", { groupKey: service, alerts });
      }
    }
  }

  // Returns the incident's path.
  async declare(title, service) {
    const opened = await this.peer.call("POST", "/api/v1/incidents", { title, service });
    return `/api/v1/incidents/${(opened.incident ?? opened).id}`;
  }

  async runIncident(title, service, commands) {
    const path = await this.declare(title, service);
    for (const text of commands) await this.peer.call("POST", `${path}/commands`, { text });
    await this.peer.call("PATCH", path, { phase: "resolved" });
  }

  report(key, service, status) {
    const alert = { key, title: key, status, severity: "error", labels: { service } };
    return this.peer.call("POST", "/api/v1/alerts/generic", alert);
  }

  // Returns the response and its text. Without `headers`, the caller is an operator.
  async request(method, path, body, headers = { Authorization: `Bearer ${this.peer.token}` }) {
    const response = await fetch(this.peer.url + path, {
      method,
      headers: { "Content-Type": "application/json", "X-Muster-CSRF": "1", ...headers },
      body,
      redirect: "manual",
    });
    return { response, text: await response.text() };
  }

  // Returns the headers of a new session.
  async signIn(user) {
    const { url } = await this.peer.call("POST", "/api/v1/sign-ins", { user });
    const body = JSON.stringify({ link: url.split("#/link/")[1] });
    const { response } = await this.request("POST", "/api/v1/session", body, {});
    return { Cookie: response.headers.get("set-cookie").split(";")[0] };
  }

  async addProbes() {
    await this.peer.call("POST", "/apply", {
      policies: named("probe", PROBES, (n) => ({ steps: [{ notify: [{ person: `u${n}` }] }] })),
      services: named("probed", PROBES, (n) => ({ policy: `probe${n}` })),
    });
  }

  // Fires one alert after the other until `work` has ended, and two more for what it has left to
  // do. Returns the longest time from an alert's request to its page, in milliseconds.
  async longestDelayDuring(work) {
    const state = { left: Infinity };
    const done = work.finally(() => (state.left = 3));
    let longest = 0;
    for (; state.left > 0; --state.left) {
      const [title, service] = [`Probe${++this.#probes}x`, `probed${this.#probes % PROBES}`];
      const paged = new Promise((resolve) => this.#waiting.set(title, resolve));
      const start = performance.now();
      await Promise.all([this.report(title, service, "firing"), paged]);
      longest = Math.max(longest, performance.now() - start);
      // A stall that begins now would delay an alert as much as it delays this request.
      const resolved = performance.now();
      await Promise.all([this.report(title, service, "resolved"), sleep(PROBE_PAUSE_MS)]);
      longest = Math.max(longest, performance.now() - resolved - PROBE_PAUSE_MS);
    }
    await done;
    return longest;
  }

  stop() {
    return Promise.all([this.peer.stop(), this.receiver.close()]);
  }
}
