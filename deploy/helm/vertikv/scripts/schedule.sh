# Sets or ends the cluster's backup schedule. The Job repeats this while the pods start.
backup() { vertikv backup "$@" --host "$HOST" ${TLS:+--tls --cacert $TLS/ca.crt --cert $TLS/tls.crt --key $TLS/tls.key}; }

list_stores
role=$(ctl standby status --json)
if ! echo "$role" | grep -q '"state" : "primary"'; then
  echo "This cluster is a standby, and takes the schedule from its primary."
  exit 0
fi
if [ -z "$STORAGE" ]; then
  backup unschedule
  exit 0
fi

set -- --full-every "$FULL_EVERY" ${INCREMENTAL_EVERY:+--incremental-every $INCREMENTAL_EVERY} --keep "$KEEP" \
  ${KEY_FILE:+--encryption-key-file $KEY_FILE} ${FORCE:+--force}
case $STORAGE in s3://*)
  # The nodes do not have this pod's environment.
  endpoint=${AWS_ENDPOINT_URL_S3:-${AWS_ENDPOINT_URL:-}}
  region=${AWS_REGION:-${AWS_DEFAULT_REGION:-}}
  set -- "$@" ${AWS_ACCESS_KEY_ID:+--send-credentials} ${endpoint:+--s3-endpoint $endpoint} ${region:+--s3-region $region}
esac
# With exit code 4 the schedule is set, but a node that is down was not checked.
backup schedule "$STORAGE" "$@" || [ $? = 4 ]
