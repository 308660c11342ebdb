{{- $backup := .Values.backup }}
{{- if $backup.fullEvery }}
{{- if $backup.incrementalSchedule }}
{{- fail "backup: with fullEvery, set incrementalEvery instead of incrementalSchedule" }}
{{- end }}
{{- if and $backup.serviceAccountName (ne $backup.serviceAccountName (default "" .Values.serviceAccountName)) }}
{{- fail "backup: with fullEvery the nodes write the backups, so set serviceAccountName instead of backup.serviceAccountName" }}
{{- end }}
{{- $env := dict "NAME" (include "vertikv.name" .) "REPLICAS" (int .Values.replicas)
      "STORAGE" (ternary (default "/backups" $backup.s3) "" $backup.enabled) "FULL_EVERY" $backup.fullEvery
      "INCREMENTAL_EVERY" (default "" $backup.incrementalEvery) "KEEP" (int $backup.keep) }}
{{- if $backup.force }}{{ $_ := set $env "FORCE" "yes" }}{{ end }}
{{- if $backup.encryptionKeySecret }}{{ $_ := set $env "KEY_FILE" "/etc/vertikv/backup/key" }}{{ end }}
{{- $secrets := ternary (omit $backup "existingClaim") dict $backup.enabled }}
{{- $pod := dict "root" . "component" "backup-schedule" "script" "schedule.sh" "env" $env "backup" $secrets }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "vertikv.name" . }}-backup-schedule
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "vertikv.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 5
  template:
    metadata:
      labels: {{- include "vertikv.scriptLabels" $pod | nindent 8 }}
    spec: {{- include "vertikv.scriptPod" $pod | nindent 6 }}
{{- else if $backup.incrementalEvery }}
{{- fail "backup: incrementalEvery needs fullEvery" }}
{{- end }}
