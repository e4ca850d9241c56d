// Paging providers on loopback: the real ntfy and Mailpit, and a server that records requests.
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Child } from "./child.mjs";
import { until } from "./waiting.mjs";

// Calls `handle(request, body, response)`, and answers 200 unless that returns false.
export async function listen(handle) {
  const server = createServer(async (request, response) => {
    const body = await text(request).catch(() => null);
    if (body !== null && handle(request, body, response) !== false) response.end("{}");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = `127.0.0.1:${server.address().port}`;
  const close = () => {
    server.closeAllConnections();
    return once(server.close(), "close");
  };
  return { address, url: `http://${address}`, close };
}

// The system can offer a port again before the program that it was meant for has taken it.
const given = new Set();

export async function freeAddress() {
  const { address, close } = await listen(() => {});
  await close();
  if (given.has(address)) return freeAddress();
  given.add(address);
  return address;
}

const answers = (url) => fetch(url).then((response) => response.ok, () => false);

export class Ntfy extends Child {
  static async start() {
    const ntfy = new Ntfy();
    const address = await freeAddress();
    ntfy.url = `http://${address}`;
    const file = join(ntfy.folder, "ntfy.yml");
    writeFileSync(file, JSON.stringify({ "listen-http": address, "base-url": ntfy.url }));
    ntfy.spawn("ntfy", ["serve", "-c", file, "--visitor-request-limit-burst", "100000"]);
    await until("ntfy", () => answers(`${ntfy.url}/v1/health`));
    return ntfy;
  }

  async events(topic, kind = "message") {
    const lines = await (await fetch(`${this.url}/${topic}/json?poll=1`)).text();
    const all = lines.split("\n").filter(Boolean);
    return all.map((line) => JSON.parse(line)).filter(({ event }) => event === kind);
  }
}

export class Mailpit extends Child {
  #api;

  // It takes mail only after a login as "muster" with the password in `passwordFile`.
  static async start() {
    const mailpit = new Mailpit();
    const [web, smtp] = [await freeAddress(), await freeAddress()];
    const logins = join(mailpit.folder, "logins");
    mailpit.passwordFile = join(mailpit.folder, "password");
    writeFileSync(logins, "muster:made-up-password\n");
    writeFileSync(mailpit.passwordFile, "made-up-password\n", { mode: 0o600 });
    mailpit.spawn("mailpit", [
      ...["-l", web, "-s", smtp, "--disable-version-check", "--smtp-disable-rdns"],
      ...["--smtp-auth-file", logins, "--smtp-auth-allow-insecure"],
    ]);
    mailpit.url = `smtp://${smtp}`;
    mailpit.#api = `http://${web}/api/v1`;
    await until("Mailpit", () => answers(`${mailpit.#api}/messages`));
    return mailpit;
  }

  // The section `paging.email` of a peer that sends its mail here.
  get settings() {
    const { url, passwordFile: password_file } = this;
    return { url, from: "muster@example.com", user: "muster", password_file };
  }

  async messages() {
    const read = async (path) => (await fetch(this.#api + path)).json();
    const { messages } = await read("/messages");
    return Promise.all(messages.map(({ ID }) => read(`/message/${ID}`)));
  }
}
