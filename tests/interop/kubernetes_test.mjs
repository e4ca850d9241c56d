// The manifest and the guide's commands against a real API server and its controllers. There is no
// kubelet, so pods are admitted and stay pending.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { freePort, newChild, shell, sourcePath, until } from "./support.mjs";

const etcd = newChild();
const at = (name) => join(etcd.folder, name);
const env = { ...process.env, KUBECONFIG: at("kubeconfig"), KUBECACHEDIR: at("cache") };
const sh = (script) => shell(script, { env, cwd: etcd.folder });

const GUIDE = readFileSync(sourcePath("docs/guides/containers.md"), "utf8");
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
  await sh("kubectl label ns default pod-security.kubernetes.io/{enforce,warn}=restricted");
}

const statefulSet = async () => JSON.parse(await sh("kubectl get statefulset muster -o json")).spec;

test("the manifest is admitted, and an upgrade after scaling keeps the size", async () => {
  await startControlPlane();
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
