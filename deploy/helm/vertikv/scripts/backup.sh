encryption=${KEY_FILE:+--encryption-key-file $KEY_FILE}
create() {
  vertikv backup create "$STORAGE" $encryption --host "$HOST" ${TLS:+--tls --cacert $TLS/ca.crt --cert $TLS/tls.crt --key $TLS/tls.key} "$@"
}

if [ "$KIND" = incremental ]; then
  create --incremental
else
  create
  vertikv backup prune "$STORAGE" $encryption --keep "$KEEP"
fi
