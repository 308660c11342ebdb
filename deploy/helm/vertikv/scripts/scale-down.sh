# Removes the stores of the pods that the new number of replicas leaves out, and waits until their data has moved.
if ! list_stores; then
  # An upgrade may be what repairs the cluster, so it continues if DNS shows that it deletes no pod.
  for ordinal in $(seq "$REPLICAS" $((REPLICAS + 15))); do
    if ! nslookup -type=a "$NAME-$ordinal.$POD_DOMAIN" 2>&1 | grep -q NXDOMAIN; then
      echo "The cluster does not answer, so the data of $NAME-$ordinal cannot be moved. Keep the number of replicas until it does."
      exit 1
    fi
  done
  echo "The cluster does not answer, but no pod is to be deleted."
  exit 0
fi

surplus=$(echo "$stores" | awk -v prefix="$NAME-" -v replicas="$REPLICAS" '
  $2 ~ "^" prefix "[0-9]+$" && substr($2, length(prefix) + 1) + 0 >= replicas + 0 && $3 !~ /^removed/ { print $2 }')
if [ -z "$surplus" ]; then
  echo "No store is to be removed."
  exit 0
fi
ctl stores remove $surplus --yes --wait --seconds "$REMOVE_SECONDS"
