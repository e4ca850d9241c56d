// Single sign-on through Debian's Glewlwyd, with a client secret that needs encoding.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { freePort, newChild, shell, startMuster, until } from "./support.mjs";

const SECRET = "Zm9v+YmFy/cXV4eg==";
const MODULES = "/usr/lib/glewlwyd";
const port = await freePort();
const base = `http://127.0.0.1:${port}`;
const cookies = new Map();

async function visit(url, { method = "GET", body } = {}) {
  const headers = {
    Cookie: [...cookies].map((pair) => pair.join("=")).join("; "),
    "Content-Type": "application/json",
    "X-Muster-CSRF": "1",
  };
  const options = { method, headers, body: JSON.stringify(body), redirect: "manual" };
  const response = await fetch(url, options);
  assert.ok(response.status < 400, `${url}: ${response.status} ${await response.clone().text()}`);
  const [, name, value] = response.headers.get("set-cookie")?.match(/^([^=]+)=([^;]*)/) ?? [];
  if (name) cookies.set(name, value);
  return response;
}

const api = (path, body, method = "POST") => visit(`${base}/api/${path}`, { method, body });
const follow = async (url) => (await visit(url)).headers.get("location");

async function startGlewlwyd(callback) {
  const server = newChild();
  const [database, file] = ["db", "conf"].map((name) => join(server.folder, name));
  await shell(`sqlite3 ${database} </usr/share/dbconfig-common/data/glewlwyd/install/sqlite3`);
  writeFileSync(
    file,
    `port=${port}; bind_address="127.0.0.1"; external_url="${base}"; login_url="login.html";
    api_prefix="api"; log_mode="console"; cookie_secure=0; admin_scope="g_admin";
    profile_scope="g_profile"; database={type="sqlite3"; path="${database}";};
    user_module_path="${MODULES}/user"; client_module_path="${MODULES}/client";
    user_auth_scheme_module_path="${MODULES}/scheme"; plugin_module_path="${MODULES}/plugin";`,
  );
  server.spawn("glewlwyd", ["-c", file]);
  const admin = { username: "admin", password: "password" };
  await until("Glewlwyd", () => api("auth/", admin).catch(() => null));
  const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const parameters = {
    ...{ iss: `${base}/api/oidc`, "jwt-type": "rsa", "jwt-key-size": "256" },
    key: privateKey.export({ type: "pkcs8", format: "pem" }),
    cert: publicKey.export({ type: "spki", format: "pem" }),
    ...{ "access-token-duration": 3600, "refresh-token-duration": 3600, "code-duration": 600 },
    ...{ "auth-type-code-enabled": true, "auth-type-id-token-enabled": true },
    ...{ "pkce-allowed": true, "pkce-required": true, "subject-type": "public" },
    ...{ "email-claim": "mandatory", "allowed-scope": ["openid"] },
  };
  await api("mod/plugin/", { module: "oidc", name: "oidc", parameters });
  await api("client/", {
    ...{ client_id: "muster", password: SECRET, confidential: true, enabled: true, scope: [] },
    ...{ redirect_uri: [callback], authorization_type: ["code"] },
    token_endpoint_auth_method: ["client_secret_basic"],
  });
  await api("user/", {
    ...{ username: "ann", password: "ann-password", email: "ann@example.com", enabled: true },
    scope: ["openid", "g_profile"],
  });
  cookies.clear();
}

test("a person signs in to the console", async () => {
  const { peer } = await startMuster();
  await startGlewlwyd(`${peer.url}/api/v1/oidc/callback`);
  const client_secret_file = join(peer.folder, "oidc-secret");
  writeFileSync(client_secret_file, SECRET, { mode: 0o600 });
  const oidc = { url: `${base}/api/oidc`, client_id: "muster", client_secret_file };
  peer.edit((config) => (config.oidc = { ...oidc, trust_email: true }));
  await until("the new settings", async () => (await peer.call("GET", "/api/v1/sign-in")).oidc);

  // Debian 12's package has no login page.
  await api("auth/", { username: "ann", password: "ann-password" });
  await api("auth/grant/muster", { scope: "openid" }, "PUT");
  const consent = await follow(`${peer.url}/api/v1/oidc/start`);
  const [, link] = (await follow(await follow(`${consent}&g_continue`))).split("#/link/");
  const session = await visit(`${peer.url}/api/v1/session`, { method: "POST", body: { link } });
  assert.equal((await session.json()).user.id, "U0ANN");
});
