# Kubernetes copies the zone of a node to its pods from version 1.35 on. A store's label has at most 63 characters.
if [ -n "${NODE_NAME:-}" ]; then
  export VERTIKV_STORE_LABELS="${ZONE:+zone=$ZONE,}host=$(printf %.63s "$NODE_NAME")"
fi
# Without a CPU limit Java sees all processors of the host, and the node would start threads for all of them.
if [ -n "${CPU_REQUEST:-}" ]; then
  export VERTIKV_JAVA_OPTS="-XX:ActiveProcessorCount=$((CPU_REQUEST > 2 ? CPU_REQUEST : 2)) ${VERTIKV_JAVA_OPTS:-}"
fi
# An image from before 1.0 would refuse this setting.
grep -q shutdown-wait /opt/vertikv/conf/vertikv.conf || unset VERTIKV_SERVER_SHUTDOWN_WAIT
exec vertikv start
