# Muster on Kubernetes: three peers that set themselves up. See docs/guides/containers.md.
# Generated from the Helm chart by render-manifest.sh. To run without Slack, use the chart.
#
# Set both `image` fields, then run:
#   muster bootstrap init --cluster production --file bootstrap.json --operator-dir muster-operator
#   kubectl create secret generic muster-bootstrap --from-file=bootstrap.json
#   kubectl create secret generic muster-slack --from-file=signing-secret --from-file=bot-token
#   kubectl apply --server-side -f kubernetes.yaml
# Finally, point an Ingress with TLS at the Services `muster` and `muster-console`.
#
# After `kubectl scale`, --server-side refuses this file until `replicas` matches.
# `accessModes` cannot change: for a cluster installed before 0.6.0, set it to [ReadWriteOncePod].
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
# Slack's requests.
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
# The console and the API.
apiVersion: v1
kind: Service
metadata:
  name: muster-console
  labels: {app.kubernetes.io/name: muster}
spec:
  selector: {app.kubernetes.io/name: muster}
  ports:
    - {name: admin, port: 80, targetPort: admin}
---
# The status page. Peers serve it here once they have the setting status.listen.
apiVersion: v1
kind: Service
metadata:
  name: muster-status
  labels: {app.kubernetes.io/name: muster}
spec:
  selector: {app.kubernetes.io/name: muster}
  ports:
    - {name: status, port: 80, targetPort: status}
---
# DNS names for the links between peers, which must find each other before they are ready.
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
    - {name: admin, port: 8081, targetPort: admin}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: muster
  labels: {app.kubernetes.io/name: muster}
spec:
  serviceName: muster-peers
  replicas: 3
  podManagementPolicy: Parallel  # A new cluster is ready only when all initial peers run.
  selector:
    matchLabels: {app.kubernetes.io/name: muster}
  template:
    metadata:
      labels: {app.kubernetes.io/name: muster}
    spec:
      # A stopping peer fails /readyz but keeps serving for drain_ms (5 s), so it needs no preStop
      # hook. If Services take longer to drop a pod, raise drain_ms and this period.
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
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # Only this container sees the bootstrap file, which holds the keys of all peers.
        - name: bootstrap
          image: muster:0.7.0
          args: [bootstrap, peer, --file, /run/secrets/bootstrap/bootstrap.json,
                 --settings-file, /etc/muster/settings.yaml]
          env:
            # An upgrade replaces these. Your own settings go into the Secret muster-settings.
            - name: MUSTER_DEFAULTS
              value: |
                {
                  "admin": {
                    "listen": "0.0.0.0:8081",
                    "public_url": "http://127.0.0.1:8081"
                  },
                  "peers": {
                    "seeds": [
                      "muster-peers:7100"
                    ]
                  },
                  "slack": {
                    "bot_token_file": "/run/secrets/slack/bot-token",
                    "previous_signing_secret_file": "/run/secrets/slack/previous-signing-secret",
                    "signing_secret_file": "/run/secrets/slack/signing-secret"
                  }
                }
            - name: MUSTER_SETTINGS
              value: ""  # Clears the value of an earlier manifest.
          resources:
            requests: {cpu: 100m, memory: 64Mi}
            limits: {memory: 128Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: bootstrap, mountPath: /run/secrets/bootstrap, readOnly: true}
            - {name: settings, mountPath: /etc/muster, readOnly: true}
            - {name: store, mountPath: /var/lib/muster}
      containers:
        - name: muster
          image: muster:0.7.0
          args: [serve]
          ports:
            - {name: slack, containerPort: 8080}
            - {name: admin, containerPort: 8081}
            - {name: peers, containerPort: 7100}
            - {name: status, containerPort: 8082}
          startupProbe:  # Allows two minutes to replay the journal after a crash.
            httpGet: {path: /healthz, port: slack}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:  # Lenient, because a restart does not fix a stalled disk.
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
            limits:
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            # Peers reload these secrets. With subPath or an immutable Secret, no update arrives.
            - {name: slack, mountPath: /run/secrets/slack, readOnly: true}
            - {name: settings, mountPath: /etc/muster, readOnly: true}
            - {name: store, mountPath: /var/lib/muster}
      volumes:
        - name: bootstrap
          secret: {secretName: muster-bootstrap, defaultMode: 0440}
        - name: slack
          secret: {secretName: muster-slack, defaultMode: 0440}
        - name: settings
          secret: {secretName: muster-settings, defaultMode: 0440, optional: true}
  volumeClaimTemplates:
    - metadata:
        name: store
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
