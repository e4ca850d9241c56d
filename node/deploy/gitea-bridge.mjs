// Keeps a Gitea issue for each follow-up that Muster's webhooks report.
// See docs/guides/webhooks.md.
// Environment: WEBHOOK_SECRET, GITEA_TOKEN, ISSUES_URL and PORT.
import { Buffer } from "node:buffer";
import console from "node:console";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import process from "node:process";
import { Webhook } from "standardwebhooks";

/**
 * @typedef {{id: string, title: string, url: string}} Incident
 * @typedef {{id: string, number: string, text: string, finished: boolean, removed: boolean}} Task
 * @typedef {{type: string, data: {incident: Incident, task: Task | null}}} Payload
 */

const { WEBHOOK_SECRET = "", GITEA_TOKEN = "", ISSUES_URL = "", PORT = "8090" } = process.env;
const STATE_FILE = "issues.json";
const BODY_BYTES_MAX = 1 << 20;
const TITLE_CHARS_MAX = 200; // Gitea keeps 255.
const TIMEOUT_MS = 10_000; // Muster waits for 15 s.

const webhook = new Webhook(WEBHOOK_SECRET);
/** @type {Record<string, number>} Issue numbers by incident and task. */
const issues = existsSync(STATE_FILE) ? JSON.parse(readFileSync(STATE_FILE, "utf8")) : {};

/**
 * @param {string} method
 * @param {string} path
 * @param {object} body
 * @returns {Promise<{number: number}>}
 */
async function tracker(method, path, body) {
  const response = await globalThis.fetch(ISSUES_URL + path, {
    method,
    headers: { authorization: `token ${GITEA_TOKEN}`, "content-type": "application/json" },
    body: JSON.stringify(body),
    signal: globalThis.AbortSignal.timeout(TIMEOUT_MS),
  });
  if (!response.ok) throw new Error(`Gitea answered ${response.status}`);
  return /** @type {{number: number}} */ (await response.json());
}

/** @param {Payload} payload */
async function apply({ type, data: { incident, task } }) {
  if (!type.startsWith("followup.") || task === null) return;
  const key = `${incident.id}/${task.id}`;
  if (!(key in issues)) {
    // Markdown shows indented lines as they are.
    const text = `${incident.title}\n#${task.number} ${task.text}`.replace(/^/gm, "    ");
    const title = [...task.text.replace(/\s+/g, " ")].slice(0, TITLE_CHARS_MAX).join("");
    const body = `Follow-up of <${incident.url}>\n\n${text}`;
    issues[key] = (await tracker("POST", "", { title, body })).number;
    writeFileSync(`${STATE_FILE}.new`, JSON.stringify(issues), { flush: true });
    renameSync(`${STATE_FILE}.new`, STATE_FILE);
  }
  const state = task.finished || task.removed ? "closed" : "open";
  await tracker("PATCH", `/${issues[key]}`, { state });
}

// Two peers can send the same event at once, so events are applied one at a time.
let queue = Promise.resolve();

/**
 * @param {import("node:http").IncomingMessage} request
 * @returns {Promise<number>} The status of the response.
 */
async function handle(request) {
  if (!(Number(request.headers["content-length"]) <= BODY_BYTES_MAX)) return 413;
  const body = Buffer.concat(await request.toArray());
  try {
    webhook.verify(body, /** @type {Record<string, string>} */ (request.headers));
  } catch {
    return 401;
  }
  const done = queue.then(() => apply(JSON.parse(body.toString())));
  queue = done.catch(() => {});
  await done;
  return 204;
}

createServer(async (request, response) => {
  const status = await handle(request).catch((error) => {
    console.error(String(error));
    return 502;
  });
  response.writeHead(status).end();
}).listen(Number(PORT), "127.0.0.1");
