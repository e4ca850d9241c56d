// Usage: openapi.mjs DOCUMENT EXCHANGES. Fails unless the document is valid OpenAPI, every exchange
// conforms to it, no response has an undocumented member, and every operation has succeeded once.
import assert from "node:assert/strict";
import console from "node:console";
import { readFileSync } from "node:fs";
import process from "node:process";

import { Validator } from "@seriousme/openapi-schema-validator";
import Ajv from "ajv/dist/2020.js";
import addFormats from "ajv-formats";

const validator = new Validator();
const verdict = await validator.validate(process.argv[2]);
assert(verdict.valid, JSON.stringify(verdict.errors, null, 2));
const { paths } = validator.resolveRefs();

// The document lets responses gain members. Here, each one must be described.
function closed(schema) {
  if (Array.isArray(schema)) return schema.map(closed);
  if (typeof schema !== "object" || schema === null) return schema;
  const copy = Object.fromEntries(Object.entries(schema).map(([key, one]) => [key, closed(one)]));
  if (schema.type === "object" && schema.properties) {
    copy.additionalProperties = false;
    const [base] = copy.allOf ?? [];
    delete copy.allOf;
    Object.assign(copy.properties, base?.properties);
    copy.required = [...(copy.required ?? []), ...(base?.required ?? [])];
  }
  return copy;
}

const ajv = addFormats(new Ajv({ strict: false }));
const compiled = new Map();
function check(schema, value, what) {
  if (!compiled.has(schema)) compiled.set(schema, ajv.compile(closed(schema)));
  const validate = compiled.get(schema);
  assert(validate(value), `${what}: ${ajv.errorsText(validate.errors)}\n${JSON.stringify(value)}`);
}

const operations = Object.entries(paths).flatMap(([path, item]) =>
  Object.entries(item)
    .filter(([method]) => method !== "parameters")
    .map(([method, operation]) => ({
      ...operation,
      method: method.toUpperCase(),
      pattern: new RegExp(`^${path.replaceAll(/\{\w+\}/g, "[^/?]+")}(\\?|$)`),
    })),
);
const unseen = new Set(operations.map((operation) => operation.operationId));
const lines = readFileSync(process.argv[3], "utf8").trim().split("\n");
for (const { method, target, request, status, type, body } of lines.map((line) => JSON.parse(line))) {
  const what = `${method} ${target} ${status}`;
  const operation = operations.find((one) => one.method === method && one.pattern.test(target));
  assert(operation, `${what}: the operation is not documented`);
  const response = operation.responses[status] ?? operation.responses[`${String(status)[0]}XX`];
  assert(response, `${what}: the status is not documented`);
  const media = type.split(";")[0];
  const content = response.content[media] ?? response.content[media.replace(/\/.*/, "/*")];
  assert(content, `${what}: the type ${media} is not documented`);
  if (media === "application/json") check(content.schema, JSON.parse(body), what);
  if (status >= 400) continue;
  unseen.delete(operation.operationId);
  const accepted = operation.requestBody?.content["application/json"]?.schema;
  if (request === null && !operation.requestBody?.required) continue;
  if (accepted && typeof request === "object" && !target.startsWith("/alerts/")) {
    check(accepted, request, `the request of ${what}`);
  }
}
assert.deepEqual([...unseen], [], "no test has used these operations successfully");
assert.throws(() => check(paths["/changes"].get.responses[200].content["application/json"].schema, { version: "", more: 1 }));
console.log(`${lines.length} exchanges match the ${operations.length} operations`);
