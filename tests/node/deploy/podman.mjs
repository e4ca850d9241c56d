// Runs containers under podman, on one network with podman's DNS and no route to anywhere else.
// stack.sh provides the private namespaces and podman's configuration.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import net from "node:net";
import { promisify } from "node:util";

/**
 * @typedef {object} Container
 * @property {string} image
 * @property {string} hostname
 * @property {string[]} [names] DNS names. A container without any has no network.
 * @property {string[]} [entrypoint] Replaces that of the image.
 * @property {string[]} [command]
 * @property {Record<string, string>} [env]
 * @property {string[]} volumes In the form SOURCE:TARGET[:OPTIONS].
 * @property {string[]} [flags] Further options of `podman run`.
 *
 * @typedef {{id: string, hostname: string, address: string, pid: number}} Running
 */

const subnet = "10.89.0";
let lastHost = 1;

/** The output of all containers that have been removed. */
export let removedOutput = "";

/**
 * Returns the output of podman, and throws if it fails.
 * @param {string[]} words
 * @param {string | Buffer} [input]
 */
export async function podman(words, input = "") {
  const call = promisify(execFile)("podman", words, { maxBuffer: Infinity });
  call.child.stdin.on("error", () => {}).end(input);
  return call;
}

export const createNetwork = () =>
  podman(["network", "create", "--internal", `--subnet=${subnet}.0/24`, "stack"]);

/** @param {Container} container */
function runArguments({ image, hostname, names, entrypoint, command, env, volumes, flags }) {
  const network = names ? [
    "--network=stack", `--ip=${subnet}.${++lastHost}`, // No address is used twice.
    ...names.map((name) => `--network-alias=${name}`)] : ["--network=none"];
  return [
    "--pull=never", `--hostname=${hostname}`, ...network,
    // Unlike Docker and Kubernetes, podman would add writable directories to a read-only root.
    "--read-only-tmpfs=false",
    // These keep the container within the cgroup and the resource limits of the test.
    "--cgroups=no-conmon", "--cgroup-parent=.", "--ulimit=host",
    ...(entrypoint ? [`--entrypoint=${JSON.stringify(entrypoint)}`] : []),
    ...Object.entries(env ?? {}).map(([name, value]) => `--env=${name}=${value}`),
    ...volumes.map((volume) => `--volume=${volume}`), ...(flags ?? []), image, ...(command ?? [])];
}

/**
 * Runs a container to its end, and throws if it fails.
 * @param {Container} container
 */
export const run = (container) => podman(["run", "--rm", ...runArguments(container)]);

/**
 * @param {Container} container
 * @returns {Promise<Running>}
 */
export async function start(container) {
  const id = (await podman(["run", "--detach", ...runArguments(container)])).stdout.trim();
  const [{ State, NetworkSettings }] = JSON.parse((await podman(["inspect", id])).stdout);
  const address = NetworkSettings.Networks.stack.IPAddress;
  return { id, hostname: container.hostname, address, pid: State.Pid };
}

/**
 * @param {Running} container
 * @param {string[]} command
 * @param {string | Buffer} [input]
 */
export const exec = ({ id }, command, input) =>
  podman(["exec", "--interactive", id, ...command], input);

export async function allContainers() {
  const { stdout } = await podman(["ps", "--all", "--quiet"]);
  return stdout.split("\n").filter(Boolean).map((id) => ({ id }));
}

/**
 * Kills and removes containers. Their volumes remain.
 * @param {{id: string, hostname?: string}[]} containers
 */
export const remove = (containers) => Promise.all(containers.map(async ({ id, hostname }) => {
  const { stdout, stderr } = await podman(["logs", id]);
  removedOutput += `--- ${hostname ?? id}\n${stdout}${stderr}`;
  await podman(["rm", "--force", "--time=0", id]);
}));

/**
 * Checks with the kernel that a container is unprivileged and can write only to `writable`.
 * @param {Running} container
 * @param {string} user
 * @param {string[]} writable
 */
export function assertConfined({ pid }, user, writable) {
  const read = (name) => fs.readFileSync(`/proc/${pid}/${name}`, "utf8");
  const field = (name) => read("status").match(`\n${name}:\t(\\w+)`)[1];
  assert.equal(`${field("Uid")}:${field("Gid")}`, user);
  assert.equal(BigInt(`0x${field("CapBnd")}`), 0n, "it can gain capabilities");
  assert.equal(field("NoNewPrivs"), "1");
  assert.equal(field("Seccomp"), "2", "it has no seccomp filter");
  const ofEngine = /^\/(dev|proc|sys|etc\/(hosts|hostname|resolv.conf)|run\/.containerenv)\b/;
  const mounts = read("mountinfo").trim().split("\n").map((line) => line.split(" "))
    .filter(([, , , , target, options]) => options.startsWith("rw") && !ofEngine.test(target));
  assert.deepEqual(mounts.map((fields) => fields[4]), writable);
}

/**
 * Forwards the connections of a server to another address.
 * @param {net.Server} server
 * @param {number} port
 * @param {string} host
 */
export const forward = (server, port, host) => server.on("connection", (client) => {
  const upstream = net.connect(port, host);
  client.on("error", () => upstream.destroy()).pipe(upstream);
  upstream.on("error", () => client.destroy()).pipe(client);
});

/**
 * Makes a loopback port of the test available on the loopback address of a container, as a sidecar
 * would. Muster speaks plain HTTP only there.
 * @param {Running} container
 * @param {number} port
 */
export async function shareLoopbackPort({ pid }, port) {
  const script = `const server = net.createServer().listen(${port}, "127.0.0.1",
    () => process.send("listening", server, () => process.exit()))`;
  const child = spawn("nsenter", [`--net=/proc/${pid}/ns/net`, process.execPath, "-e", script],
    { stdio: ["ignore", "inherit", "inherit", "ipc"] });
  const [, server] = await once(child, "message");
  forward(server, port, "127.0.0.1");
}
