apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "vertikv.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
spec:
  # Any two pods may hold two of a region's three replicas, however many pods there are.
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "vertikv.nodeLabels" . | nindent 6 }}
