{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "vertikv.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
spec:
  podSelector: {{- include "vertikv.memberSelector" . | nindent 4 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 16379}, {port: 17379}, {port: 18379}]
      from:
        - podSelector: {{- include "vertikv.memberSelector" . | nindent 12 }}
    # The release's own Jobs and its test.
    - ports: [{port: 6379}, {port: 11379}, {port: 9379}]
      from:
        - podSelector:
            matchLabels: {{- include "vertikv.releaseLabels" . | nindent 14 }}
    - ports:
        {{- range include "vertikv.clientPorts" . | fromYaml }}
        - port: {{ . }}
        {{- end }}
      {{- with .Values.networkPolicy.clients }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    - ports: [{port: 9379}]
      {{- with .Values.networkPolicy.admins }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
