// The Containerfile and compose.yaml under a Docker daemon of this test, which reaches no network.
// The build context is the package, and the base image already has its dependencies.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { callAdmin } from "../browser/support/admin.mjs";
import { listen } from "../browser/support/providers.mjs";
import { forward } from "../node/deploy/podman.mjs";
import { signingSecret, slashCommand, until as retry } from "../node/deploy/support.mjs";
import { newChild, ON_CALL, releasedFile, shell, sourcePath, until } from "./support.mjs";

const { INTEROP_TOOLS, PATH } = process.env;
const [CONSOLE, SLACK] = ["http://127.0.0.1:8081", "127.0.0.1:8080"];
const GUIDE = readFileSync(sourcePath("docs/guides/containers.md"), "utf8");
const UPGRADING = readFileSync(sourcePath("docs/guides/upgrade-earlier.md"), "utf8");
const [IMAGE] = GUIDE.match(/muster:\d+\.\d+\.\d+/);
const UP = "docker compose up --detach --wait";

const daemon = newChild();
const { folder } = daemon;
const cwd = `${folder}/context/node/deploy`;
const env = {
  PATH,
  HOME: folder,
  DOCKER_HOST: `unix://${folder}/socket`,
  DOCKER_CONFIG: `${folder}/client`,
  BASE_IMAGE: "base",
  MICROMAMBA_IMAGE: "base",
  HAPROXY_IMAGE: "base",
};
const sh = (script) => shell(`exec </dev/null; ${script}`, { env, cwd });

cpSync(`${INTEROP_TOOLS}/package`, `${folder}/context`, { recursive: true });
function installFiles() {
  for (const name of ["Containerfile", "compose.yaml", "compose-haproxy.cfg"])
    cpSync(sourcePath(`node/deploy/${name}`), `${cwd}/${name}`);
}
installFiles();
writeFileSync(`${folder}/daemon.json`, "{}");
daemon.spawn("dockerd", [
  ...["--host", env.DOCKER_HOST, "--config-file", `${folder}/daemon.json`, "--iptables=false"],
  // The containers stay within the cgroup of the test.
  ...["--data-root", `${folder}/data`, "--cgroup-parent=."],
  "--exec-opt=native.cgroupdriver=cgroupfs",
]);
await daemon.printed(/API listen on/);
await sh(`mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -s '${INTEROP_TOOLS}/env/bin/docker-compose' "$DOCKER_CONFIG/cli-plugins"
  tar -C '${sourcePath("build/roots/host/root")}' -c --exclude=./boot --exclude=lib/modules \\
    --exclude='./etc/apt/sources.list*' . | docker import - base`);

const post = (path, body, headers = {}) =>
  fetch(CONSOLE + path, {
    method: "POST",
    body: JSON.stringify(body),
    headers: { "Content-Type": "application/json", "X-Muster-CSRF": "1", ...headers },
  });

test("one command builds the image, starts three peers and prints a sign-in link", async () => {
  // HAProxy takes the peers in turn, so one link could reach its own peer by chance.
  for (let round = 0; round < 2; round++) {
    const output = await sh(GUIDE.match(/docker compose run .*/)[0]);
    const [, link] = output.match(`${CONSOLE}/ui/#/link/([^?\\s]+)`);
    const response = await post("/api/v1/session", { link });
    assert.match(await response.text(), /"operator"/);
  }
  assert.equal((await sh("docker compose ps")).match(/\(healthy\)/g).length, 3);
  assert.match(await sh("docker compose exec -T muster-1 cat config.json"), /"enabled": "auto"/);
  await sh(GUIDE.match(/docker compose cp .*/g).join("\n"));
  assert.match(await sh("ls bootstrap.json muster-operator"), /operator\.key/);
});

const muster = async (words) =>
  (await sh(`docker exec -i muster-muster-0-1 muster ${words} --wait all --timeout 60s`)).trim();

// Receives pages on the gateway of the Compose network, which must exist.
async function startPager(t) {
  const pages = [];
  const pager = await listen((_, body) => void pages.push(body));
  const [{ IPAM }] = JSON.parse(await sh("docker network inspect muster_default"));
  const [{ Gateway }] = IPAM.Config;
  const bridge = forward(createServer(), new URL(pager.url).port, "127.0.0.1").listen(80, Gateway);
  t.after(() => bridge.close() && pager.close());
  return { pages, url: `http://${Gateway}/` };
}

test("with two peers killed, the third pages and takes the acknowledgement", async (t) => {
  const { pages, url } = await startPager(t);
  await muster(`providers set webhook url=${url} allow_http=true`);
  await muster(`apply - <<<'${JSON.stringify(ON_CALL)}'`);
  const monitor = await muster("admins grant monitor --service shop");
  const reader = { url: CONSOLE, token: await muster("admins grant viewer") };

  await sh("docker compose kill muster-0 muster-1");
  const alert = { title: "Checkout is down", key: "checkout" };
  const accepted = async (path, body) => assert.ok((await post(path, body)).ok, path);
  // Some of these are connecting to a dead peer when HAProxy marks it as down.
  await Promise.all(Array.from({ length: 20 }, async (_, index) => {
    await sleep(200 * index);
    await accepted(`/api/v1/alerts/generic?token=${monitor}`, alert);
  }));
  const page = await until("the page", () => pages.find((text) => text.includes(alert.title)));
  await accepted(page.match(`${CONSOLE}(/paging/[^"\\\\]+)`)[1]);
  await retry("the alert is acknowledged", async () => {
    const { alerts } = await callAdmin(reader, "GET", "/api/v1/alerts");
    return alerts[0].attention === "acknowledged";
  });
  assert.deepEqual((await sh("docker compose ps --services")).match(/muster-\d/g), ["muster-2"]);
});

const SLACK_VARIABLE = `SLACK_SIGNING_SECRET=${signingSecret}`;

// Installs 0.4.0 as its manual says: Slack's variable is exported, and the provider and the public
// URL are in compose.yaml. Stops it for a direct upgrade. Returns a function that checks the data,
// Slack and a new page.
async function installRelease(t) {
  cpSync(sourcePath("build/released/f5104b1/muster"), `${folder}/released/muster`);
  writeFileSync(`${folder}/released/Dockerfile`, `FROM ${IMAGE}\nCOPY muster /usr/bin/\n`);
  await sh(`docker compose down --volumes --timeout 0; rm -rf .env settings
    docker compose build init; docker build -t muster:0.4.0 ${folder}/released`);
  t.after(installFiles);
  for (const name of ["compose.yaml", "compose-haproxy.cfg"])
    writeFileSync(`${cwd}/${name}`, await releasedFile(name));
  await sh(`${SLACK_VARIABLE} docker compose create`);
  const { pages, url } = await startPager(t);
  const paging = JSON.stringify({ webhook: { url, allow_http: true } });
  await sh(`sed -i 's|"peers": {|"paging": ${paging}, &|; s|${CONSOLE}|https://localhost|' \\
    compose.yaml
    ${SLACK_VARIABLE} ${UP}`);
  await muster(`apply - <<<'${JSON.stringify(ON_CALL)}'`);
  const monitor = await muster("admins grant monitor --service shop");

  const answers = (text, id) =>
    retry(`/ir ${text} works`, async () => /the disk/.test(await slashCommand(SLACK, text, id)));
  const worksAs = async (image) => {
    const version = await sh("docker exec muster-muster-0-1 muster --version");
    assert.equal(version.trim().replace(" ", ":"), image);
    await answers("list");
    const alert = { title: `Down under ${image}` };
    await retry("the alert is accepted",
      async () => (await post(`/api/v1/alerts/generic?token=${monitor}`, alert)).ok);
    const page = await until("the page", () => pages.find((text) => text.includes(alert.title)));
    assert.ok((await post(page.match(/https:\/\/localhost(\/paging\/[^"\\]+)/)[1])).ok);
  };
  await answers("add Replace the disk", "once");
  await worksAs("muster:0.4.0");
  await sh(`${SLACK_VARIABLE} docker compose stop`);
  return worksAs;
}

test("an installation of 0.4.0 that follows the guide still pages", async (t) => {
  const worksAs = await installRelease(t);
  writeFileSync(`${cwd}/.env`, `${SLACK_VARIABLE}\n`);
  await sh(UPGRADING.match(/mkdir -p settings[^`]*/)[0]);
  installFiles();
  await sh(UP);
  await worksAs(IMAGE);
  assert.doesNotMatch(await sh("docker compose logs"), /muster: WARNING/);
  assert.match(await sh("docker compose run --rm sign-in"), /https:\/\/localhost\/ui\/#\/link/);
});

test("an installation of 0.4.0 whose files are just replaced keeps Slack and pages", async (t) => {
  const worksAs = await installRelease(t);
  installFiles();
  await assert.rejects(sh("docker compose up --detach"), /"wait-for-peer" didn't complete/);
  assert.match(await sh("docker compose logs muster-0"), /SLACK_SIGNING_SECRET is not set/);
  await sh(`${SLACK_VARIABLE} ${UP}`);
  await worksAs(IMAGE);
  assert.match(await sh("docker compose logs muster-0"), /WARNING: kept .*paging\.webhook/);

  // HAProxy is running this time.
  await assert.rejects(sh("docker compose up --detach"), /"wait-for-peer" didn't complete/);
  writeFileSync(`${cwd}/settings/settings.yaml`, "slack: {enabled: false}\n");
  await sh(GUIDE.match(/docker compose up [^`]*--force-recreate/)[0]);
  assert.match(await sh("docker compose exec -T muster-1 cat config.json"), /"enabled": false/);
});

test("an app-level token selects Socket Mode", async () => {
  await sh("docker compose down --volumes --timeout 0");
  const variables =
    "SLACK_APP_TOKEN=xapp-1\nSLACK_BOT_TOKEN=xoxb-1\nMUSTER_URL=https://m.localhost\n";
  writeFileSync(`${cwd}/.env`, variables);
  const { services } = JSON.parse(await sh("docker compose config --format json"));
  const text = services["muster-0"].environment.MUSTER_DEFAULTS;
  const { slack, admin } = JSON.parse(text);
  assert.deepEqual(Object.keys(slack), ["app_token_env", "bot_token_env", "enabled"]);
  assert.equal(admin.public_url, "https://m.localhost");
});

test("the image runs the demo, whose page the host reaches", async () => {
  const demo = newChild();
  demo.spawn("sh", ["-c", `exec ${GUIDE.match(/docker run .* demo/)[0].replace("-it", "-i")} \\
    --serve`], env);
  demo.send("1> /ir add disk full\n3> /ir list\nexpect #1 disk full\n# done\n");
  await demo.printed(/^# done/m);
  const [page] = await demo.printed(/http:\/\/127\.0\.0\.1:\d+\/[\w-]{16,}\/\S*/);
  assert.match(await (await fetch(page)).text(), /<title>/);
  await demo.kill("SIGINT");
  assert.match(await sh(`docker run --rm --entrypoint muster-sim ${IMAGE} --help`), /--seed/);
});

test("the image creates the keys for Kubernetes as the guide says", async () => {
  const [muster] = GUIDE.match(/docker run --rm --user [^`]*/);
  const command = GUIDE.match(/muster (bootstrap init --.*)/)[1];
  await sh(`install -d -o 1234 keys; cd keys; id() { echo 1234; }; ${muster} ${command}`);
  assert.equal(await sh("stat -c %u keys/bootstrap.json"), "1234\n");
});

test("a build context with neither the source nor a package is refused", async () => {
  const output = await sh(
    "! docker build -f Containerfile --build-arg BASE_IMAGE --build-arg MICROMAMBA_IMAGE . 2>&1",
  );
  assert.match(output, /neither the source nor a package$/m);
});
