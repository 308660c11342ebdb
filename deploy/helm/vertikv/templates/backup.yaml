{{- $backup := .Values.backup }}
{{- if $backup.enabled }}
{{- if eq (empty $backup.s3) (empty $backup.existingClaim) }}
{{- fail "backup: set either s3 or existingClaim" }}
{{- end }}
{{- range $kind, $schedule := dict "full" $backup.schedule "incremental" $backup.incrementalSchedule }}
{{- if and $schedule (not $backup.fullEvery) }}
{{- $env := dict "KIND" $kind "STORAGE" (default "/backups" $backup.s3) "KEEP" (int $backup.keep) }}
{{- if $backup.encryptionKeySecret }}{{ $_ := set $env "KEY_FILE" "/etc/vertikv/backup/key" }}{{ end }}
{{- $pod := dict "root" $ "component" "backup" "script" "backup.sh" "env" $env "backup" $backup }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "vertikv.name" $ }}-{{ eq $kind "full" | ternary "backup" "changes" }}
  namespace: {{ quote $.Release.Namespace }}
  labels: {{- include "vertikv.labels" $ | nindent 4 }}
spec:
  schedule: {{ quote $schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels: {{- include "vertikv.scriptLabels" $pod | nindent 12 }}
        spec: {{- include "vertikv.scriptPod" $pod | nindent 10 }}
{{- end }}
{{- end }}
{{- end }}
