// AWS on loopback: moto behind a proxy that records which role signed each request, and an
// instance metadata service.
import { once } from "node:events";
import http from "node:http";
import { buffer } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { until } from "../support.mjs";
import { run, serve } from "./processes.mjs";

export const endpoint = "http://127.0.0.1:4566";
export const metadataEndpoint = "http://127.0.0.1:1338";
const moto = "http://127.0.0.1:5000";

const clientVariables = { ...process.env, AWS_ENDPOINT_URL: endpoint, AWS_MAX_ATTEMPTS: "1" };
export const operatorVariables = {
  ...clientVariables,
  AWS_ACCESS_KEY_ID: "operator",
  AWS_SECRET_ACCESS_KEY: "operator",
  AWS_REGION: "eu-west-1",
  AWS_EC2_METADATA_DISABLED: "true",
  AWS_ENDPOINT_URL_S3_CONTROL: "http://localhost:4566",
};
export const instanceVariables = {
  ...clientVariables,
  AWS_EC2_METADATA_SERVICE_ENDPOINT: metadataEndpoint,
};

// Each has {service, method, url, role, session, status}.
export const requests = [];
const sessions = new Map();
const bucketPolicies = new Map();

export const variablesOf = (keys) => ({
  ...operatorVariables,
  AWS_ACCESS_KEY_ID: keys.AccessKeyId,
  AWS_SECRET_ACCESS_KEY: keys.SecretAccessKey,
  AWS_SESSION_TOKEN: keys.SessionToken,
});

export async function aws(words, env = operatorVariables) {
  return JSON.parse((await run(["aws", "--output", "json", ...words], { env })) || "null");
}

export const assume = async (arn, session, env) =>
  aws(["sts", "assume-role", "--role-arn", arn, "--role-session-name", session], env);

// From now on, moto checks each request's signature and its role's policies.
export const enforcePolicies = () =>
  fetch(`${moto}/moto-api/reset-auth`, { method: "POST", body: "0" });

async function forward(request, response) {
  const { method, url, headers } = request;
  let body = await buffer(request);
  // A bucket's policy requires TLS, which moto does not evaluate. It is kept here instead.
  if (method === "PUT" && /\?policy=?$/.test(url)) {
    bucketPolicies.set(url, body);
    return response.writeHead(204).end();
  }
  if (method === "GET" && bucketPolicies.has(url)) return response.end(bucketPolicies.get(url));
  // AWS accepts a trail's name or its ARN, but moto only the name.
  if (headers["x-amz-target"]?.endsWith(".StartLogging")) {
    body = Buffer.from(body.toString().replace(/arn:[^"]*:trail\//, ""));
  }
  if (headers["content-length"]) headers["content-length"] = body.length;
  const outgoing = http.request(moto + url, { method, headers, agent: false }).end(body);
  const [answer] = await once(outgoing, "response");
  const content = await buffer(answer);

  const [, key, service] = headers.authorization.match(/Credential=(\w+)\/\d+\/[^/]+\/([^/]+)/);
  requests.push({ service, method, url, status: answer.statusCode, ...sessions.get(key) });
  const issued = service === "sts" && content.toString().match(/<AccessKeyId>(\w+)/);
  if (issued) {
    const form = new URLSearchParams(body.toString());
    const role = form.get("RoleArn").split("/").at(-1);
    sessions.set(issued[1], { role, session: form.get("RoleSessionName") });
  }
  response.writeHead(answer.statusCode, answer.headers).end(content);
}

const listen = (url, handler) =>
  once(http.createServer(handler).listen(new URL(url).port, "127.0.0.1"), "listening");

export async function startCloud(log, imagesFile) {
  const env = { ...process.env, MOTO_AMIS_PATH: imagesFile };
  const program = fileURLToPath(new URL("run_moto.py", import.meta.url));
  serve(["python", program, "-H", "127.0.0.1", "-p", new URL(moto).port], log, { env });
  await listen(endpoint, (request, response) =>
    forward(request, response).catch((error) => response.destroy(error)));
  await until("moto answers", async () => (await fetch(`${moto}/moto-api/`)).ok);
}

// Serves a session of the role `arn` over IMDSv2, as EC2 does for an instance profile.
export async function startMetadataService(arn) {
  const session = await assume(arn, "i-0123456789abcdef0");
  const { SessionToken, ...keys } = session.Credentials;
  const roles = "/latest/meta-data/iam/security-credentials/";
  const name = arn.split("/").at(-1);
  const documents = {
    [roles]: name,
    [roles + name]: JSON.stringify({ Code: "Success", ...keys, Token: SessionToken }),
  };
  await listen(metadataEndpoint, ({ method, url, headers }, response) => {
    const lifetime = headers["x-aws-ec2-metadata-token-ttl-seconds"];
    if (method === "PUT" && url === "/latest/api/token" && lifetime) return response.end("token");
    if (headers["x-aws-ec2-metadata-token"] !== "token") return response.writeHead(401).end();
    response.writeHead(url in documents ? 200 : 404).end(documents[url]);
  });
  return session;
}
