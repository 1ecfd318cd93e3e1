#!/usr/bin/env bash
# Runs one of the measuring programs, and builds them when they are missing or older than their
# sources. Usage: launch.sh MAIN-CLASS [ARGUMENT...]
#
# JAVA_HOME    the Java to use (17 or newer) instead of the one on the PATH
set -euo pipefail

home=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
readonly home
readonly target=$home/verification/benchmarks/target
readonly jar=$target/eoslint-benchmarks.jar
readonly java=${JAVA_HOME:+$JAVA_HOME/bin/}java

is_built() {
  [[ -f $jar && -d $target/lib ]] || return 1
  local newer
  newer=$(find "$home"/pom.xml "$home"/verification/benchmarks/{pom.xml,src/main} -newer "$jar")
  [[ -z $newer ]]
}

if ! is_built; then
  printf 'Building the benchmarks; this happens once and after changes of their sources.\n' >&2
  rm -f "$jar"
  (cd "$home" && mvn --quiet --batch-mode --no-transfer-progress -Dquick -Dmaven.test.skip \
    -f verification/benchmarks/pom.xml package) >&2 || exit 2
fi

# In the C locale, Java cannot name a file with non-ASCII characters.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
C | POSIX) { export LC_ALL=C.UTF-8; } 2>/dev/null ;;
esac

exec "$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$jar:$target/lib/*" "$@"
