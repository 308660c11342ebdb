{{- if and (ne (int .Values.replicas) 1) (lt (int .Values.replicas) (int .Values.founders)) }}
{{- fail "replicas must be at least founders, which is the number of replicas of each region, or 1" }}
{{- end }}
{{- range .Values.extraVolumes }}
{{- if or (has .name (list "data" "tmp" "tls")) (and (eq .name "backups") (include "vertikv.backupClaim" $)) }}
{{- fail (printf "extraVolumes: the name %s is used by the chart" .name) }}
{{- end }}
{{- end }}
{{- if and (.Values.sentinel).passwordKey (not (include "vertikv.clientPorts" . | fromYaml).sentinel) }}
{{- fail "sentinel.passwordKey needs sentinel.enabled" }}
{{- end }}
{{- include "vertikv.checkUpdate" . }}
{{- $scheme := ternary "HTTPS" "HTTP" (eq (get (include "vertikv.settings" . | fromYaml) "tls.admin") "true") }}
{{- range $gateway := ternary (list false true) (list false) (gt (int .Values.gateways.replicas) 0) }}
{{- with $ }}
{{- $labels := ternary "vertikv.gatewayLabels" "vertikv.nodeLabels" $gateway }}
{{- $service := printf "%s-%s" (include "vertikv.name" .) (ternary "gateways" "headless" $gateway) }}
{{- $resources := ternary .Values.gateways.resources .Values.resources $gateway }}
{{- $backupClaim := ternary "" (include "vertikv.backupClaim" .) $gateway }}
{{- /* With --reuse-values, a release of an older chart lacks the newer defaults. */}}
{{- $waitSeconds := ternary 0 (dig "waitSeconds" 3600 (default dict .Values.update) | int) $gateway }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "vertikv.name" . }}{{ if $gateway }}-gateway{{ end }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
  {{- if not $gateway }}
  annotations:
    checksum/pods: {{ include "vertikv.podChecksum" . | quote }}
  {{- end }}
spec:
  replicas: {{ ternary .Values.gateways.replicas .Values.replicas $gateway | int }}
  serviceName: {{ $service }}
  # No pod is ready until a majority runs, so they must start together. Updates still go one by one, but the controller
  # may then delete a pod while one with a lower number is unready. So the deleted pod waits for that one: server.shutdown-wait.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include $labels . | nindent 6 }}
  # Nothing here depends on `replicas` above 1 or on the chart's version, so changing those restarts no pod.
  template:
    metadata:
      labels: {{- merge (include $labels . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "vertikv.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ add $waitSeconds 90 }}
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.topology.zones }}
          labelSelector:
            matchLabels: {{- include $labels . | nindent 14 }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include $labels . | nindent 20 }}
        {{- end }}
      containers:
        - name: vertikv
          {{- include "vertikv.container" . | nindent 10 }}
          command: [sh, -euc]
          args:
            - | {{- .Files.Get "scripts/start.sh" | trim | nindent 14 }}
          env:
            - name: VERTIKV_STORE_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: VERTIKV_ADVERTISE
              value: $(VERTIKV_STORE_NAME).{{ $service }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:16379
            {{- if $gateway }}
            - name: VERTIKV_ROLES
              value: "gateway"
            {{- end }}
            {{- range $setting, $value := include "vertikv.settings" . | fromYaml }}
            - name: VERTIKV_{{ $setting | upper | replace "." "_" | replace "-" "_" }}
              value: {{ $value | replace "$" "$$" | quote }}
            {{- end }}
            - name: VERTIKV_SERVER_SHUTDOWN_WAIT
              value: "{{ $waitSeconds }}s"
            {{- $secret := quote .Values.auth.existingSecret }}
            {{- with (.Values.sentinel).passwordKey }}
            - name: VERTIKV_SENTINEL_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ $secret }}, key: {{ quote . }}}
            - name: VERTIKV_SENTINEL_PASSWORD_PREVIOUS
              valueFrom:
                secretKeyRef: {name: {{ $secret }}, key: "{{ . }}-previous", optional: true}
            {{- end }}
            {{- if .Values.auth.enabled }}
            - name: VERTIKV_SERVER_REQUIREPASS
              valueFrom:
                secretKeyRef: {name: {{ $secret }}, key: {{ quote .Values.auth.passwordKey }}}
            - name: VERTIKV_SERVER_REQUIREPASS_PREVIOUS
              valueFrom:
                secretKeyRef: {name: {{ $secret }}, key: password-previous, optional: true}
            - name: VERTIKV_CLUSTER_SECRET
              valueFrom:
                secretKeyRef: {name: {{ $secret }}, key: cluster-secret, optional: true}
            - name: VERTIKV_CLUSTER_SECRET_PREVIOUS
              valueFrom:
                secretKeyRef: {name: {{ $secret }}, key: cluster-secret-previous, optional: true}
            {{- end }}
            {{- if .Values.topology.labels }}
            - name: NODE_NAME
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
            - name: ZONE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
            {{- end }}
            {{- if not $resources.limits.cpu }}
            - name: CPU_REQUEST
              valueFrom:
                resourceFieldRef: {resource: requests.cpu}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            {{- range $name, $port := include "vertikv.clientPorts" . | fromYaml }}
            - {name: {{ $name }}, containerPort: {{ $port }}}
            {{- end }}
            - {name: admin, containerPort: 9379}
            - {name: node, containerPort: 16379}
            - {name: discovery, containerPort: 17379}
            - {name: bus, containerPort: 18379}
          startupProbe:
            httpGet: {path: /healthz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
            terminationGracePeriodSeconds: 90
          # Not /readyz: a restart does not help a node that has no quorum or is catching up.
          livenessProbe:
            httpGet: {path: /healthz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: 90
          readinessProbe:
            httpGet: {path: /readyz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
          resources: {{- include "vertikv.resources" $resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/vertikv
            {{- include "vertikv.volumeMounts" . | nindent 12 }}
            {{- if $backupClaim }}
            - name: backups
              mountPath: /backups
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes: {{- include "vertikv.volumes" . | nindent 8 }}
        {{- with $backupClaim }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote . }}}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  {{- if $gateway }}
        - name: data
          emptyDir: {}
  {{- else }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels: {{- include $labels . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ include "vertikv.size" .Values.persistence.size }}
  {{- end }}
{{- end }}
{{- end }}
