{{- with .Values.ingress }}
{{- if .host -}}
# The paths of haproxy.cfg. The other routes of the admin listener stay inside the cluster.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: muster
  labels: {app.kubernetes.io/name: muster}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls:
    - {hosts: [{{ .host }}], secretName: {{ quote .tlsSecret }}}
  rules:
    - host: {{ .host }}
      http:
        paths:
          {{- range list "/ui" "/api/v1" "/paging" "/v2" }}
          - path: {{ . }}
            pathType: Prefix
            backend: {service: {name: muster-console, port: {name: admin}}}
          {{- end }}
          {{- range list "/slack" "/onboard" }}
          - path: {{ . }}
            pathType: Prefix
            backend: {service: {name: muster, port: {name: slack}}}
          {{- end }}
{{- end }}
{{- end }}
