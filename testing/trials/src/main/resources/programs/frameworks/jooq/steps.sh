trap 'psql --no-psqlrc --quiet --dbname "$FIRST" --command "set client_min_messages = warning; drop schema if exists stock cascade"' EXIT
psql --no-psqlrc --quiet --set ON_ERROR_STOP=1 --dbname "$FIRST" --file schema.sql
"${JAVA:-java}" -XX:TieredStopAtLevel=1 -Dorg.jooq.no-logo=true -Dorg.jooq.no-tips=true -cp '../lib/*' Generate.java
# The lines that describe the schema show where a difference is. The checksum covers all other lines.
find generated -name '*.java' | sort | xargs cat > classes.txt
grep -E 'createField|Internal\.create|TableOptions\.|^ +\w+\(".*"\)[,;]$' classes.txt | sed -E 's/^ *(public (static )?final \S+( \S+>)? )?//'
sha256sum classes.txt
