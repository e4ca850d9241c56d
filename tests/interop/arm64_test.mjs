// The archive for arm64 under qemu. No worker is tried: the kernel cannot start one without qemu.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import {
  assertPagesOverHttps, bundleAndUnpack, DEBIAN_AUTHORITIES, PROGRAM, Root,
} from "./archive.mjs";
import { run, sourcePath } from "./support.mjs";

test("the archive for arm64 pages from an empty root", async (t) => {
  const unpacked = await bundleAndUnpack(...["build/arm64", "build/roots/arm64"].map(sourcePath));
  assert.match(unpacked, /-linux-arm64$/);
  const root = await Root.create();
  await run("cp", ["-RL", `${unpacked}/opt`, "/usr/bin/qemu-aarch64-static", root.path]);
  root.command = ["/qemu-aarch64-static", PROGRAM];
  await root.muster("setup", "--no-slack");
  // qemu can refuse the default map of 64 GiB.
  const file = `${root.path}/var/lib/muster/config.json`;
  const config = JSON.parse(readFileSync(file, "utf8"));
  writeFileSync(file, JSON.stringify({ ...config, store: { map_bytes: 2 ** 28 } }));
  await assertPagesOverHttps(t, root, DEBIAN_AUTHORITIES);
});
