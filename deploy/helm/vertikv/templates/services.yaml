apiVersion: v1
kind: Service
metadata:
  name: {{ include "vertikv.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "vertikv.nodeLabels" . | nindent 4 }}
  ports:
    {{- include "vertikv.servicePorts" . | trim | nindent 4 }}
---
# A service of its own, so that a load balancer for clients does not expose the admin port.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "vertikv.name" . }}-admin
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
spec:
  # Without a quorum no pod is ready, and the console says why.
  publishNotReadyAddresses: true
  selector: {{- include "vertikv.nodeLabels" . | nindent 4 }}
  ports:
    - {name: admin, port: 9379, targetPort: admin}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "vertikv.name" . }}-headless
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "vertikv.labels" . | nindent 4 }}
    app.kubernetes.io/component: node
spec:
  clusterIP: None
  # Nodes must find each other to become ready.
  publishNotReadyAddresses: true
  selector: {{- include "vertikv.nodeLabels" . | nindent 4 }}
  ports:
    - {name: admin, port: 9379, targetPort: admin}
    - {name: node, port: 16379, targetPort: node}
    - {name: discovery, port: 17379, targetPort: discovery}
    - {name: bus, port: 18379, targetPort: bus}
    # Cluster, Sentinel and TiKV clients connect to the pods by these names.
    {{- include "vertikv.servicePorts" . | trim | nindent 4 }}
{{- if gt (int .Values.gateways.replicas) 0 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "vertikv.name" . }}-gateway
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "vertikv.gatewayLabels" . | nindent 4 }}
  ports:
    {{- include "vertikv.servicePorts" . | trim | nindent 4 }}
---
# Gives the gateways the DNS names by which other nodes reach them.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "vertikv.name" . }}-gateways
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "vertikv.labels" . | nindent 4 }}
    app.kubernetes.io/component: gateway
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "vertikv.gatewayLabels" . | nindent 4 }}
  ports:
    - {name: admin, port: 9379, targetPort: admin}
{{- end }}
