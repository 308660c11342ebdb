{{- $env := dict "NAME" (include "vertikv.name" .) "REPLICAS" (int .Values.replicas) }}
{{- $pod := dict "root" . "component" "test" "script" "test.sh" "env" $env }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "vertikv.name" . }}-test
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.scriptLabels" $pod | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec: {{- include "vertikv.scriptPod" $pod | nindent 2 }}
