// A minimal container runtime for tests, made of namespaces, a bridge and a DNS server.
//
// The caller must be root in a private network and mount namespace; see stack.sh. Each pod has its
// own address and host name, and each container its own mounts.
import { execFile, spawn } from "node:child_process";
import dgram from "node:dgram";
import { once } from "node:events";
import fs from "node:fs";
import path from "node:path";
import { promisify } from "node:util";

const subnet = "10.89.0";
const quote = (word) => `'${word.replaceAll("'", `'\\''`)}'`;
const shell = (script) => promisify(execFile)("sh", ["-ec", script]);

// Answers an A query with every address of the name. Other types get an empty answer.
function dnsAnswer(query, addressesOf) {
  const labels = [];
  let end = 12;
  for (; query[end] !== 0; end += query[end] + 1) {
    labels.push(query.toString("latin1", end + 1, end + 1 + query[end]));
  }
  const known = addressesOf(labels.join(".").toLowerCase());
  const addresses = query.readUInt16BE(end + 1) === 1 ? known : [];
  const header = [query[0], query[1], 0x85, known.length > 0 ? 0x80 : 0x83];
  const counts = [0, 1, 0, addresses.length, 0, 0, 0, 0];
  const records = addresses.flatMap((address) =>
    [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...address.split(".").map(Number)]);
  return Buffer.from([...header, ...counts, ...query.subarray(12, end + 5), ...records]);
}

export class Runtime {
  #pods = new Set();
  #lastHost = 1;
  output = "";

  constructor(folder) {
    this.folder = folder;
  }

  async open() {
    await shell(`mount -t tmpfs tmpfs /run; ip link set lo up; ip link add pods type bridge
      ip address add ${subnet}.1/24 dev pods; ip link set pods up`);
    fs.writeFileSync(`${this.folder}/resolv.conf`, `nameserver ${subnet}.1\n`);
    const addressesOf = (name) =>
      [...this.#pods].filter((pod) => pod.names.includes(name)).map((pod) => pod.address);
    const dns = dgram.createSocket("udp4");
    dns.on("message", (query, from) =>
      dns.send(dnsAnswer(query, addressesOf), from.port, from.address));
    await once(dns.bind(53, `${subnet}.1`), "listening");
  }

  // Creates a pod with an address that no earlier pod had.
  async createPod(hostname, names) {
    const id = `pod${++this.#lastHost}`;
    const pod = { id, hostname, names, address: `${subnet}.${this.#lastHost}`, processes: [] };
    await shell(`ip netns add ${id}; ip link add ${id} type veth peer name eth0 netns ${id}
      ip link set ${id} master pods up
      nsenter --net=/run/netns/${id} sh -ec \
        'ip link set lo up; ip address add ${pod.address}/24 dev eth0; ip link set eth0 up'`);
    this.#pods.add(pod);
    return pod;
  }

  async deletePod(pod) {
    this.#pods.delete(pod);
    for (const { child } of pod.processes) {
      if (child.exitCode === null) process.kill(-child.pid, "SIGKILL");
    }
    await Promise.all(pod.processes.map(({ exit }) => exit));
  }

  // Returns the directory of a volume. As in Docker, a new one takes its owner from the image.
  volume(name, image, target) {
    const source = `${this.folder}/${name}`;
    if (fs.mkdirSync(source, { recursive: true }) && image.root) {
      const { uid, gid } = fs.statSync(image.root + target);
      fs.chownSync(source, uid, gid);
    }
    return source;
  }

  // Starts a container and returns a promise of its exit code. An image with a `root` supplies a
  // read-only file system and the user. Without one, the container runs this machine's programs.
  run(pod, { image, command, env = {}, mounts = [] }, input = "") {
    const root = image.root ?? "";
    const script = [`hostname ${pod.hostname}`];
    if (root) {
      script.push(`mount --bind ${quote(root)} ${quote(root)}`,
        `mount --rbind /dev ${quote(root)}/dev`, `mount -t proc proc ${quote(root)}/proc`);
    }
    const scratch = root ? ["/run"] : ["/run", "/var/lib", "/usr/local/etc"];
    script.push(...scratch.map((folder) => `mount -t tmpfs tmpfs ${quote(root + folder)}`));
    const resolver = { source: `${this.folder}/resolv.conf`, target: "/etc/resolv.conf" };
    for (const { source, target, readOnly } of [resolver, ...mounts]) {
      const at = quote(root + target);
      script.push(fs.statSync(source).isDirectory() ? `mkdir -p ${at}`
        : `[ -e ${at} ] || install -D /dev/null "$(realpath -m ${at})"`);
      script.push(`mount --bind ${readOnly ? "-o ro" : ""} ${quote(source)} ${at}`);
    }
    if (root) script.push(`mount -o remount,bind,ro ${quote(root)}`);
    const words = [
      ...(root ? ["chroot", `--userspec=${image.user}`, root] : []), "/usr/bin/env", "-i",
      ...Object.entries({ ...image.env, ...env }).map((pair) => pair.join("=")),
      root ? command[0] : path.basename(command[0]), ...command.slice(1)];
    script.push(`exec ${words.map(quote).join(" ")}`);

    const child = spawn("nsenter", [`--net=/run/netns/${pod.id}`, "unshare", "--mount", "--uts",
      "--pid", "--fork", "sh", "-ec", script.join("\n")], { detached: true });
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (text) => (this.output += `[${pod.hostname}] ${text}`));
    }
    child.stdin.on("error", () => {}).end(input);
    const exit = once(child, "close").then(([code]) => code);
    pod.processes.push({ child, exit });
    return exit;
  }
}
