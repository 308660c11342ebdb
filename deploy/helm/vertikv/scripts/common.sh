# While the password changes, every pod accepts the previous one, and only restarted pods the new one.
[ -z "${PREVIOUS_PASSWORD:-}" ] || export VERTIKV_CTL_PASSWORD="$PREVIOUS_PASSWORD"

ctl() { vertikv ctl --admin "${TLS:+https://}$admin" ${TLS:+--cacert $TLS/ca.crt --cert $TLS/tls.crt --key-file $TLS/tls.key} "$@"; }

# Sets stores, and admin to the first pod that can list them. The admin service also leads to pods that cannot.
list_stores() {
  for ordinal in $(seq 0 $((REPLICAS - 1))); do
    admin=$NAME-$ordinal.$POD_DOMAIN:9379
    if stores=$(ctl stores); then return 0; fi
  done
  return 1
}
