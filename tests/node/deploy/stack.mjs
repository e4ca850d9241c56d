// Runs the commands, variables and mounts of compose.yaml and kubernetes.yaml in containers.mjs.
//
// Usage: stack.mjs WORK MUSTER        with the program MUSTER and this machine's file system
//        stack.mjs WORK ROOT CONFIG   with an image's file system and its OCI configuration
import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { Runtime } from "./containers.mjs";
import {
  deployFile, readDeployFile, signingSecret, slashCommand, until, yaml,
} from "./support.mjs";

const [work, source, config] = process.argv.slice(2);
const runtime = new Runtime(work);
const hostPath = "/usr/sbin:/usr/bin:/sbin:/bin";
const hostImage = { env: { PATH: hostPath }, entrypoint: [] };
const variables = (pairs) => Object.fromEntries(pairs.map((pair) => pair.split(/=(.*)/, 2)));

function imageOfContainerfile() {
  const field = (name) => readDeployFile("Containerfile").match(`\n${name} (.*)`)[1];
  return {
    env: variables([...field("ENV").split(" "), `PATH=${path.dirname(source)}:${hostPath}`]),
    entrypoint: JSON.parse(field("ENTRYPOINT")),
    cmd: JSON.parse(field("CMD")),
  };
}

function builtImage() {
  const { User, Env, Entrypoint, Cmd } = JSON.parse(fs.readFileSync(config, "utf8")).OCIv1.config;
  assert.match(User, /^[1-9]\d*:[1-9]\d*$/, "the image's user must be numeric and not root");
  return { root: source, user: User, env: variables(Env), entrypoint: Entrypoint, cmd: Cmd };
}

const image = config ? builtImage() : imageOfContainerfile();
const task = "Replace the disk";
const slackAddress = (pod) => `${pod.address}:8080`;
const succeeds = async (exit) => assert.equal(await exit, 0);
const readiness = async (pod) => (await fetch(`http://${slackAddress(pod)}/readyz`)).text();
const reaches = (pod, state) =>
  until(`${pod.hostname} is ${state}`, async () => (await readiness(pod)) === `${state}\n`);
const adds = (pod, text) => until(`${pod.hostname} adds a task`,
  async () => (await slashCommand(slackAddress(pod), `add ${text}`, text)).includes(text));
const lists = (pod, text) => until(`${pod.hostname} lists "${text}"`,
  async () => (await slashCommand(slackAddress(pod), "list")).includes(text));

// compose-haproxy.cfg must not fall behind haproxy.cfg.
function compareProxyRules() {
  const own = /^(#|$|bind|server|user|group|log \S+ (format|local0)|\S*resolv)|cookie/i;
  const rules = (name) =>
    readDeployFile(name).split("\n").map((line) => line.trim()).filter((line) => !own.test(line));
  assert.deepEqual(rules("compose-haproxy.cfg"), rules("haproxy.cfg"));
}

function composeContainer(service) {
  const from = service.image.startsWith("muster:") ? image : hostImage;
  const mounts = service.volumes.map((volume) => {
    const [name, target, mode] = volume.split(":");
    const source = name.startsWith("./") ? deployFile(name)
      : runtime.volume(`compose/${name}`, from, target);
    return { source, target, readOnly: mode?.startsWith("ro") };
  });
  const command = [...(service.entrypoint ?? from.entrypoint), ...service.command];
  return { image: from, command, env: service.environment, mounts };
}

async function testCompose() {
  const given = { SLACK_SIGNING_SECRET: signingSecret };
  const { services } = yaml.load(readDeployFile("compose.yaml")
    .replace(/\$\{(\w+):[-?](.*?)\}/g, (_, name, fallback) => given[name] ?? (fallback || '""')));
  const start = async (name) => {
    const service = services[name];
    const aliases = service.networks?.default.aliases ?? [];
    const pod = await runtime.createPod(service.hostname ?? name, [name, ...aliases]);
    const container = composeContainer(service);
    return Object.assign(pod, { container, exit: runtime.run(pod, container) });
  };
  const exec = (pod, command, input) => runtime.run(pod, { ...pod.container, command }, input);
  const healthCheck = services["muster-0"].healthcheck.test.slice(1);
  const startPeers = async () => {
    await succeeds((await start("init")).exit);
    const peers = await Promise.all(["muster-0", "muster-1", "muster-2"].map(start));
    for (const peer of peers) await reaches(peer, "ready");
    return peers;
  };

  let peers = await startPeers();
  const proxy = await start("haproxy");
  await succeeds(exec(peers[0], healthCheck));
  await adds(proxy, task);
  for (const peer of peers) await lists(peer, task);
  await until("HAProxy serves the console",
    async () => (await fetch(`http://${proxy.address}:8081/ui/`)).ok);
  if (image.user) {
    const { uid, gid } = fs.statSync(`${work}/compose/muster-0/store/data.mdb`);
    assert.equal(`${uid}:${gid}`, image.user);
    console.log(`image: served a signed /ir command as user ${image.user}`);
  }

  for (const peer of peers) await runtime.deletePod(peer);
  peers = await startPeers();
  await lists(proxy, task);
  await succeeds(exec(peers[0], ["muster", "peers", "drain", "muster-1", "--operator-key", "-"],
    fs.readFileSync(`${work}/compose/operator/operator.key`)));
  await reaches(peers[1], "draining");
  assert.notEqual(await exec(peers[1], healthCheck), 0);
  for (const pod of [...peers, proxy]) await runtime.deletePod(pod);
  console.log("compose.yaml: first start, HAProxy, restart on new addresses and drain passed");
}

// Does what the comment at the top of kubernetes.yaml asks the operator to do.
async function createSecrets(manifest, group) {
  const folder = runtime.volume("operator-home", image, "/var/lib/muster");
  const line = manifest.match(/^# +(muster bootstrap init .*)/m)[1];
  await succeeds(runtime.run(await runtime.createPod("operator", []), {
    image, command: ["sh", "-c", `cd /var/lib/muster && ${line}`],
    mounts: [{ source: folder, target: "/var/lib/muster" }],
  }));
  fs.writeFileSync(`${folder}/signing-secret`, signingSecret);
  fs.writeFileSync(`${folder}/bot-token`, ""); // Without a token, no peer calls Slack.
  for (const [, name, flags] of manifest.matchAll(/kubectl create secret generic (\S+) (.*)/g)) {
    fs.mkdirSync(`${work}/secrets/${name}`, { recursive: true });
    for (const [, file] of flags.matchAll(/--from-file=(\S+)/g)) {
      const copy = `${work}/secrets/${name}/${file}`;
      fs.writeFileSync(copy, fs.readFileSync(`${folder}/${file}`), { mode: 0o440 });
      if (image.root) fs.chownSync(copy, 0, group);
    }
  }
}

async function startPod(set, ordinal) {
  const { spec } = set.spec.template;
  const name = `${set.metadata.name}-${ordinal}`;
  const service = set.spec.serviceName;
  const pod = await runtime.createPod(name, [`${name}.${service}`, service]);
  // The kubelet leaves a volume to root and gives fsGroup access to it.
  const claim = `${work}/claims/${name}`;
  fs.mkdirSync(`${claim}/lost+found`, { recursive: true });
  if (image.root) fs.chownSync(claim, 0, spec.securityContext.fsGroup);
  fs.chmodSync(claim, 0o2775);
  const mount = ({ name, mountPath, readOnly }) => {
    const secret = spec.volumes.find((volume) => volume.name === name)?.secret.secretName;
    return { source: secret ? `${work}/secrets/${secret}` : claim, target: mountPath, readOnly };
  };
  const run = (container) => runtime.run(pod, {
    image,
    command: [...(container.command ?? image.entrypoint), ...(container.args ?? image.cmd)],
    env: Object.fromEntries((container.env ?? []).map(({ name, value }) => [name, value])),
    mounts: container.volumeMounts.map(mount),
  });
  for (const container of spec.initContainers) await succeeds(run(container));
  const [server] = spec.containers;
  run(server);
  pod.exec = (script) => run({ ...server, command: ["sh", "-c"], args: [script] });
  return pod;
}

async function testKubernetes() {
  const manifest = readDeployFile("kubernetes.yaml");
  const set = yaml.loadAll(manifest).find(({ kind }) => kind === "StatefulSet");
  const { runAsUser, runAsGroup, fsGroup } = set.spec.template.spec.securityContext;
  assert.ok(readDeployFile("Containerfile").includes(`\nUSER ${runAsUser}:${runAsGroup}\n`));
  await createSecrets(manifest, fsGroup);
  const startPods = async (ordinals) => {
    const pods = await Promise.all(ordinals.map((ordinal) => startPod(set, ordinal)));
    for (const pod of pods) await reaches(pod, "ready");
    return pods;
  };

  let pods = await startPods([...Array(set.spec.replicas).keys()]);
  await adds(pods[0], task);
  for (const pod of pods) await lists(pod, task);

  // All pods move to new addresses, the first loses its volume, and two pods are added.
  for (const pod of pods) await runtime.deletePod(pod);
  fs.rmSync(`${work}/claims/${pods[0].hostname}`, { recursive: true });
  pods = await startPods([0, 1, 2, 3, 4]);
  for (const pod of pods) assert.match(await slashCommand(slackAddress(pod), "list"), RegExp(task));
  await adds(pods[4], "Page the vendor");
  for (const pod of pods) await lists(pod, "Page the vendor");

  // All volumes are lost. The manual's command restores a backup.
  await succeeds(pods[0].exec("muster backup --to /var/lib/muster/BACKUP"));
  const backup = `${work}/claims/${pods[0].hostname}/BACKUP`;
  fs.renameSync(backup, `${work}/BACKUP`);
  for (const pod of pods) await runtime.deletePod(pod);
  fs.rmSync(`${work}/claims`, { recursive: true });
  pods = await startPods([0, 1, 2]);
  fs.renameSync(`${work}/BACKUP`, backup);
  const manual = fs.readFileSync(deployFile("../../docs/guides/containers.md"), "utf8");
  const [, restore] = manual.match(/'(muster restore [^']*)'/);
  await succeeds(pods[0].exec(`cd /var/lib/muster; ${restore}`));
  for (const pod of pods) await lists(pod, "Page the vendor");
  console.log("kubernetes.yaml: first start, new addresses, lost volume, scaling, restore passed");
}

try {
  compareProxyRules();
  await runtime.open();
  await testCompose();
  await testKubernetes();
} catch (error) {
  console.log(runtime.output, error);
  process.exit(1);
}
process.exit(0); // The end of the PID namespace stops the remaining containers.
