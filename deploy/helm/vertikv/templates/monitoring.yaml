{{- $monitoring := .Values.monitoring }}
{{- $labels := include "vertikv.labels" . | fromYaml }}
{{- if $monitoring.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "vertikv.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- merge dict $labels $monitoring.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  # The headless services, which also list the pods that are not ready.
  selector: {{- include "vertikv.memberSelector" . | nindent 4 }}
  endpoints:
    - port: admin
      path: /metrics
      interval: {{ $monitoring.serviceMonitor.interval }}
      relabelings:
        - action: replace
          targetLabel: vertikv_cluster
          replacement: {{ .Release.Namespace }}/{{ include "vertikv.name" . }}
        - action: replace
          targetLabel: instance
          sourceLabels: [__meta_kubernetes_pod_name]
      {{- with .Values.tls.existingSecret }}
      scheme: https
      tlsConfig:
        serverName: {{ include "vertikv.adminHost" $ }}
        ca:
          secret: {name: {{ quote . }}, key: ca.crt}
        {{- if $.Values.tls.authClients }}
        cert:
          secret: {name: {{ quote . }}, key: tls.crt}
        keySecret: {name: {{ quote . }}, key: tls.key}
        {{- end }}
      {{- end }}
{{- end }}
{{- if $monitoring.rules.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "vertikv.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- merge dict $labels $monitoring.rules.labels | toYaml | nindent 4 }}
spec: {{- .Files.Get "files/alerts.yaml" | required "files/alerts.yaml is missing" | nindent 2 }}
{{- end }}
{{- if $monitoring.dashboards.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "vertikv.name" . }}-dashboards
  namespace: {{ quote .Release.Namespace }}
  labels: {{- merge dict $labels $monitoring.dashboards.labels | toYaml | nindent 4 }}
data:
  {{- /* The sidecar writes the boards of all ConfigMaps into one folder, so their names need a prefix. */}}
  {{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
  vertikv-{{ base $path }}: | {{- $.Files.Get $path | nindent 4 }}
  {{- end }}
{{- end }}
