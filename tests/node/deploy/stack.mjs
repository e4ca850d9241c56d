// Runs the containers of compose.yaml and kubernetes.yaml under podman, with the commands,
// variables, mounts and security settings that those files specify.
//
// Usage: stack.mjs WORK MUSTER [ARCHIVE]
// The image is loaded from ARCHIVE, or else built around the program MUSTER.
import assert from "node:assert/strict";
import fs from "node:fs";
import { buildMusterImage, buildProxyImage } from "./host_image.mjs";
import { changePicture } from "./persona.mjs";
import {
  allContainers, assertConfined, createNetwork, exec, podman, remove, removedOutput, run, start,
} from "./podman.mjs";
import {
  deployFile, readDeployFile, signingSecret, slashCommand, until, yaml,
} from "./support.mjs";

const [work, muster, archive] = process.argv.slice(2);
const given = { SLACK_SIGNING_SECRET: signingSecret };
function interpolate(_, name, operator, text) {
  if (!name) return "$";
  if (operator === "+") return given[name] ? text : "";
  return given[name] ?? (text || '""');
}
const { services } = yaml.load(readDeployFile("compose.yaml")
  .replace(/\$\$|\$\{(\w+):([-+])(.*?)\}/g, interpolate));
const manifest = readDeployFile("kubernetes.yaml");
const set = yaml.loadAll(manifest).find(({ kind }) => kind === "StatefulSet");
const podSpec = set.spec.template.spec;
const user = readDeployFile("Containerfile").match(/^USER (.*)/m)[1];

// Docker and the kubelet mount an empty folder if the operator has no settings.
const noSettings = `${work}/secrets/muster-settings`;
fs.mkdirSync(noSettings, { recursive: true });

const task = "Replace the disk";
const slackAddress = (pod) => `${pod.address}:8080`;
const readiness = async (pod) => (await fetch(`http://${slackAddress(pod)}/readyz`)).text();
const reaches = (pod, state) =>
  until(`${pod.hostname} is ${state}`, async () => (await readiness(pod)) === `${state}\n`);
const adds = (pod, text) => until(`${pod.hostname} adds a task`,
  async () => (await slashCommand(slackAddress(pod), `add ${text}`, text)).includes(text));
const lists = (pod, text) => until(`${pod.hostname} lists "${text}"`,
  async () => (await slashCommand(slackAddress(pod), "list")).includes(text));

/**
 * @param {Record<string, string>} env
 * @param {import("./persona.mjs").Additions} [additions]
 */
function withAdditions(env, additions) {
  if (!additions) return env;
  return { ...env, ...additions.env, MUSTER_SETTINGS: JSON.stringify(additions.settings) };
}

/** @param {Promise<import("./podman.mjs").Running>[]} starting */
async function readyPeers(starting) {
  const peers = await Promise.all(starting);
  for (const peer of peers) {
    await reaches(peer, "ready");
    assertConfined(peer, user, ["/var/lib/muster"]);
  }
  return peers;
}

/** @returns {import("./podman.mjs").Container} */
function composeContainer(name, additions) {
  const service = services[name];
  const each = (flag, values = []) => values.map((value) => `--${flag}=${value}`);
  const aliases = service.networks?.default.aliases ?? [];
  return {
    image: service.image,
    hostname: service.hostname ?? name,
    names: service.network_mode === "none" ? undefined : [name, ...aliases],
    entrypoint: service.entrypoint,
    command: service.command,
    env: withAdditions(service.environment, additions),
    volumes: service.volumes.map((volume) =>
      volume.replace("./settings", noSettings).replace(/^\.\/[^:]*/, deployFile)),
    flags: [
      `--read-only=${service.read_only ?? false}`, `--privileged=${service.privileged ?? false}`,
      ...each("user", service.user && [service.user]), ...each("cap-drop", service.cap_drop),
      ...each("cap-add", service.cap_add), ...each("security-opt", service.security_opt)],
  };
}

async function testCompose() {
  const healthCheck = services["muster-0"].healthcheck.test.slice(1);
  const startPeers = async (additions) => {
    await run(composeContainer("init"));
    return readyPeers([0, 1, 2].map((n) => start(composeContainer(`muster-${n}`, additions))));
  };

  let peers = await startPeers();
  const proxy = await start(composeContainer("haproxy"));
  await exec(peers[0], healthCheck);
  await adds(proxy, task);
  for (const peer of peers) await lists(peer, task);
  await until("HAProxy serves the console",
    async () => (await fetch(`http://${proxy.address}:8081/ui/`)).ok);

  // HAProxy keeps running while the peers move to new addresses.
  await remove(peers);
  peers = await startPeers();
  await lists(proxy, task);

  await remove(peers);
  peers = await changePicture(muster, startPeers);
  const { stdout } = await podman(["logs", peers[0].id]);
  assert.match(stdout, /info listening: muster-0/);
  await exec(peers[0], ["grep", "info listening: muster-0", "muster.log"]);

  const operator = await podman(["volume", "inspect", "--format={{.Mountpoint}}", "operator"]);
  await exec(peers[0], ["muster", "peers", "drain", "muster-1", "--operator-key", "-"],
    fs.readFileSync(`${operator.stdout.trim()}/operator.key`));
  await reaches(peers[1], "draining");
  await assert.rejects(exec(peers[1], healthCheck), { code: 1 });
  await remove([...peers, proxy]);
  console.log("compose.yaml: first start, HAProxy, new addresses, picture and drain passed");
}

/** Translates the security context and the memory limit of a Kubernetes container. */
function kubernetesFlags({ securityContext, resources }) {
  const {
    runAsNonRoot, runAsUser, runAsGroup, fsGroup, fsGroupChangePolicy, seccompProfile,
    allowPrivilegeEscalation, readOnlyRootFilesystem, capabilities, ...unknown
  } = { ...podSpec.securityContext, ...securityContext };
  assert.deepEqual(unknown, {}, "this test does not apply these settings yet");
  assert.ok(runAsNonRoot && fsGroupChangePolicy);
  return [
    `--user=${runAsUser}:${runAsGroup}`, `--group-add=${fsGroup}`,
    `--read-only=${readOnlyRootFilesystem ?? false}`,
    `--memory=${resources.limits.memory.replace(/i$/, "")}`,
    ...(capabilities?.drop ?? []).map((name) => `--cap-drop=${name}`),
    ...(capabilities?.add ?? []).map((name) => `--cap-add=${name}`),
    ...(allowPrivilegeEscalation === false ? ["--security-opt=no-new-privileges"] : []),
    ...(seccompProfile?.type === "RuntimeDefault" ? [] : ["--security-opt=seccomp=unconfined"])];
}

/** Creates a volume as the kubelet does: root owns it, and fsGroup has access. */
function createClaim(name) {
  const claim = `${work}/claims/${name}`;
  fs.mkdirSync(`${claim}/lost+found`, { recursive: true });
  fs.chownSync(claim, 0, podSpec.securityContext.fsGroup);
  fs.chmodSync(claim, 0o2775);
  return claim;
}

// Does what the comment at the top of kubernetes.yaml asks the operator to do.
async function createSecrets() {
  const folder = createClaim("operator");
  await run({
    image: podSpec.containers[0].image, hostname: "operator",
    command: manifest.match(/^# +muster (bootstrap init .*)/m)[1].split(" "),
    volumes: [`${folder}:/var/lib/muster`],
  });
  fs.writeFileSync(`${folder}/signing-secret`, signingSecret);
  fs.writeFileSync(`${folder}/bot-token`, ""); // Without a token, no peer calls Slack.
  for (const [, name, flags] of manifest.matchAll(/kubectl create secret generic (\S+) (.*)/g)) {
    const { defaultMode } = podSpec.volumes.find((v) => v.secret.secretName === name).secret;
    fs.mkdirSync(`${work}/secrets/${name}`, { recursive: true });
    for (const [, file] of flags.matchAll(/--from-file=(\S+)/g)) {
      const copy = `${work}/secrets/${name}/${file}`;
      fs.copyFileSync(`${folder}/${file}`, copy);
      fs.chownSync(copy, 0, podSpec.securityContext.fsGroup);
      fs.chmodSync(copy, String(defaultMode)); // Kubernetes reads 0440 as octal; js-yaml does not.
    }
  }
}

async function startPod(ordinal, additions) {
  const hostname = `${set.metadata.name}-${ordinal}`;
  const claim = createClaim(hostname);
  const volume = ({ name, mountPath, readOnly }) => {
    const secret = podSpec.volumes.find((volume) => volume.name === name)?.secret.secretName;
    return `${secret ? `${work}/secrets/${secret}` : claim}:${mountPath}:${readOnly ? "ro" : "rw"}`;
  };
  const containerOf = (spec) => ({
    image: spec.image, hostname, entrypoint: spec.command, command: spec.args,
    env: withAdditions(Object.fromEntries((spec.env ?? []).map(Object.values)), additions),
    volumes: spec.volumeMounts.map(volume), flags: kubernetesFlags(spec),
  });
  for (const spec of podSpec.initContainers) await run(containerOf(spec));
  const { serviceName } = set.spec;
  const names = [`${hostname}.${serviceName}`, serviceName];
  return start({ ...containerOf(podSpec.containers[0]), names });
}

async function testKubernetes() {
  await createSecrets();
  const startPods = (count, additions) =>
    readyPeers(Array.from({ length: count }, (_, ordinal) => startPod(ordinal, additions)));

  let pods = await startPods(set.spec.replicas);
  await adds(pods[0], task);
  for (const pod of pods) await lists(pod, task);

  // All pods move to new addresses, the first loses its volume, and two pods are added.
  await remove(pods);
  fs.rmSync(`${work}/claims/${pods[0].hostname}`, { recursive: true });
  pods = await startPods(5);
  for (const pod of pods) assert.match(await slashCommand(slackAddress(pod), "list"), RegExp(task));
  await adds(pods[4], "Page the vendor");
  for (const pod of pods) await lists(pod, "Page the vendor");

  // All volumes are lost. The new cluster changes a picture, and the manual's command restores a
  // backup.
  await exec(pods[0], ["muster", "backup", "--to", "BACKUP"]);
  const backup = `${work}/claims/${pods[0].hostname}/BACKUP`;
  fs.renameSync(backup, `${work}/BACKUP`);
  await remove(pods);
  fs.rmSync(`${work}/claims`, { recursive: true });
  pods = await changePicture(muster, (additions) => startPods(set.spec.replicas, additions));
  fs.renameSync(`${work}/BACKUP`, backup);
  const manual = fs.readFileSync(deployFile("../../docs/guides/containers.md"), "utf8");
  await exec(pods[0], ["sh", "-c", manual.match(/'(muster restore [^']*)'/)[1]]);
  for (const pod of pods) await lists(pod, "Page the vendor");
  await remove(pods);
  console.log("kubernetes.yaml: first start, lost volume, scaling, picture and restore passed");
}

try {
  if (archive) await podman(["load", "--input", archive]);
  else await buildMusterImage(`${work}/muster`, services.init.image, muster);
  await buildProxyImage(`${work}/haproxy`, services.haproxy.image);
  await createNetwork();
  await testCompose();
  await testKubernetes();
  assert.match(removedOutput, /info this peer has a new data directory/);
  assert.doesNotMatch(removedOutput, /store was deleted|--accept-restored/);
} catch (error) {
  console.log(error);
  await remove(await allContainers());
  console.log(removedOutput);
  process.exit(1);
}
process.exit(0);
