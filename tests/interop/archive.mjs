// Runs the release archive in a root directory that has none of this machine's libraries.
import assert from "node:assert/strict";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { json } from "node:stream/consumers";
import { callAdmin } from "../browser/support/admin.mjs";
import { newChild, ON_CALL, run, shell, sourcePath, until } from "./support.mjs";

export const DEBIAN_AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt";
export const PROGRAM = "/opt/muster/bin/muster";
const ADMIN = "http://127.0.0.1:8081";

// Bundles the programs of a build folder, and returns the folder of the unpacked archive.
export async function bundleAndUnpack(programs, ...sysroot) {
  const folder = mkdtempSync(join(tmpdir(), "archive-"));
  const env = { ...process.env, MUSTER_GZIP_LEVEL: "1" };
  const script = sourcePath("node/deploy/archive/bundle.sh");
  const archive = (await run(script, [programs, folder, ...sysroot], { env })).trim();
  await run("tar", ["-C", folder, "-xf", archive]);
  return join(folder, basename(archive, ".tar.gz"));
}

export class Root {
  path = mkdtempSync(join(tmpdir(), "root-"));
  command = [PROGRAM];

  // Copies the folder `system`, if there is one, and adds what every Linux has.
  static async create(system) {
    const root = new Root();
    if (system) await run("cp", ["-a", `${system}/.`, root.path]);
    await root.outside(`chmod 755 .; mkdir -p proc dev etc tmp root usr/share var/lib
      mount -t proc proc proc; mount --rbind /dev dev
      echo 127.0.0.1 localhost pager.test >etc/hosts
      [ ! -L usr/share/zoneinfo ] || rm usr/share/zoneinfo
      [ -d usr/share/zoneinfo ] || cp -a /usr/share/zoneinfo usr/share`);
    return root;
  }

  outside(script) {
    return shell(script, { cwd: this.path });
  }

  // No variable of the test, such as SSL_CERT_FILE, gets inside.
  #entering(words) {
    const path = "PATH=/usr/local/bin:/usr/sbin:/usr/bin";
    return ["env", ["-i", path, "HOME=/root", "chroot", this.path, ...words]];
  }

  inside(...words) {
    return run(...this.#entering(words));
  }

  muster(...words) {
    return this.inside(...this.command, ...words);
  }

  async serve(t) {
    const peer = newChild();
    peer.spawn(...this.#entering([...this.command, "serve"]));
    t.after(() => peer.kill());
    await peer.printed(/listening/);
    await until("readiness", async () => (await fetch(`${ADMIN}/readyz`)).ok);
  }

  call(method, path, body) {
    const token = readFileSync(`${this.path}/var/lib/muster/store/operator.token`, "utf8").trim();
    return callAdmin({ url: ADMIN, token }, method, path, body);
  }
}

// Starts a webhook whose certificate the root trusts only through the file `authorities`.
async function startPager(t, root, authorities) {
  await root.outside(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \\
    -keyout tmp/key -out tmp/cert -subj /CN=pager -addext subjectAltName=DNS:pager.test`);
  cpSync(`${root.path}/tmp/cert`, root.path + authorities);
  const [key, cert] = ["key", "cert"].map((name) => readFileSync(`${root.path}/tmp/${name}`));
  const pages = [];
  const server = createServer({ key, cert }, async (request, response) => {
    pages.push((await json(request)).data);
    response.end("{}");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  return { pages, url: `https://pager.test:${server.address().port}/` };
}

// Starts the peer that has been set up in `root`. An alert by e-mail then needs the bundled
// character sets, and the system's time zones, host names and certificate authorities.
export async function assertPagesOverHttps(t, root, authorities) {
  const { pages, url } = await startPager(t, root, authorities);
  await root.serve(t);
  await root.muster("providers", "set", "webhook", `url=${url}`);
  const layers = [{ start: "2026-01-05T09:00", period: "1 week", participants: ["U0ANN"] }];
  const settings = {
    ...ON_CALL,
    schedules: { primary: { zone: "Asia/Kathmandu", layers } },
    policies: { ops: { steps: [{ notify: [{ schedule: "primary" }] }] } },
  };
  writeFileSync(`${root.path}/tmp/oncall.json`, JSON.stringify(settings));
  await root.muster("apply", "/tmp/oncall.json");

  const token = (await root.muster("admins", "grant", "mail", "--service", "shop")).trim();
  const response = await fetch(`${ADMIN}/api/v1/alerts/email?token=${token}`, {
    method: "POST",
    body: "From: monitor@example.com\r\nSubject: =?koi8-r?q?=E4=C9=D3=CB?= is full\r\n\r\n",
  });
  assert.ok(response.ok, await response.text());
  const page = JSON.stringify(await until("the page", () => pages[0]));
  assert.match(page, /Диск is full/);
  await fetch(ADMIN + page.match(/\/paging\/[^"\\]+/)[0], { method: "POST" });
  await until("the acknowledgement", async () => {
    const { alerts } = await root.call("GET", "/api/v1/alerts?state=firing");
    return alerts[0].attention === "acknowledged";
  });
}
