// The release archive in an empty root, in one with glibc 2.28, and installed on Debian 13.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { test } from "node:test";
import {
  assertPagesOverHttps, bundleAndUnpack, DEBIAN_AUTHORITIES, PROGRAM, Root,
} from "./archive.mjs";
import { run, sourcePath } from "./support.mjs";

const unpacked = await bundleAndUnpack(dirname(process.env.MUSTER));

async function setUpWithoutInstaller(system) {
  const root = await Root.create(system);
  await run("cp", ["-al", `${unpacked}/opt`, root.path]);
  await root.muster("setup", "--no-slack");
  return root;
}

test("the archive has the licenses of its libraries, and refuses one under the GPL", async () => {
  const read = (name) => readFileSync(`${unpacked}/opt/muster/share/licenses/${name}`, "utf8");
  assert.match(read("README.txt"), /^libc6 +glibc=\S+ +LGPL/m);
  assert.match(read("liblmdb0.txt"), /OpenLDAP/);
  assert.doesNotMatch(readdirSync(`${unpacked}/opt/muster/lib`).join(), /x265|heif|readline/);
  const words = ["", `${unpacked}.refused`, "x86_64-linux-gnu/libreadline.so.8"];
  await assert.rejects(run(sourcePath("node/deploy/archive/licenses.sh"), words), /under the GPL/);
});

test("it pages from an empty root, where its other programs run too", async (t) => {
  const root = await setUpWithoutInstaller();
  await assertPagesOverHttps(t, root, DEBIAN_AUTHORITIES);
  const piped = (command, input) =>
    root.outside(`env -i /usr/sbin/chroot . ${PROGRAM} ${command} ${input}`);
  assert.match(await piped("demo", "<<<$'1> /ir add disk full\\n3> /ir list'"), /#1 disk full/);
  const heic = sourcePath("tests/fuzz/corpus/picture/tiles-rotated.heic");
  assert.match(await piped("picture-worker", `<'${heic}'`), /need libheif/);
  assert.match(await root.muster("bench", "--help"), /requests/);
  assert.match(await root.inside(`${PROGRAM}-sim`, "--seed", "7", "--minutes", "0.1"), /seed 7/i);
});

test("it pages beside glibc 2.28, with the authorities where RHEL has them", async (t) => {
  const system = `${process.env.INTEROP_TOOLS}/env/x86_64-conda-linux-gnu/sysroot`;
  const root = await setUpWithoutInstaller(system);
  assert.match(await root.inside("/lib64/libc.so.6"), /version 2\.28/);
  await assertPagesOverHttps(t, root, "/etc/pki/tls/certs/ca-bundle.crt");
});

test("on Debian 13", async (t) => {
  const root = await Root.create(sourcePath("build/roots/debian13/root"));
  await run("cp", ["-a", unpacked, `${root.path}/tmp/the archive`]);
  const installer = "/tmp/the archive/install.sh";

  await t.test("the installer explains why it refuses, and installs nothing", async () => {
    await assert.rejects(root.inside(installer, "--force"), /unknown argument '--force'/);
    await assert.rejects(root.inside("setpriv", "--reuid=65534", installer), /needs root/);
    await assert.rejects(root.inside("linux32", installer), /is for x86_64, and this machine/);
    for (const [change, undo, reason] of [
      ["touch usr/bin/muster", "rm usr/bin/muster", /another installation/],
      ["mkdir -p opt/muster/other", "rm -r opt/muster", /something else/],
      ["truncate -s +1 tmp/*/LICENSE", "truncate -s -1 tmp/*/LICENSE", /damaged/],
    ]) {
      await root.outside(change);
      await assert.rejects(root.inside(installer), reason);
      await root.outside(undo);
    }
    assert.ok(!existsSync(`${root.path}/opt/muster`));
  });

  await t.test("one command installs and sets up a peer, which pages", async (t) => {
    await root.outside("mkdir -p opt/muster/.new/lib"); // As after an interrupted attempt.
    assert.match(await root.inside(installer, "setup", "--no-slack"), /\/ui\/#\/link\//);
    root.command = ["setpriv", "--reuid=muster", "--regid=muster", "--clear-groups", "muster"];
    await assertPagesOverHttps(t, root, DEBIAN_AUTHORITIES);
  });

  await t.test("an upgrade removes the old files, and keeps the data", async (t) => {
    await root.outside("touch opt/muster/lib/libold.so");
    await root.inside(installer);
    assert.ok(!existsSync(`${root.path}/opt/muster/lib/libold.so`));
    await root.serve(t);
    assert.match(await root.muster("alerts", "list"), /is full/);
  });
});
