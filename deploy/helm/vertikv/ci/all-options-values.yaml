# Every option turned on. The chart's tests render and validate it.
replicas: 7
founders: 5
gateways: {replicas: 2}
fullnameOverride: shop
clusterDomain: example.internal
image: {repository: registry.example/vertikv, tag: "1.0", pullPolicy: Always, pullSecrets: [registry]}
auth: {existingSecret: shop-auth, passwordKey: secret}
tls: {existingSecret: shop-tls, authClients: true}
tikv: {enabled: true}
sql: {enabled: true}
sentinel: {enabled: true, passwordKey: sentinel}
update: {waitSeconds: 600, whileUnready: true}
extraVolumes: [{name: users, secret: {secretName: shop-users}}]
extraVolumeMounts: [{name: users, mountPath: /etc/vertikv/users, readOnly: true}]
serviceAccountName: default
config: {gc.retention: 10m, limits.pipeline-commands: 1000000, server.event-bus: false, logging.format: json, sentinel.replica-port: 26380}
extraEnv: [{name: VERTIKV_GC, value: zgc}]
resources: {limits: {cpu: 4, memory: 8Gi}}
persistence: {size: 100Gi, storageClass: fast}
topology: {zones: DoNotSchedule}
service: {type: LoadBalancer, annotations: {example.com/internal: "true"}}
networkPolicy:
  clients: [{podSelector: {matchLabels: {app: shop}}}]
  admins: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
monitoring:
  serviceMonitor: {enabled: true, labels: {release: prometheus}}
  rules: {enabled: true, labels: {release: prometheus}}
  dashboards: {enabled: true}
backup:
  enabled: true
  incrementalSchedule: "30 * * * *"
  s3: s3://backups/shop
  existingSecret: shop-s3
  encryptionKeySecret: shop-backup-key
  serviceAccountName: default
podAnnotations: {example.com/owner: shop}
podLabels: {team: shop}
priorityClassName: system-cluster-critical
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]
nodeSelector: {kubernetes.io/os: linux}
tolerations: [{key: database, operator: Exists, effect: NoSchedule}]
