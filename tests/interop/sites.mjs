// Three machines in network namespaces, on one bridge with a certificate authority and a phone.
// It needs the isolation of run.sh, because it replaces /etc/hosts.
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { after } from "node:test";
import { Child } from "../browser/support/child.mjs";
import { newChild, run, shell, sourcePath, until } from "./support.mjs";

const HUB = "10.77.0.100";
export const SHARED = "muster.example.com";
const GUIDE = readFileSync(sourcePath("docs/guides/sites.md"), "utf8").replace(/\\\n */g, "");
const { folder } = new Child();
const at = (name) => join(folder, name);
export const TRUST = { SSL_CERT_FILE: at("authorities.pem") };

// Returns the arguments that follow `muster` or `install.sh` in the guide's command with `part`.
export function fromGuide(part) {
  const command = GUIDE.match(/sudo [^`\n]*/g).find((one) => one.includes(part));
  return command.match(/(?:install\.sh|muster) ([^|]*)/)[1].trim().split(/ +/);
}

export const curl = (...args) =>
  run("curl", ["-fsS", "--max-time", "10", "--cacert", TRUST.SSL_CERT_FILE, ...args]);

class Site {
  peer = newChild();
  proxy = newChild();

  constructor(name, number) {
    Object.assign(this, { name, ip: `10.77.0.${number}`, host: `${name}.example.com` });
    this.url = `https://${this.host}`;
    const home = at(name);
    mkdirSync(join(home, "muster"), { recursive: true, mode: 0o700 });
    this.file = join(home, "Caddyfile");
    writeFileSync(this.file, "# As the package has it.\n");
    this.env = { ...TRUST, HOME: home, MUSTER_CONFIG: join(home, "muster/config.json") };
  }

  connect() {
    const { name, ip } = this;
    return shell(`ip netns add ${name}
      ip link add name ${name} type veth peer name eth0 netns ${name}
      ip link set ${name} master hub up
      ip -n ${name} address add ${ip}/24 dev eth0
      ip -n ${name} link set eth0 up; ip -n ${name} link set lo up`);
  }

  #inside = (...words) => ["nsenter", [`--net=/run/netns/${this.name}`, ...words]];
  #run = (...words) => run(...this.#inside(...words), { env: { ...process.env, ...this.env } });
  muster = (...args) => this.#run(process.env.MUSTER, ...args);

  async call(method, path, body) {
    const token = readFileSync(join(this.env.HOME, "muster/store/operator.token"), "utf8").trim();
    const sent = body ? ["--json", JSON.stringify(body)] : [];
    const words = ["-sS", "--fail-with-body", "-X", method, "--oauth2-bearer", token, ...sent];
    return JSON.parse(await this.#run("curl", ...words, `http://127.0.0.1:8081${path}`));
  }

  async startPeer() {
    this.peer.spawn(...this.#inside(process.env.MUSTER, "serve"), this.env);
    const isReady = () => this.#run("curl", "-fs", "127.0.0.1:8081/readyz").catch(() => "");
    await until(`the peer in ${this.name}`, isReady);
  }

  // The machine's /etc/caddy is its home, and `systemctl` is a script there.
  installProxyFile(systemctl = "true") {
    const { HOME } = this.env;
    writeFileSync(join(HOME, "systemctl"), `#!/bin/sh\n${systemctl}\n`, { mode: 0o755 });
    const script = 'mount --bind "$HOME" /etc/caddy; PATH=$HOME:$PATH exec "$0" "$@"';
    const muster = [process.env.MUSTER, ...fromGuide("proxy caddy")];
    return this.#run("unshare", "--mount", "sh", "-ec", script, ...muster);
  }

  // The file differs from the installed one only in its certificate authority.
  async printProxyFile() {
    await this.installProxyFile();
    const text = readFileSync(this.file, "utf8");
    writeFileSync(this.file, text.replace("\n{\n", "\n{\n\tacme_ca https://ca.test:14000/dir\n"));
  }

  startProxy() {
    this.proxy.spawn(...this.#inside("caddy", "run", "--config", this.file), this.env);
  }

  reloadProxy = () => this.#run("caddy", "reload", "--config", this.file);
  fetch = (url) => this.#run("curl", "-fsS", "--max-time", "10", url);
  answers = () => curl(`${this.url}/readyz`).catch(() => "");
  setDark = (isDark) => shell(`ip link set ${this.name} ${isDark ? "nomaster" : "master hub"}`);

  blockOwnAddress() {
    const rule = `ip -n ${this.name} rule`;
    return shell(`${rule} add pref 10 lookup local; ${rule} del pref 0
      ${rule} add pref 5 iif lo to ${this.ip} ipproto tcp dport 443 prohibit`);
  }
}

async function startAuthority() {
  await shell(`openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca.test -days 2 \\
    -addext subjectAltName=DNS:ca.test -keyout ${at("ca.key")} -out ${at("ca.pem")}
    cp ${at("ca.pem")} ${TRUST.SSL_CERT_FILE}`);
  const pebble = {
    listenAddress: `${HUB}:14000`,
    managementListenAddress: `${HUB}:15000`,
    certificate: at("ca.pem"),
    privateKey: at("ca.key"),
    httpPort: 80,
    tlsPort: 443,
  };
  writeFileSync(at("pebble.json"), JSON.stringify({ pebble }));
  const env = { PEBBLE_VA_NOSLEEP: "1", PEBBLE_WFE_NONCEREJECT: "0", PEBBLE_AUTHZREUSE: "0" };
  newChild().spawn("pebble", ["-config", at("pebble.json")], env);
  const root = () => curl("https://ca.test:15000/roots/0").catch(() => "");
  appendFileSync(TRUST.SSL_CERT_FILE, await until("Pebble", root));
}

// Returns its settings as a provider, and the messages that it gets.
async function startPhone() {
  const messages = [];
  const server = createServer(async (request, response) => {
    if (request.method === "POST") {
      const { type, data } = JSON.parse(Buffer.concat(await request.toArray()));
      messages.push({ type, ...data });
    }
    response.end();
  });
  await new Promise((resolve) => server.listen(9000, HUB, resolve));
  after(() => server.close().closeAllConnections());
  return { settings: { url: `http://${HUB}:9000`, allow_http: true }, messages };
}

// The shared name points at the first site.
export async function buildNetwork() {
  const sites = ["oslo", "lima", "pune"].map((name, index) => new Site(name, index + 1));
  const names = sites.map(({ ip, host }) => `${ip} ${host}`);
  const others = ["127.0.0.1 localhost", `${HUB} ca.test`, `${sites[0].ip} ${SHARED}`];
  writeFileSync(at("hosts"), `${[...names, ...others].join("\n")}\n`);
  await shell(`mount --bind ${at("hosts")} /etc/hosts
    ip link add name hub type bridge; ip address add ${HUB}/24 dev hub; ip link set hub up`);
  for (const site of sites) await site.connect();
  await startAuthority();
  return { sites, phone: await startPhone() };
}
