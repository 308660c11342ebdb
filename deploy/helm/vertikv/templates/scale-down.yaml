{{- /* It runs before every upgrade and rollback: a template cannot see the present number of pods in a rollback, or under `helm template`. */}}
{{- $env := dict "NAME" (include "vertikv.name" .) "REPLICAS" (int .Values.replicas) "REMOVE_SECONDS" (int .Values.jobs.removeSeconds) }}
{{- $pod := dict "root" . "component" "scale-down" "script" "scale-down.sh" "env" $env }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "vertikv.name" . }}-scale-down
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 1
  template:
    metadata:
      labels: {{- include "vertikv.scriptLabels" $pod | nindent 8 }}
    spec: {{- include "vertikv.scriptPod" $pod | nindent 6 }}
