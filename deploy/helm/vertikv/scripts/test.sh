# Checks that the store of each pod serves. Without TLS, it also writes and reads a key that expires after a minute.
list_stores
echo "$stores"
for ordinal in $(seq 0 $((REPLICAS - 1))); do
  if ! echo "$stores" | grep -q -E "^ *[0-9]+ +$NAME-$ordinal +(serving|preparing)"; then
    echo "The store of $NAME-$ordinal does not serve."
    exit 1
  fi
done
[ -z "$TLS" ] || exit 0

request() {
  printf '*%s\r\n' $#
  for word; do printf '$%s\r\n%s\r\n' $(printf %s "$word" | wc -c) "$word"; done
}
value=written-$(date +%s)
{
  [ -z "${VERTIKV_CTL_PASSWORD:-}" ] || request AUTH "$VERTIKV_CTL_PASSWORD"
  request SET vertikv:helm-test "$value" EX 60
  request GET vertikv:helm-test
  request QUIT
} >/tmp/requests
# The input stays open until the server has answered QUIT.
timeout 60 nc "$HOST" 6379 -e sh -c 'cat /tmp/requests; cat >/tmp/replies'
cat /tmp/replies
grep -q "$value" /tmp/replies
