{{/* At most 40 characters, so that the names of CronJobs and the labels of pods stay within their limits. */}}
{{- define "vertikv.name" -}}
{{- $name := ternary .Release.Name (printf "%s-vertikv" .Release.Name) (contains "vertikv" .Release.Name) -}}
{{- $name = default $name .Values.fullnameOverride -}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,39}$" $name) -}}
{{- fail (printf "the name %s must begin with a letter, and have at most 40 letters, digits and hyphens: set fullnameOverride" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{/* A size as Kubernetes spells it. 2GiB and 2GB mean 2Gi, as in the settings; other values stay as they are. */}}
{{- define "vertikv.size" -}}
{{- if regexMatch "(?i)^[0-9.]+ ?[kmgt](ib|i|b)$" . -}}
{{- regexReplaceAll "^([0-9.]+) ?(.).*$" (upper .) "${1}${2}i" -}}
{{- else -}}
{{- . -}}
{{- end -}}
{{- end }}

{{/* A container's resources, with their sizes as Kubernetes spells them. */}}
{{- define "vertikv.resources" -}}
{{- $resources := deepCopy (default dict .) -}}
{{- range $amounts := $resources -}}
{{- range $name, $amount := $amounts -}}
{{- if kindIs "string" $amount -}}
{{- $_ := set $amounts $name (include "vertikv.size" $amount) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end }}

{{- define "vertikv.clientHost" -}}
{{ include "vertikv.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "vertikv.adminHost" -}}
{{ include "vertikv.name" . }}-admin.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* A pod's DNS name is its own name, a dot, and this. */}}
{{- define "vertikv.podDomain" -}}
{{ include "vertikv.name" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* These never change, so they may be used in selectors and volume claims. */}}
{{- define "vertikv.releaseLabels" -}}
app.kubernetes.io/name: vertikv
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "vertikv.nodeLabels" -}}
{{ include "vertikv.releaseLabels" . }}
app.kubernetes.io/component: node
{{- end }}

{{- define "vertikv.gatewayLabels" -}}
{{ include "vertikv.releaseLabels" . }}
app.kubernetes.io/component: gateway
{{- end }}

{{/* Selects the nodes with data and the gateways. */}}
{{- define "vertikv.memberSelector" -}}
matchLabels: {{- include "vertikv.releaseLabels" . | nindent 2 }}
matchExpressions:
  - {key: app.kubernetes.io/component, operator: In, values: [node, gateway]}
{{- end }}

{{- define "vertikv.labels" -}}
{{ include "vertikv.releaseLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The fields that all pods have. */}}
{{- define "vertikv.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The fields that all containers have. */}}
{{- define "vertikv.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (default .Chart.AppVersion .Values.image.tag) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* Only tools, such as jcmd and import, need /tmp. */}}
{{- define "vertikv.volumes" -}}
- name: tmp
  emptyDir: {}
{{- with .Values.tls.existingSecret }}
- name: tls
  secret:
    secretName: {{ quote . }}
    defaultMode: 0440
{{- end }}
{{- end }}

{{- define "vertikv.volumeMounts" -}}
- name: tmp
  mountPath: /tmp
{{- if .Values.tls.existingSecret }}
- name: tls
  mountPath: /etc/vertikv/tls
  readOnly: true
{{- end }}
{{- end }}

{{/* The node's settings as YAML: the chart's own, then those of `config`. */}}
{{- define "vertikv.settings" -}}
{{- $fixed := list "cluster" "join" "founders" "roles" "advertise" "data" "port" "admin-port" "node-port" "tls.port" "store.name"
      "store.labels" "discovery.mode" "discovery.kubernetes-service" "discovery.port" "discovery.bus-port" "server.cluster-client-offset"
      "server.requirepass" "server.requirepass-previous" "server.shutdown-wait"
      "cluster-secret" "cluster-secret-previous" "tikv.port" "tikv.raw-port" "tikv.allow-anonymous" -}}
{{- range keys .Values.config -}}
{{- if has . $fixed }}{{ fail (printf "config: %s is set by the chart" .) }}{{ end -}}
{{- end -}}
{{- $name := include "vertikv.name" . -}}
{{- $founders := list -}}
{{- /* Once a single pod has company, it is no longer the only founder: with an empty volume it would form a second cluster. */ -}}
{{- range until (min .Values.founders .Values.replicas | int) -}}
{{- $founders = append $founders (printf "%s-%d.%s:16379" $name . (include "vertikv.podDomain" $)) -}}
{{- end -}}
{{- $own := dict "cluster" $name "join" (join "," $founders) "discovery.mode" "kubernetes"
      "discovery.kubernetes-service" (include "vertikv.podDomain" .) "store.rejoin" "true" "server.shutdown-delay" "5s" -}}
{{- if not .Values.auth.enabled }}{{ $_ := set $own "acl.protected-mode" "false" }}{{ end -}}
{{- if .Values.tls.existingSecret -}}
{{- $own = merge $own (dict "tls.port" "6379" "tls.plain-port" "false" "tls.cluster" "true" "tls.admin" "true"
      "tls.auth-clients" (ternary "yes" "no" .Values.tls.authClients) "tls.cert-file" "/etc/vertikv/tls/tls.crt"
      "tls.key-file" "/etc/vertikv/tls/tls.key" "tls.ca-cert-file" "/etc/vertikv/tls/ca.crt") -}}
{{- end -}}
{{- if (.Values.tikv).enabled -}}
{{- if and .Values.auth.enabled (not .Values.tikv.allowAnonymous) (not (and .Values.tls.existingSecret .Values.tls.authClients)) -}}
{{- fail "TiKV's clients send no password: set tls.existingSecret and tls.authClients, or tikv.allowAnonymous" -}}
{{- end -}}
{{- $own = merge $own (dict "tikv.port" "2379" "tikv.raw-port" "2479") -}}
{{- if .Values.tikv.allowAnonymous }}{{ $_ := set $own "tikv.allow-anonymous" "true" }}{{ end -}}
{{- end -}}
{{- if (.Values.sql).enabled }}{{ $_ := set $own "sql-port" "5432" }}{{ end -}}
{{- if (.Values.sentinel).enabled }}{{ $_ := set $own "sentinel.port" "26379" }}{{ end -}}
{{- range $setting, $value := .Values.config -}}
{{- /* toString would write a million as 1e+06. */ -}}
{{- $_ := set $own $setting (kindIs "string" $value | ternary $value (toJson $value)) -}}
{{- end -}}
{{- toYaml $own -}}
{{- end }}

{{/* The ports for clients by name, as YAML. They follow the settings, so those under `config` count too. */}}
{{- define "vertikv.clientPorts" -}}
redis: 6379
redis-cluster: 11379
{{- /* sentinel.port and sentinel-port give the same environment variable. */}}
{{- $settings := dict }}
{{- range $setting, $value := include "vertikv.settings" . | fromYaml }}{{ $_ := set $settings (replace "." "-" $setting) $value }}{{ end }}
{{- range $name, $setting := dict "sql" "sql-port" "sentinel" "sentinel-port" "redis-replica" "sentinel-replica-port"
      "tikv" "tikv-port" "tikv-raw" "tikv-raw-port" }}
{{- with get $settings $setting | int }}
{{ $name }}: {{ . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "vertikv.servicePorts" -}}
{{- range $name, $port := include "vertikv.clientPorts" . | fromYaml }}
- {name: {{ $name }}, port: {{ $port }}, targetPort: {{ $name }}}
{{- end }}
{{- end }}

{{/* The claim that the pods with data mount for the cluster's backup schedule; empty: none. */}}
{{- define "vertikv.backupClaim" -}}
{{- with .Values.backup }}{{ if and .enabled .fullEvery }}{{ .existingClaim }}{{ end }}{{ end -}}
{{- end }}

{{/* Changes with the values that restart the pods with data. */}}
{{- define "vertikv.podChecksum" -}}
{{- $values := omit .Values "replicas" "update" "gateways" "service" "networkPolicy" "monitoring" "backup" "jobs" -}}
{{- with include "vertikv.backupClaim" . }}{{ $_ := set $values "backupClaim" . }}{{ end -}}
{{- list $values (.Values.update).waitSeconds .Chart.AppVersion | toJson | sha256sum -}}
{{- end }}

{{/*
Refuses to begin a rolling update while some pods are ready and others are not. An update that is under way may be corrected.
`helm template` and rollbacks cannot look at the cluster; there, only the pods' own wait applies.
*/}}
{{- define "vertikv.checkUpdate" -}}
{{- with and .Release.IsUpgrade (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "vertikv.name" .)) -}}
{{- $ready := int .status.readyReplicas -}}
{{- $restarts := ne (dig "metadata" "annotations" "checksum/pods" "" .) (include "vertikv.podChecksum" $) -}}
{{- $begins := eq (toString .status.currentRevision) (toString .status.updateRevision) -}}
{{- if and $restarts $begins (gt $ready 0) (lt $ready (int .spec.replicas)) (not ($.Values.update).whileUnready) -}}
{{- fail (printf "only %d of %d pods are ready, and this upgrade restarts the pods. Repair the others first, or set update.whileUnready=true"
      $ready (int .spec.replicas)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
A pod that runs a script against the cluster: its labels and its spec.
Takes root, component, script, env, and perhaps backup (the values of that name).
*/}}
{{- define "vertikv.scriptLabels" -}}
{{ include "vertikv.releaseLabels" .root }}
app.kubernetes.io/component: {{ .component }}
{{- end }}

{{- define "vertikv.scriptPod" -}}
{{- $values := .root.Values -}}
{{- $backup := default dict .backup -}}
{{- $tls := ternary "" "/etc/vertikv/tls" (empty $values.tls.existingSecret) -}}
{{- $env := merge (dict "HOST" (include "vertikv.clientHost" .root) "POD_DOMAIN" (include "vertikv.podDomain" .root) "TLS" $tls) .env -}}
{{ include "vertikv.pod" .root }}
restartPolicy: Never
{{- with default $values.serviceAccountName $backup.serviceAccountName }}
serviceAccountName: {{ quote . }}
{{- end }}
containers:
  - name: {{ .component }}
    {{- include "vertikv.container" .root | nindent 4 }}
    command: [sh, -euc]
    args:
      - | {{- .root.Files.Get "scripts/common.sh" | trim | nindent 8 }}
        {{- .root.Files.Get (printf "scripts/%s" .script) | trim | nindent 8 }}
    env:
      {{- range $name, $value := $env }}
      - name: {{ $name }}
        value: {{ quote $value }}
      {{- end }}
      {{- if $values.auth.enabled }}
      - name: VERTIKV_CTL_PASSWORD
        valueFrom:
          secretKeyRef: {name: {{ quote $values.auth.existingSecret }}, key: {{ quote $values.auth.passwordKey }}}
      - name: PREVIOUS_PASSWORD
        valueFrom:
          secretKeyRef: {name: {{ quote $values.auth.existingSecret }}, key: password-previous, optional: true}
      {{- end }}
    {{- with $backup.existingSecret }}
    envFrom:
      - secretRef: {name: {{ quote . }}}
    {{- end }}
    resources: {{- include "vertikv.resources" $values.jobs.resources | nindent 6 }}
    volumeMounts:
      {{- include "vertikv.volumeMounts" .root | nindent 6 }}
      {{- if $backup.encryptionKeySecret }}
      - name: backup-key
        mountPath: /etc/vertikv/backup
        readOnly: true
      {{- end }}
      {{- if $backup.existingClaim }}
      - name: backups
        mountPath: /backups
      {{- end }}
volumes:
  {{- include "vertikv.volumes" .root | nindent 2 }}
  {{- with $backup.encryptionKeySecret }}
  - name: backup-key
    secret: {secretName: {{ quote . }}, defaultMode: 0440}
  {{- end }}
  {{- with $backup.existingClaim }}
  - name: backups
    persistentVolumeClaim: {claimName: {{ quote . }}}
  {{- end }}
{{- end }}
