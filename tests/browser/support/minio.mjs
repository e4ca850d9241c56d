// A MinIO server on loopback, with a bucket that anyone can read, and one for backups.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { require } from "./browser.mjs";
import { Child } from "./child.mjs";
import { freeAddress } from "./providers.mjs";
import { until } from "./waiting.mjs";

const KEYS = { accessKeyId: "muster", secretAccessKey: "made-up-secret" };

export class Minio extends Child {
  static async start(bucket) {
    const minio = new Minio();
    const address = await freeAddress();
    minio.url = `http://${address}`;
    minio.spawn("env", [
      `HOME=${minio.folder}`,
      `MINIO_ROOT_USER=${KEYS.accessKeyId}`,
      `MINIO_ROOT_PASSWORD=${KEYS.secretAccessKey}`,
      ...["MINIO_BROWSER=off", "MINIO_UPDATE=off", "MINIO_CALLHOME_ENABLE=off"],
      ...["minio", "server", "--quiet", "--address", address, join(minio.folder, "data")],
    ]);
    const health = `${minio.url}/minio/health/cluster`;
    await until("MinIO", () => fetch(health).then(({ ok }) => ok, () => false));
    await minio.#put("/backups", "");
    await minio.#put(`/${bucket}`, "");
    const Resource = `arn:aws:s3:::${bucket}/*`;
    const Statement = [{ Effect: "Allow", Principal: "*", Action: "s3:GetObject", Resource }];
    await minio.#put(`/${bucket}?policy`, JSON.stringify({ Version: "2012-10-17", Statement }));
    const file = join(minio.folder, "secret");
    writeFileSync(file, KEYS.secretAccessKey, { mode: 0o600 });
    minio.settings = {
      endpoint: minio.url,
      bucket: "backups",
      access_key_id: KEYS.accessKeyId,
      secret_access_key_file: file,
    };
    return minio;
  }

  async #put(path, body) {
    const request = { host: new URL(this.url).host, service: "s3", method: "PUT", path, body };
    const { headers } = require("aws4").sign(request, KEYS);
    const response = await fetch(this.url + path, { method: "PUT", headers, body: body || null });
    assert.ok(response.ok, await response.text());
  }
}
