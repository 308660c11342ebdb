create() {
  vertikv backup create "$STORAGE" --host "$HOST" ${TLS:+--tls --cacert $TLS/ca.crt --cert $TLS/tls.crt --key $TLS/tls.key} "$@"
}

if [ "$KIND" = incremental ]; then
  create --incremental
else
  create
  vertikv backup prune "$STORAGE" --keep "$KEEP"
fi
