# Muster on Kubernetes: three peers, each with a disk and a name of its own.
#
# Before: an image that holds the Debian package of Muster (./run package), on Debian 12; and the
# peers' files, made once, for i in 0 1 2 and letters a b c:
#   muster init --name muster-$i --letter a --cluster production --dir muster-$i \
#       --slack-listen 0.0.0.0:8080 --admin-listen 127.0.0.1:8081
# In each config.json: data_dir is /var/lib/muster, and peers.list has the two others at
# muster-$i.muster-peers:7100. Slack's signing secret and the app's bot token
# go into files (there are no boards without the token). Set slack.previous_signing_secret_file to
# previous-signing-secret; that key of the Secret exists only during a rotation. Then:
#   kubectl create secret generic muster --from-file=signing-secret --from-file=bot-token \
#       --from-file=muster-0.json=muster-0/config.json --from-file=muster-0.key=muster-0/identity.key
#       (and so for muster-1 and muster-2)
# After: point the ingress controller, with TLS, at the Service muster.
#
# Peers reload their files when the kubelet updates the Secret's volume. Do not mount it with subPath
# or make the Secret immutable: updates would not arrive.
#
# Peers are stopped one at a time. A peer that is told to stop says so on /readyz and serves for
# another drain_ms of its config.json, 5 s, so no preStop is needed; where a cluster takes longer
# to take an address out of its Services, raise drain_ms, and terminationGracePeriodSeconds with it.
apiVersion: v1
kind: Service
metadata:
  name: muster
  labels: {app.kubernetes.io/name: muster}
spec:
  selector: {app.kubernetes.io/name: muster}
  ports:
    - {name: slack, port: 80, targetPort: slack}
---
# Names for peers among themselves, which must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: muster-peers
  labels: {app.kubernetes.io/name: muster}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: muster}
  ports:
    - {name: peers, port: 7100, targetPort: peers}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: muster
  labels: {app.kubernetes.io/name: muster}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: muster}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: muster
  labels: {app.kubernetes.io/name: muster}
spec:
  serviceName: muster-peers
  replicas: 3
  podManagementPolicy: Parallel  # No peer waits for another to start.
  selector:
    matchLabels: {app.kubernetes.io/name: muster}
  template:
    metadata:
      labels: {app.kubernetes.io/name: muster}
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: muster}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: muster
          image: registry.example.com/muster:0.2.0
          command: [/usr/bin/muster]
          args: [serve, --config, /etc/muster/$(POD_NAME)/config.json]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
          ports:
            - {name: slack, containerPort: 8080}
            - {name: peers, containerPort: 7100}
          startupProbe:  # A long journal after a crash: two minutes.
            httpGet: {path: /healthz, port: slack}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:  # A stalled disk holds up the answer; restarting would not mend that.
            httpGet: {path: /healthz, port: slack}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: slack}
            periodSeconds: 1
            timeoutSeconds: 1
            failureThreshold: 2
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 1Gi}  # Converting the largest pictures briefly takes up to 640 MiB.
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: config, mountPath: /etc/muster, readOnly: true}
            - {name: store, mountPath: /var/lib/muster}
      volumes:
        - name: config
          secret:
            secretName: muster
            defaultMode: 0440
            optional: true  # Skips missing keys. A peer names any required file that is missing.
            items:
              - {key: muster-0.json, path: muster-0/config.json}
              - {key: muster-0.key, path: muster-0/identity.key}
              - {key: signing-secret, path: muster-0/signing-secret}
              - {key: previous-signing-secret, path: muster-0/previous-signing-secret}
              - {key: bot-token, path: muster-0/bot-token}
              - {key: muster-1.json, path: muster-1/config.json}
              - {key: muster-1.key, path: muster-1/identity.key}
              - {key: signing-secret, path: muster-1/signing-secret}
              - {key: previous-signing-secret, path: muster-1/previous-signing-secret}
              - {key: bot-token, path: muster-1/bot-token}
              - {key: muster-2.json, path: muster-2/config.json}
              - {key: muster-2.key, path: muster-2/identity.key}
              - {key: signing-secret, path: muster-2/signing-secret}
              - {key: previous-signing-secret, path: muster-2/previous-signing-secret}
              - {key: bot-token, path: muster-2/bot-token}
  volumeClaimTemplates:
    - metadata:
        name: store
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests: {storage: 10Gi}
