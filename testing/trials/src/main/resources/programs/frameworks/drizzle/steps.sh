# The filters remove drizzle-kit's spinners, and its lines that name files of this machine.
run() { URL="$1" drizzle-kit "${@:2}" 2>&1 | sed -E 's/\x1b\[[0-9;?]*[A-Za-z]//g' | grep -vE 'config|driver|Pulling schema|fetch|^\s*$'; }
push() { run "$1" push; }

trap 'psql --no-psqlrc --quiet --dbname "$FIRST" --command "set client_min_messages = warning; drop schema if exists stock cascade"' EXIT
node -p 'JSON.parse(fs.readFileSync("../node_modules/drizzle-kit/package.json")).version' > version.txt
push "$FIRST"
push "$SECOND"
WIDE=1 push "$THIRD"
WIDE=1 push "$FIRST"
run "$SECOND" pull > pull.txt
cat pulled/schema.ts pulled/relations.ts pulled/*.sql
