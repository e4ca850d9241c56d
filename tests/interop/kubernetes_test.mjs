// The manifest, the chart and the guide's commands against a real API server and its controllers.
// There is no kubelet, so pods are admitted and stay pending.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { freePort, newChild, releasedFile, shell, sourcePath, until } from "./support.mjs";

const etcd = newChild();
const at = (name) => join(etcd.folder, name);
const env = { ...process.env, KUBECONFIG: at("kubeconfig"), KUBECACHEDIR: at("cache") };
const sh = (script) => shell(script, { env, cwd: etcd.folder });

const GUIDE = readFileSync(sourcePath("docs/guides/containers.md"), "utf8");
const UPGRADING = readFileSync(sourcePath("docs/guides/upgrade-earlier.md"), "utf8");
const commandFor = (task) => GUIDE.match(new RegExp(`\\| ${task} \\|[^\`]*\`(kubectl [^\`]+)\``))[1];
const APPLY = GUIDE.match(/kubectl apply .*kubernetes\.yaml/)[0];

async function startControlPlane() {
  const [clients, peers, port] = [await freePort(), await freePort(), await freePort()];
  const [store, members] = [clients, peers].map((one) => `http://127.0.0.1:${one}`);
  const url = `https://127.0.0.1:${port}`;
  etcd.spawn("etcd", [
    ...["--data-dir", at("etcd"), "--listen-client-urls", store, "--advertise-client-urls", store],
    ...["--listen-peer-urls", members, "--initial-advertise-peer-urls", members],
    ...["--initial-cluster", `default=${members}`],
  ]);
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  writeFileSync(at("key"), privateKey.export({ type: "pkcs1", format: "pem" }));
  writeFileSync(at("tokens"), "test-token,admin,1,system:masters\n");
  newChild().spawn("kube-apiserver", [
    ...["--etcd-servers", store, "--secure-port", `${port}`, "--cert-dir", at("certs")],
    ...["--bind-address", "127.0.0.1", "--advertise-address", "127.0.0.1"],
    ...["--endpoint-reconciler-type", "none", "--service-cluster-ip-range", "10.96.0.0/24"],
    ...["--token-auth-file", at("tokens"), "--service-account-issuer", url],
    ...["--service-account-key-file", at("key"), "--service-account-signing-key-file", at("key")],
  ]);
  await sh(`kubectl config set-cluster test --server ${url} \\
      --certificate-authority ${at("certs/apiserver.crt")}
    kubectl config set-credentials test --token test-token
    kubectl config set-context test --cluster test --user test
    kubectl config use-context test`);
  // The pause keeps a stream of kubectl processes from slowing the start of the server.
  await until("the API server", () => sh("sleep 0.5; kubectl get --raw /readyz").catch(() => null));
  newChild().spawn("kube-controller-manager", [
    ...["--kubeconfig", env.KUBECONFIG, "--secure-port", "0", "--leader-elect=false"],
    ...["--controllers", "statefulset-controller,serviceaccount-controller"],
  ]);
}

await startControlPlane();
symlinkSync(sourcePath("node/deploy/chart"), at("chart"));

const enterNamespace = (name) =>
  sh(`kubectl create namespace ${name}
    kubectl label namespace ${name} pod-security.kubernetes.io/{enforce,warn}=restricted
    kubectl config set-context test --namespace ${name}`);

const statefulSet = async () => JSON.parse(await sh("kubectl get statefulset muster -o json")).spec;

test("the manifest is admitted, and an upgrade after scaling keeps the size", async () => {
  await enterNamespace("manifest");
  const manifest = readFileSync(sourcePath("node/deploy/kubernetes.yaml"), "utf8");
  writeFileSync(at("kubernetes.yaml"), manifest);
  await sh(`${APPLY} --validate=strict --warnings-as-errors`);
  await sh("kubectl wait --for=create pod/muster-2 --timeout 60s");
  await sh(commandFor("Scale up"));
  await sh("kubectl wait --for=create pod/muster-4 --timeout 60s");

  // The file still says three peers.
  writeFileSync(at("kubernetes.yaml"), manifest.replaceAll(/image: .*/g, "image: muster:next"));
  await assert.rejects(sh(APPLY), /conflict.*\.spec\.replicas/s);
  assert.equal((await statefulSet()).replicas, 5);

  await sh(commandFor("Upgrade").replace("IMAGE", "muster:next"));
  const { replicas, template } = await statefulSet();
  assert.equal(replicas, 5);
  for (const { image } of [...template.spec.initContainers, ...template.spec.containers])
    assert.equal(image, "muster:next");

  await sh(`sed -i 's/replicas: 3/replicas: 5/' kubernetes.yaml; ${APPLY}`);
  assert.equal((await statefulSet()).replicas, 5);
});

const helmCommand = (pattern) =>
  GUIDE.replaceAll("\\\n", "").match(pattern)[0].replace("REGISTRY", "example.com");
const INSTALL = helmCommand(/helm install muster .*/);
const UPGRADE = helmCommand(/helm upgrade muster [^`\n]*/);
const secrets = () => sh("kubectl get secrets --field-selector type=Opaque -o json");
const createSecret = (name, key) =>
  sh(`kubectl create secret generic ${name} --from-literal=${key}=made-up`);
const podSpec = async () => (await statefulSet()).template.spec;
const settings = async () => JSON.parse((await podSpec()).initContainers[0].env[0].value);

test("the chart installs without Slack, and upgrades keep the secrets and the size", async () => {
  await enterNamespace("chart");
  await createSecret("muster-bootstrap", "bootstrap.json");
  assert.match(await sh(INSTALL), /3 peers\. Slack mode: none\.\n\nTo sign in/);
  await sh("kubectl wait --for=create pod/muster-2 --timeout 60s");
  assert.equal((await settings()).slack, undefined);
  assert.deepEqual((await podSpec()).volumes.map(({ name }) => name), ["bootstrap", "settings"]);

  await createSecret("muster-slack", "misspelled");
  await assert.rejects(sh(UPGRADE), /needs the key signing-secret or app-token/);
  await sh("kubectl delete secret muster-slack");
  await createSecret("muster-slack", "app-token");
  const before = await secrets();
  for (const size of [5, 0, 4]) {
    await sh(`kubectl scale statefulset muster --replicas ${size}`);
    await sh(`${UPGRADE} --set image.tag=v${size}`);
    const { replicas, template } = await statefulSet();
    assert.equal(replicas, size);
    for (const { image } of [...template.spec.initContainers, ...template.spec.containers])
      assert.equal(image, `example.com/muster:v${size}`);
  }
  assert.ok((await settings()).slack.app_token_file);

  await sh("helm uninstall muster");
  assert.equal(await secrets(), before);
  assert.match(await sh("kubectl get pvc store-muster-0"), /Pending/);
});

const claimed = async () => (await statefulSet()).volumeClaimTemplates[0].spec.accessModes;

test("an upgrade from the chart of 0.5.0 keeps its access mode", async () => {
  await enterNamespace("access-mode");
  await sh(`git -C '${sourcePath("")}' archive 231473135899 node/deploy/chart | tar -x
    cd node/deploy; ${INSTALL}`);
  const plain = "helm upgrade muster ./chart --set image.repository=example.com/muster";
  for (const upgrade of [UPGRADE, plain]) {
    await sh(upgrade);
    assert.deepEqual(await claimed(), ["ReadWriteOncePod"]);
  }
  assert.match(await sh("kubectl get service muster-status"), /80\/TCP/);

  await enterNamespace("new-access-mode");
  for (const command of [INSTALL, UPGRADE]) {
    await sh(command);
    assert.deepEqual(await claimed(), ["ReadWriteOnce"]);
  }
});

test("the chart's other values reach a pod and an Ingress", async () => {
  await enterNamespace("values");
  const values = {
    initialPeers: 2,
    image: { pullSecrets: ["registry"] },
    settings: { store: { map_bytes: 2 ** 36 } },
    extraSecrets: ["oidc"],
    ingress: { host: "muster.localhost", className: "edge", annotations: { a: "b" } },
    storage: { size: "1Gi", className: "fast", accessMode: "ReadWriteOncePod" },
    podAnnotations: { a: "b" },
    nodeSelector: { pool: "pagers" },
    tolerations: [{ key: "pagers", operator: "Exists" }],
  };
  writeFileSync(at("values.json"), JSON.stringify(values));
  assert.match(await sh(`${INSTALL} -f values.json`), /until the Secret muster-bootstrap exists/);
  await sh("kubectl wait --for=create pod/muster-1 --timeout 60s");
  const { spec } = JSON.parse(await sh("kubectl get pod muster-1 -o json"));
  assert.deepEqual(spec.nodeSelector, values.nodeSelector);
  assert.deepEqual(spec.imagePullSecrets, [{ name: "registry" }]);
  assert.equal(spec.containers[0].volumeMounts[0].mountPath, "/run/secrets/extra/oidc");
  assert.match(spec.initContainers[0].env[1].value, /"map_bytes": 68719476736\n/);
  assert.equal((await settings()).admin.public_url, "https://muster.localhost");
  assert.match(await sh("kubectl get ingress muster"), /edge +muster\.localhost/);
  assert.match(await sh("kubectl get pvc store-muster-1"), /fast/);
  assert.deepEqual(await claimed(), ["ReadWriteOncePod"]);
});

for (const [name, upgrade] of [
  ["manifest", `sed 's/replicas: 3/replicas: 5/' chart/../kubernetes.yaml >kubernetes.yaml
    ${GUIDE.match(/sed -i .*ReadWriteOncePod.*/)[0]}
    ${APPLY}`],
  ["chart", helmCommand(/helm install .*--take-ownership.*/)],
]) {
  test(`the ${name} takes over a scaled installation of 0.4.0, with Slack`, async () => {
    await enterNamespace(`released-${name}`);
    await createSecret("muster-slack", "signing-secret");
    writeFileSync(at("kubernetes.yaml"), await releasedFile("kubernetes.yaml"));
    await sh(`${APPLY}; ${commandFor("Scale up")}`);
    const kept = async () => ({
      ...(await statefulSet()),
      template: (await podSpec()).volumes.filter(({ name }) => name !== "settings"),
      slack: { app_token_file: null, ...(await settings()).slack },
    });
    const before = await kept();
    const former = await settings();
    await sh(UPGRADING.match(/kubectl get statefulset[^`]*/)[0]);
    await sh(upgrade);
    const { secret } = (await podSpec()).volumes.find(({ name }) => name === "settings");
    const { data } = JSON.parse(await sh(`kubectl get secret ${secret.secretName} -o json`));
    assert.deepEqual(JSON.parse(atob(data["settings.yaml"])), former);
    const variables = (await podSpec()).initContainers[0].env.filter(({ value }) => value);
    assert.deepEqual(variables.map(({ name }) => name), ["MUSTER_DEFAULTS"]);
    assert.deepEqual(await kept(), before);
    assert.doesNotMatch((await podSpec()).containers[0].image, /0\.4\.0/);
    if (name !== "chart") return;
    await sh(`${UPGRADE} --set resources.limits.memory=2Gi`);
    assert.equal((await podSpec()).containers[0].resources.limits.memory, "2Gi");
  });
}
