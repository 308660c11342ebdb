# The values of the chart, with their defaults. docs/operate/kubernetes.md explains how to use them.

# Number of pods. Lower it only with `helm upgrade`, which first moves the data off the pods that go.
# 1: a single pod, with one copy of the data. It can grow to three or more, but not back.
replicas: 3
# The first pods form the cluster. 3: each region has three replicas. 5: five. Do not change it after the install.
founders: 3

update:
  # How long a pod that is to stop keeps serving while another pod is unready.
  waitSeconds: 3600
  # true: `helm upgrade` may begin to restart pods although one is unready.
  whileUnready: false

# Pods without data, behind the service NAME-gateway. With TLS, the certificate must also name NAME-gateway and *.NAME-gateways.
gateways:
  replicas: 0
  resources:
    requests:
      cpu: 1
      memory: 1Gi
    limits:
      memory: 1Gi

# Name of the client service, and the start of all other names. Empty: RELEASE-vertikv, or the release's name if that contains "vertikv".
fullnameOverride: ""
# DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local

image:
  # Build the image with deploy/Dockerfile, and push it to your registry.
  repository: vertikv
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

auth:
  # false: every program that reaches the pods can read and change all data.
  enabled: true
  # A Secret that you create. It may also have the keys password-previous, cluster-secret and cluster-secret-previous.
  existingSecret: vertikv
  # Key of the default user's password in that Secret.
  passwordKey: password

tls:
  # A Secret with tls.crt, tls.key (PKCS #8) and ca.crt. It turns TLS on for clients, the admin port and between nodes.
  # The certificate is for server and client use, and names NAME, NAME-admin and *.NAME-headless, each with .NAMESPACE.svc.DOMAIN.
  existingSecret: ""
  # Whether clients must present a certificate from the same CA.
  authClients: false

sql:
  # Serves PostgreSQL's clients on port 5432.
  enabled: false

sentinel:
  # Serves Sentinel's clients on port 26379.
  enabled: false
  # Key of that port's password in auth.existingSecret; KEY-previous is accepted too. Empty: it has none.
  passwordKey: ""

tikv:
  # Serves TiKV's clients: transactions on port 2379, raw keys on 2479.
  enabled: false
  # They send no password. With auth.enabled they need tls.authClients, or this: then all that reach the ports are served.
  allowAnonymous: false

# Settings by their full names, such as `gc.retention: 10m`. `vertikv config --reference` lists them all.
config: {}
# Additional environment variables of the nodes, such as VERTIKV_JAVA_OPTS, as in a container's `env`.
extraEnv: []
# Additional volumes of the nodes, such as one for acl.file, as in a pod's `volumes` and a container's `volumeMounts`.
extraVolumes: []
extraVolumeMounts: []

# Heap and caches are sized from the memory limit, which should be at least 1Gi.
# Threads are sized from the CPU limit, or else from the CPU request.
resources:
  requests:
    cpu: 1
    memory: 2Gi
  limits:
    memory: 2Gi

# The volume of each pod. Kubernetes does not allow changing these after the install.
persistence:
  size: 20Gi
  # Empty: the default class.
  storageClass: ""

topology:
  # ScheduleAnyway: spread the pods over zones if possible. DoNotSchedule: a pod waits until it can be spread.
  zones: ScheduleAnyway
  # Whether each store reports its zone and host, so that placement spreads the replicas of a region over them.
  labels: true

# The service for clients.
service:
  type: ClusterIP
  annotations: {}

networkPolicy:
  # Only the cluster's own pods may reach the three ports between nodes.
  enabled: true
  # Peers that may reach the ports for Redis, Sentinel, SQL and TiKV clients, as in a NetworkPolicy's `from`. Empty: all.
  clients: []
  # Peers that may reach the admin port, such as Prometheus. Empty: all.
  admins: []

# The first two need the Prometheus operator. Give each the labels by which your Prometheus or Grafana selects it.
monitoring:
  serviceMonitor:
    enabled: false
    interval: 15s
    labels: {}
  # The rules cover all VertiKV clusters that a Prometheus scrapes, so enable them in one release.
  rules:
    enabled: false
    labels: {}
  # A ConfigMap for Grafana's sidecar.
  dashboards:
    enabled: false
    labels:
      grafana_dashboard: "1"

backup:
  enabled: false
  # The cluster's own schedule, in which all nodes write: the time between full backups, such as 1d, and between incremental ones, such as 15m.
  # Every pod with data then mounts existingClaim, which must be ReadWriteMany. Empty: CronJobs take the backups.
  fullEvery: ""
  incrementalEvery: ""
  # Lets the schedule change to another storage or a shorter retention. Set it back afterwards.
  force: false
  # For CronJobs: when to take a full backup, and delete old ones.
  schedule: "0 3 * * *"
  # For CronJobs: when to store the changes since the last backup, which allows a restore to any point in time. Empty: never.
  incrementalSchedule: ""
  # Number of full backups to keep.
  keep: 7
  # The storage is either s3://BUCKET/PREFIX or a PersistentVolumeClaim that you create.
  s3: ""
  existingClaim: ""
  # A Secret whose keys become environment variables: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION, AWS_ENDPOINT_URL.
  existingSecret: ""
  # A Secret whose key `key` encrypts the backups. Keep a copy of it outside Kubernetes.
  encryptionKeySecret: ""
  # For CronJobs: an existing service account, for a web identity. Empty: that of all pods.
  serviceAccountName: ""

# The Jobs for backups and scaling, and the pod of `helm test`.
jobs:
  # How long moving the data off the pods that go may take. Give `helm upgrade` a --timeout of the same length.
  removeSeconds: 3600
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 1Gi

# For the nodes.
podAnnotations: {}
podLabels: {}
priorityClassName: ""
# Replaces the default, which prefers a different host for each pod.
affinity: {}

# For all pods, including those of Jobs.
# The service account must exist. Its token is not mounted, because no pod calls the API server.
serviceAccountName: ""
nodeSelector: {}
tolerations: []
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
