// Applies the example in docs/guides/aws.md to moto, checks the result, and runs its three peers.
//
// Usage: aws_test.mjs WORK TOOLS, through run.sh
import assert from "node:assert/strict";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import os from "node:os";
import { fileURLToPath } from "node:url";
import { deployFile, readDeployFile, signingSecret, slashCommand, until } from "../support.mjs";
import * as cloud from "./cloud.mjs";
import { Instance } from "./instance.mjs";
import { run } from "./processes.mjs";

const [work, tools] = process.argv.slice(2);
const bucket = "example-muster";
const [readOnly, readWrite] = [`${bucket}-read-only`, `${bucket}-read-write`];
const task = "Replace the disk";
const here = (name) => fileURLToPath(new URL(name, import.meta.url));
const write = (name, text) => fs.writeFileSync(`${work}/${name}`, text);
const asOperator = (command) =>
  run(command, { env: { ...cloud.operatorVariables, TF_CLI_CONFIG_FILE: `${work}/tofurc` } });
const tofu = (...words) => asOperator(["tofu", ...words, "-no-color"]);

async function step(action) {
  const start = Date.now();
  await action();
  console.log(`ok: ${action.name} (${Math.round((Date.now() - start) / 1000)} s)`);
}

// The attributes of all resources of one type, as OpenTofu read them back from moto.
function resources(type) {
  const state = JSON.parse(fs.readFileSync("terraform.tfstate", "utf8"));
  return state.resources.filter((each) => each.mode === "managed" && each.type === type)
    .flatMap((each) => each.instances.map((instance) => instance.attributes));
}
const withId = (type, id) => resources(type).find((each) => each.id === id);
const interfaceOf = (machine) =>
  withId("aws_network_interface", machine.primary_network_interface[0].network_interface_id);
const roleArn = (name) => resources("aws_iam_role").find((role) => role.name === name).arn;
const actionsOf = (role) =>
  resources("aws_iam_role_policy").filter((policy) => policy.role === role)
    .flatMap((policy) => JSON.parse(policy.policy).Statement)
    .flatMap((statement) => statement.Action ?? "NotAction").sort();

async function setsUp() {
  await run(["ip", "link", "set", "lo", "up"]);
  assert.deepEqual(Object.keys(os.networkInterfaces()), ["lo"]);
  // The provider reads a bucket's tags from ACCOUNT.HOST.
  write("hosts", "127.0.0.1 localhost 123456789012.localhost\n");
  await run(["mount", "--bind", `${work}/hosts`, "/etc/hosts"]);
  const provider = await run(["find", `${tools}/plugins`, "-type", "f", "-printf", "%h"]);
  write("tofurc", `provider_installation {\n dev_overrides { "hashicorp/aws" = "${provider}" }\n}`);
  write("images.json", JSON.stringify([{
    ami_id: "ami-0123456789abcdef0", name: "debian-12-amd64-20260101-2000", description: "",
    owner_id: "136693071363", public: true, state: "available", architecture: "x86_64",
    image_type: "machine", hypervisor: "xen", virtualization_type: "hvm", platform: null,
    root_device_name: "/dev/xvda", root_device_type: "ebs", sriov: "simple",
  }]));
  await cloud.startCloud(`${work}/moto.log`, `${work}/images.json`);
}

async function validatesBothModules() {
  await asOperator(["tofu", "fmt", "-check", "-diff", "-recursive", deployFile("aws"), here(".")]);
  for (const name of ["storage", "cluster"]) {
    const folder = deployFile(`aws/${name}`);
    const result = JSON.parse(await tofu(`-chdir=${folder}`, "validate", "-json"));
    const findings = result.diagnostics.filter((each) => !/overrides/.test(each.summary));
    assert.deepEqual([result.valid, findings], [true, []]);
  }
}

async function appliesTheGuidesExample() {
  const guide = fs.readFileSync(here("../../../../docs/guides/aws.md"), "utf8");
  write("main.tf", guide.match(/```hcl(.*?)```/s)[1].replaceAll(".example.com", ".localhost"));
  for (const name of ["prerequisites.tf", "example_override.tf"]) fs.copyFileSync(here(name), name);
  fs.symlinkSync(here("../../../.."), "muster");
  write("muster.deb", "the package");
  const { CertificateArn } =
    await cloud.aws(["acm", "request-certificate", "--domain-name", "muster.localhost"]);
  await tofu("get");
  await tofu("apply", "-auto-approve", "-parallelism=50", `-var=certificate_arn=${CertificateArn}`);
}

async function theReadOnlyPolicyHasNoWriteAction() {
  assert.deepEqual(actionsOf(readOnly), ["s3:GetObject", "s3:ListBucket"]);
  assert.deepEqual(actionsOf(readWrite), ["s3:AbortMultipartUpload", "s3:DeleteObject",
    "s3:GetObject", "s3:ListBucket", "s3:PutObject"]);
  assert.deepEqual(actionsOf("muster-production-peer"),
    ["secretsmanager:GetSecretValue", "sts:AssumeRole"]);
  const attached = await cloud.aws(["iam", "list-attached-role-policies", "--role-name", readOnly]);
  assert.deepEqual(attached.AttachedPolicies, []);
}

async function theTrailRecordsTheBucketForNinetyDays() {
  const [trail] = resources("aws_cloudtrail");
  assert.equal(trail.enable_logging, true);
  assert.equal(trail.event_selector[0].read_write_type, "All");
  assert.deepEqual(trail.event_selector[0].data_resource,
    [{ type: "AWS::S3::Object", values: [`arn:aws:s3:::${bucket}/`] }]);
  const { Rules } = await cloud.aws(
    ["s3api", "get-bucket-lifecycle-configuration", "--bucket", trail.s3_bucket_name]);
  assert.deepEqual(Rules.map((rule) => [rule.Status, rule.Expiration.Days]), [["Enabled", 90]]);
}

const groupNamed = (name) =>
  resources("aws_lb_target_group").find((each) => each.name.endsWith(`-${name}`));

// The paths that the load balancer forwards from `port` to a target group.
function forwarded(port, name) {
  const listener = resources("aws_lb_listener").find((each) => each.port === port);
  const group = groupNamed(name);
  return resources("aws_lb_listener_rule")
    .filter((rule) => rule.listener_arn === listener.arn)
    .filter((rule) => rule.action[0].target_group_arn === group.arn)
    .flatMap((rule) => rule.condition[0].path_pattern[0].values).sort();
}

function threeZonesAreBehindTheRoutesOfHaproxy() {
  const machines = resources("aws_instance");
  const zones = machines.map(interfaceOf)
    .map(({ subnet_id }) => withId("aws_subnet", subnet_id).availability_zone);
  assert.deepEqual(zones, ["eu-west-1a", "eu-west-1b", "eu-west-1c"]);
  const frontends = readDeployFile("haproxy.cfg").matchAll(/deny_status 404 unless (.*)/g);
  for (const [name, peerPort, check] of [["slack", 8080, "/readyz"], ["console", 8081, "/readyz"],
    ["alerts", 8081, "/readyz?for=alerts"]]) {
    const group = groupNamed(name);
    assert.deepEqual([group.port, group.health_check[0].path], [peerPort, check]);
    const targets = resources("aws_lb_target_group_attachment")
      .filter((each) => each.target_group_arn === group.arn).map((each) => each.target_id);
    assert.deepEqual(targets.sort(), machines.map((each) => each.id).sort());
  }
  const forAlerts = readDeployFile("haproxy.cfg")
    .match(/use_backend alerts if \{ path_beg (.*?) \}/)[1].split(" ").map((path) => `${path}*`).sort();
  for (const [port, name] of [[443, "slack"], [8443, "console"]]) {
    const expected = [...frontends.next().value[1].matchAll(/\{ path(_beg)? (.*?) \}/g)]
      .flatMap(([, prefix, paths]) => paths.split(" ").map((path) => path + (prefix ? "*" : "")))
      .filter((path) => !forAlerts.includes(path) && path !== "/readyz");
    assert.deepEqual(forwarded(port, name), expected.sort(), "must follow haproxy.cfg");
    assert.deepEqual(forwarded(port, "alerts"), forAlerts, "must follow haproxy.cfg");
  }
}

// A monitor that follows a redirect would take the console's 200 for a delivery.
function onlyGetAndHeadAreRedirected() {
  const redirects = resources("aws_lb_listener_rule")
    .filter((rule) => rule.action.some((action) => action.type === "redirect"));
  const methodsOf = (rule) => rule.condition
    .flatMap((condition) => condition.http_request_method ?? [])
    .flatMap((method) => method.values).sort();
  assert.deepEqual(redirects.map(methodsOf), [["GET", "HEAD"]]);
  for (const listener of resources("aws_lb_listener")) {
    assert.equal(listener.default_action[0].fixed_response[0].status_code, "404");
  }
}

let peers;
const instanceIn = (folder, number) => new Instance(`${work}/${folder}`, `127.0.0.1${number}`,
  resources("aws_instance")[number].user_data);
const lists = (peer) => until(`${peer.name} lists the task`,
  async () => (await slashCommand(`${peer.address}:8080`, "list")).includes(task));
const storeSecrets = (text) => cloud.aws(["secretsmanager", "put-secret-value",
  "--secret-id", "muster-production/secrets", "--secret-string", text]);
const secrets = { "signing-secret": signingSecret, "bot-token": "xoxb-for-tests" };
let instanceSession;

async function peersWaitForTheirSecrets() {
  instanceSession = await cloud.startMetadataService(roleArn("muster-production-peer"));
  const records = resources("aws_route53_record");
  assert.deepEqual(records.flatMap((each) => each.records),
    resources("aws_instance").map((each) => interfaceOf(each).private_ip));
  fs.appendFileSync("hosts", records.map((each, n) => `127.0.0.1${n} ${each.name}\n`).join(""));
  write("users.json", JSON.stringify({ users: { U1: { ":palm_tree:": { name: "Ann (away)" } } } }));
  await cloud.aws(["s3", "cp", "--quiet", "users.json", `s3://${bucket}/`]);
  cloud.requests.length = 0;

  peers = [0, 1, 2].map((number) => instanceIn(`peer-${number}`, number));
  await Promise.all(peers.map((peer) => peer.boot()));
  assert.equal(peers[0].read("installed.deb"), "the package");
  assert.match(peers[0].read("commands"), /systemctl enable --now .*muster\n$/);
  await assert.rejects(peers[0].unitCommand("ExecStartPre"), /bootstrap_commands/);

  const old = { ...secrets, "previous-signing-secret": "old" };
  write("secrets.json", `\ufeff${JSON.stringify(old, null, 2).replaceAll("\n", "\r\n")}`);
  await asOperator(["sh", "-c", "tofu output -raw bootstrap_commands | sh"]);
  await Promise.all(peers.map((peer) => peer.unitCommand("ExecStartPre")));
}

async function aReloadAppliesOnlyValidSecrets() {
  const files = () => fs.readdirSync(`${peers[0].dir}/secrets`).sort();
  await storeSecrets('{"secrets/bot-token": "xoxb-hush"}');
  await assert.rejects(peers[0].unitCommand("ExecReload"),
    ({ message }) => /must be a JSON object/.test(message) && !/hush/.test(message));
  await peers[0].unitCommand("ExecStartPre", { AWS_ENDPOINT_URL: "http://127.0.0.1:9" });
  assert.deepEqual(files(), ["bot-token", "previous-signing-secret", "signing-secret"]);
  await storeSecrets(JSON.stringify(secrets));
  await peers[0].unitCommand("ExecReload");
  assert.deepEqual(files(), ["bot-token", "signing-secret"]);
  assert.equal(fs.statSync(`${peers[0].dir}/secrets/bot-token`).mode & 0o777, 0o600);
}

function linksInPagesLeadToThePublicPort() {
  assert.deepEqual(JSON.parse(peers[0].read(`${peers[0].dir}/config.json`)).paging,
    { public_url: "https://muster.localhost", ntfy: { url: "http://127.0.0.1:9" } });
  assert.ok(forwarded(443, "alerts").includes("/paging/*"));
}

async function invalidSettingsChangeNothing() {
  const [{ content, key }] = resources("aws_s3_object").filter((each) => each.content);
  const publish = async (text) => {
    write("settings.json", text);
    await cloud.aws(["s3", "cp", "--quiet", "settings.json", `s3://${bucket}/${key}`]);
  };
  const publishWith = (settings) => publish(JSON.stringify([JSON.parse(content)[0], settings]));
  const files = () =>
    ["config.json", "secrets/bot-token"].map((name) => peers[0].read(`${peers[0].dir}/${name}`));
  const before = files();
  await storeSecrets(JSON.stringify({ ...secrets, "bot-token": "xoxb-newer" }));
  await publishWith({ lgo: {} });
  assert.match(await peers[0].unitCommand("ExecStartPre"), /lgo.*WARNING: starting with the prev/s);
  await publishWith({ slack: { signing_secret_file: "secrets/singing-secret" } });
  await assert.rejects(peers[0].unitCommand("ExecReload"), /singing-secret/);
  assert.deepEqual(files(), before);
  await Promise.all([publish(content), storeSecrets(JSON.stringify(secrets))]);
}

let replacement;

async function motoEnforcesThePolicies() {
  // moto matches no secret's ARN in a policy, so the last machine fetches its secrets first.
  replacement = instanceIn("replacement", 2);
  await replacement.boot();
  await replacement.unitCommand("ExecStartPre");
  // moto knows no trust of a whole account, so the roles must name the instance's session.
  for (const name of [readOnly, readWrite]) {
    const trust = resources("aws_iam_role").find((role) => role.name === name).assume_role_policy;
    const named =
      trust.replace("arn:aws:iam::123456789012:root", instanceSession.AssumedRoleUser.Arn);
    await cloud.aws(
      ["iam", "update-assume-role-policy", "--role-name", name, "--policy-document", named]);
  }
  await cloud.enforcePolicies();

  const instance = cloud.variablesOf(instanceSession.Credentials);
  const [reader, writer] = await Promise.all([readOnly, readWrite].map(async (name) =>
    cloud.variablesOf((await cloud.assume(roleArn(name), "probe", instance)).Credentials)));
  const refuses = (variables, action, key) => assert.rejects(
    cloud.aws(["s3api", action, "--bucket", bucket, "--key", key], variables), /AccessDenied/);
  await Promise.all([
    refuses(reader, "put-object", "muster/backups/probe"),
    refuses(reader, "delete-object", "muster/backups/probe"),
    refuses(writer, "put-object", "deploy/production/muster.deb"),
  ]);
}

const ofPeers = () =>
  cloud.requests.filter((each) => each.service === "s3" && each.role && each.session !== "probe");

async function threePeersFormAClusterAndBackUp() {
  await Promise.all(peers.map((peer) => peer.serve()));
  await slashCommand(`${peers[0].address}:8080`, `add ${task}`);
  await Promise.all(peers.map(lists));
  for (const [method, folder] of [["DELETE", "backups"], ["PUT", "logs"], ["PUT", "metrics"]]) {
    await until(`a peer sends ${method} for ${folder}`, async () => ofPeers().some((each) =>
      each.method === method && each.url.startsWith(`/${bucket}/muster/${folder}/`)));
  }
}

// The load balancer matches only a path's prefix, so a peer must not resolve the rest.
async function dotSegmentsReachNoPrivateRoute() {
  const statusOf = async (path) =>
    (await once(http.get({ host: peers[0].address, port: 8081, path }), "response"))[0].statusCode;
  assert.equal(await statusOf("/healthz"), 200);
  for (const path of ["/ui/../healthz", "/ui/%2e%2e/healthz", "/v2/../healthz",
    "/api/v1/alerts/../../../healthz", "/api/v1/alerts/..%2f..%2f..%2fhealthz"]) {
    assert.ok([401, 404].includes(await statusOf(path)), path);
  }
}

async function thePublicPortTakesOnlyAlertsWithAToken() {
  assert.deepEqual(forwarded(443, "alerts"), ["/api/v1/alerts/*", "/paging/*", "/v2/*"]);
  const token = (await peers[0].muster("admins", "grant", "monitor", "--role", "alerts")).trim();
  const body = JSON.stringify({ title: "Disk", status: "resolved", key: "a" });
  const post = async (path) =>
    (await fetch(`http://${peers[0].address}:8081${path}`, { method: "POST", body })).status;
  for (const path of ["/api/v1/alerts/generic", "/api/v1/alerts/heartbeats/a", "/v2/enqueue"]) {
    assert.equal(await post(path), 401, path);
  }
  assert.ok(await post(`/api/v1/alerts/generic?token=${token}`) < 300);
}

async function theClusterFollowsUsersJson() {
  const source = { follow: `s3://${bucket}/users.json`, team: "T1" };
  await peers[0].muster("config", "set", "incident/personas", JSON.stringify(source));
  await until("the file is applied",
    async () => (await peers[1].muster("personas", "list", "--json")).includes("Ann (away)"));
}

async function aReplacedMachineSyncsFromTheOthers() {
  await peers[2].stop();
  peers[2] = replacement;
  await replacement.serve();
  await lists(replacement);
}

async function aRestoreOfAllDisksUsesOnlyTheReadOnlyRole() {
  await Promise.all(peers.map((peer) => peer.stop()));
  const backup = `s3://${bucket}/muster/backups/chosen.backup`;
  await peers[0].muster("backup", "--to", backup);
  for (const peer of peers) fs.rmSync(`${peer.dir}/store`, { recursive: true });
  const before = cloud.requests.length;
  assert.match(await peers[0].muster("restore", "s3://", "--list"), /muster-0/);
  await Promise.all(peers.map((peer) => peer.muster("restore", backup)));
  const seen = cloud.requests.slice(before).map((each) => `${each.service} ${each.role}`);
  assert.deepEqual([...new Set(seen)], ["sts muster-production-peer", `s3 ${readOnly}`]);
  await Promise.all(peers.map((peer) => peer.serve()));
  await Promise.all(peers.map(lists));
}

function eachRequestUsedTheRoleForItsMethod() {
  const seen = ofPeers().map(({ method, role }) => `${method} ${role}`);
  assert.deepEqual([...new Set(seen)].sort(),
    [`DELETE ${readWrite}`, `GET ${readOnly}`, `HEAD ${readOnly}`, `PUT ${readWrite}`]);
  assert.deepEqual(ofPeers().filter((each) => each.status >= 400), []);
  console.log(`${seen.length} requests to S3`);
}

function theStateHoldsNoSecret() {
  const state = fs.readFileSync("terraform.tfstate", "utf8");
  for (const file of ["cluster-secret", "identity.key", "secrets/bot-token"]) {
    assert.ok(!state.includes(peers[0].read(`${peers[0].dir}/${file}`).trim()), file);
  }
  assert.ok(!state.includes(signingSecret));
  assert.deepEqual(resources("aws_iam_access_key"), []);
  assert.deepEqual(resources("aws_secretsmanager_secret_version"), []);
}

process.chdir(work);
try {
  await step(setsUp);
  // Most of the apply is spent waiting.
  await Promise.all([validatesBothModules, appliesTheGuidesExample].map(step));
  for (const action of [
    theReadOnlyPolicyHasNoWriteAction, theTrailRecordsTheBucketForNinetyDays,
    threeZonesAreBehindTheRoutesOfHaproxy, onlyGetAndHeadAreRedirected, peersWaitForTheirSecrets,
    aReloadAppliesOnlyValidSecrets, linksInPagesLeadToThePublicPort, invalidSettingsChangeNothing,
    motoEnforcesThePolicies, threePeersFormAClusterAndBackUp, dotSegmentsReachNoPrivateRoute,
    thePublicPortTakesOnlyAlertsWithAToken, theClusterFollowsUsersJson,
    aReplacedMachineSyncsFromTheOthers,
    aRestoreOfAllDisksUsesOnlyTheReadOnlyRole, eachRequestUsedTheRoleForItsMethod,
    theStateHoldsNoSecret,
  ]) await step(action);
} catch (error) {
  console.error(error);
  console.error(await run(["sh", "-c", "tail -n 8 ./*.log"]));
  process.exitCode = 1;
}
process.exit();
