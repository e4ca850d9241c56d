// Builds container images from this machine's programs, which needs no registry and no download.
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { podman } from "./podman.mjs";
import { readDeployFile } from "./support.mjs";

const shell = (script, ...words) =>
  execFileSync("sh", ["-ec", script, "sh", ...words], { encoding: "utf8" });
const paths = (text) => text.match(/(?<=^|\s)\/\S+(?= \(|$)/gm) ?? [];
const installed = (name) => shell('command -v "$1"', name).trim();

/**
 * @param {string} root Receives the files.
 * @param {string[]} programs Copied to /usr/bin.
 * @param {string[]} [libraries] Those that the programs load at run time.
 */
function copyWithLibraries(root, programs, libraries = []) {
  const linked = paths(shell('ldd "$@"', ...programs, ...libraries))
    .filter((file) => !file.endsWith(":"));
  const copies = [...programs.map((file) => [file, `/usr/bin/${path.basename(file)}`]),
    ...[...new Set([...linked, ...libraries])].map((file) => [file, file])];
  for (const [from, to] of copies) {
    fs.mkdirSync(path.dirname(root + to), { recursive: true });
    fs.copyFileSync(from, root + to);
  }
}

/**
 * @param {string} root
 * @param {string} name
 * @param {string[]} instructions In the syntax of a Containerfile.
 */
async function importImage(root, name, instructions) {
  shell('tar -C "$1" -cf "$1.tar" .', root);
  const changes = ["ENV PATH=/usr/bin", ...instructions].map((line) => `--change=${line}`);
  await podman(["import", ...changes, `${root}.tar`, `localhost/${name}`]);
  shell('rm -r "$1" "$1.tar"', root);
}

/**
 * Builds an image with the user, variables, entry point and directories of the Containerfile's last
 * stage.
 * @param {string} root A directory that does not exist yet.
 * @param {string} name
 * @param {string} muster The program.
 */
export async function buildMusterImage(root, name, muster) {
  const stages = readDeployFile("Containerfile").replaceAll("\\\n", "").split(/^FROM /m);
  const containerfile = stages.at(-1);
  const [heif] = paths(shell("ldconfig -p | grep -F libheif.so.1"));
  const plugins = paths(shell('find "$1" -name "*.so" 2>/dev/null || true',
    `${fs.realpathSync(path.dirname(heif))}/libheif`));
  copyWithLibraries(root, [muster, ...["sh", "bash", "grep", "rm"].map(installed)],
    [heif, ...plugins]);
  shell(containerfile.match(/install -d .*/)[0].replaceAll(" /", ' "$1"/'), root);
  const variables = containerfile.match(/^ENV (.*)/m)[1].split(" ").map((pair) => `ENV ${pair}`);
  await importImage(root, name,
    [...variables, ...containerfile.match(/^(USER|WORKDIR|ENTRYPOINT|CMD) .*/gm)]);
}

/**
 * @param {string} root A directory that does not exist yet.
 * @param {string} name
 */
export async function buildProxyImage(root, name) {
  copyWithLibraries(root, [installed("haproxy")]);
  await importImage(root, name, ["USER 99:99"]); // The user of the official image.
}
