// Valid requests compile against the types that openapi-typescript generates with its defaults.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { shell, sourcePath } from "./support.mjs";

const cwd = process.env.INTEROP_TOOLS;
const REQUESTS = `
  api.POST("/incidents", { body: { title: "Checkout is down" } });
  api.POST("/alerts/{source}", { params: { path: { source: "generic" } }, body: { title: "A" } });
  api.POST("/alerts/alertmanager", { body: { groupKey: "g", alerts: [{ labels: { a: "b" } }] } });
  api.POST("/alerts/{source}", { params: { path: { source: "pinger" } }, body: { up: false } });
  api.POST("/alerts/heartbeats/{name}", { params: { path: { name: "backup" } }, body: { ok: 1 } });
  api.POST("/configuration", { body: { services: { shop: { policy: "ops" } } } });`;

function compile(requests) {
  writeFileSync(
    join(cwd, "client.mts"),
    `import createClient from "openapi-fetch";
    import type { paths } from "./api.js";
    const api = createClient<paths>();${requests}`,
  );
  const tsc = "node_modules/typescript-7/bin/tsc --strict --noEmit --module nodenext client.mts";
  return shell(`${tsc} || true`, { cwd });
}

test("valid requests compile, and an invalid one does not", async () => {
  const document = sourcePath("docs/openapi.yaml");
  await shell(`node_modules/.bin/openapi-typescript ${document} -o api.d.ts`, { cwd });
  assert.equal(await compile(REQUESTS), "");
  assert.match(await compile('api.POST("/incidents", { body: {} });'), /'title' is missing/);
});
