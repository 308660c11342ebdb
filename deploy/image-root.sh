#!/bin/sh
# Makes the root folder of the image: the distribution, a shell for its launcher, and the system libraries that Java and RocksDB load.
# Run it as root on Debian or Ubuntu, with the package busybox-static.
#
#   image-root.sh DISTRIBUTION ROOT      DISTRIBUTION is the release archive, or a folder to which it was unpacked
set -eu

fail() {
  echo "image-root.sh: $*" >&2
  exit 1
}

[ $# -eq 2 ] || fail "usage: image-root.sh DISTRIBUTION ROOT"
distribution=$1
root=$2
home=$root/opt/vertikv
user=10001
[ ! -e "$root" ] || fail "$root exists already"
busybox=$(command -v busybox) || fail "busybox is missing: install the package busybox-static"

umask 022
mkdir -p "$home" "$root/bin" "$root/etc" "$root/tmp" "$root/var/lib/vertikv" "$root/usr/share/doc"

# Both keep the times of the jars. Java ignores the start-up cache if these change.
if [ -d "$distribution" ]; then cp -a "$distribution/." "$home"; else tar -xzf "$distribution" -C "$home" --strip-components=1; fi
[ -x "$home/runtime/bin/java" ] || fail "$distribution has no Java runtime: use the archive of mvn package"
rm -rf "${home:?}/docs" "$home/helm" "$home/conf/vertikv.service"

cp "$busybox" "$root/bin/busybox"
for applet in $("$busybox" --list); do
  [ "$applet" = busybox ] || ln -s busybox "$root/bin/$applet"
done

# ldd names each library at the path where the loader looks for it. Those of the runtime itself are in place already.
for library in $(find "$home" "$root/bin/busybox" -type f \( -name '*.so' -o -name java -o -name busybox \) -exec ldd {} + 2>/dev/null |
  sed -n 's|^[[:space:]]\(.* => \)\{0,1\}\(/\(usr/\)\{0,1\}lib[^ ]*\) (0x.*|\2|p' | sort -u); do
  mkdir -p "$root$(dirname "$library")"
  cp -L "$library" "$root$library"
done

# The licences of what comes from the system. The copyright files refer to the full texts in common-licenses.
for package in busybox-static libc6 libgcc-s1 libstdc++6; do
  mkdir "$root/usr/share/doc/$package"
  cp -L "/usr/share/doc/$package/copyright" "$root/usr/share/doc/$package"
done
cp -a /usr/share/common-licenses "$root/usr/share"
dpkg-query --show busybox-static libc6 libgcc-s1 libstdc++6 >"$root/usr/share/doc/versions"

printf 'root:x:0:0::/:/bin/false\nvertikv:x:%s:%s::/var/lib/vertikv:/bin/sh\n' $user $user >"$root/etc/passwd"
printf 'root:x:0:\nvertikv:x:%s:\n' $user >"$root/etc/group"
echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
chmod 1777 "$root/tmp"
chown "$user:$user" "$root/var/lib/vertikv"
