// A webhook receiver for webhooks_test.cc that verifies requests with the standardwebhooks package.
// Arguments: the folder that has the package, a folder for switches, and the secrets that must each
// verify a request. It answers 500 while the second folder has a file named "down".
import { Buffer } from "node:buffer";
import console from "node:console";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import process from "node:process";

const [packages, switches, ...secrets] = process.argv.slice(2);
const { Webhook } = createRequire(`${packages}/`)("standardwebhooks");

function verifies(secret, body, headers) {
  try {
    new Webhook(secret).verify(body, headers);
    return true;
  } catch {
    return false;
  }
}

const server = createServer(async (request, response) => {
  const body = Buffer.concat(await request.toArray()).toString();
  const genuine =
    request.headers["content-type"] === "application/json" &&
    secrets.every((secret) => verifies(secret, body, request.headers)) &&
    !verifies(secrets[0], `${body} `, request.headers);
  const down = existsSync(`${switches}/down`);
  const { type, data } = JSON.parse(body);
  const verdict = !genuine ? "forged" : down ? "refused" : "verified";
  console.log(`${verdict} ${request.url} ${type} ${data.task?.text} ${request.headers["webhook-id"]}`);
  response.writeHead(verdict === "verified" ? 204 : 500).end();
});
server.listen(0, "127.0.0.1", () => console.log(`port ${server.address().port} is open`));
