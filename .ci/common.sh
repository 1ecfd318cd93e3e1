# shellcheck shell=bash disable=SC2034
# Shared by the scripts that try eoslint from outside, as its users get it.
set -euo pipefail

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$home/pom.xml")
# Outside of the checkout, whose .git and .mvn would become the root of the sample projects.
scratch=$(mktemp -d)
trap 'stop_gradle; rm -rf "$scratch"' EXIT
readonly home version scratch
readonly release=$home/target/ci/release
readonly output=$scratch/output
readonly finding=auto-commit-in-transactional-loop
# Sources whose only warning needs strict mode.
readonly lowered=$home/maven-plugin/src/it/strict/src
# Every Java process here is too short for the optimizing compiler to pay off.
export JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS:-} -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m"
# No script reuses the results of another, or leaves any in the home folder.
export EOSLINT_CACHE=${EOSLINT_CACHE:-$scratch/cache}

fail() {
  printf 'FAILED: %s\n' "$1" >&2
  exit 1
}

step() {
  printf '== %s (at %d s)\n' "$1" "$SECONDS"
}

# expect EXIT_CODE COMMAND...: keeps what the command prints in $output.
expect() {
  local expected=$1 actual=0
  shift
  "$@" >"$output" 2>&1 || actual=$?
  ((actual != expected)) || return 0
  cat "$output" >&2
  fail "'$*' exited with $actual instead of $expected"
}

# contains FILE REGEX
contains() {
  grep -Eq -- "$2" "$1" && return
  tail -n 40 "$1" >&2
  fail "$1 does not match '$2'"
}

# require PROGRAM PACKAGE: takes the program from the PATH, or else from conda-forge.
require() {
  local prefix=$home/target/ci/$1
  command -v "$1" >/dev/null && return
  if [[ ! -x $prefix/bin/$1 ]]; then
    command -v micromamba >/dev/null || fail "neither '$1' nor 'micromamba' is on the PATH"
    expect 0 micromamba create --yes --prefix "$prefix" --override-channels --channel conda-forge "$2"
  fi
  PATH=$PATH:$prefix/bin
}

# use_gradle MAJOR: makes 'gradle' run this release from conda-forge, on our JDK and with a home of its own.
use_gradle() {
  stop_gradle
  gradle_home=$home/target/ci/gradle-$1
  if [[ ! -x $gradle_home/bin/gradle ]]; then
    command -v micromamba >/dev/null || fail "'micromamba' is not on the PATH"
    expect 0 micromamba create --yes --prefix "$gradle_home" --override-channels --channel conda-forge \
      --no-deps "gradle=$1"
  fi
}

gradle() {
  "$gradle_home/bin/gradle" --gradle-user-home "$release/gradle-home" --console=plain "$@"
}

stop_gradle() {
  [[ ! -x ${gradle_home:-}/bin/gradle ]] || gradle --stop >/dev/null || true
}

# lacks FILE REGEX
lacks() {
  grep -E -- "$2" "$1" >&2 || return 0
  fail "$1 matches '$2'"
}

commit() {
  git add --all
  git -c user.name=CI -c user.email=ci@example.com -c commit.gpgsign=false commit --quiet --message "$1"
}

# enter_sample NAME: changes to a new Git repository that holds a sample application.
enter_sample() {
  cd "$(mktemp -d "$scratch/$1 XXXXXX")"
  cp -R "$home/test-fixtures/applications/$1/." .
  git init --quiet
  commit 'Add the application'
}
