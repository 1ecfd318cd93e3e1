# shellcheck shell=bash disable=SC2034
# Shared by the scripts that try eoslint from outside, as its users get it.
set -euo pipefail

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# Outside of the checkout, whose .git and .mvn would become the root of the sample projects.
scratch=$(mktemp -d)
trap 'stop_gradle; stop_gpg; stop_wine; rm -rf "$scratch"' EXIT
readonly home scratch
# The values of the trial release. The domain is reserved for examples, and the name needs escaping in XML and JSON.
readonly version=9.8.7 url=https://example.org/eoslint
readonly maintainer_name='Example "R&D" <Zürich>' maintainer_email=release@example.org
readonly release=$home/target/ci/release
# What the scripts share besides the release: the checkout that it was made from, its unpacked zip, and downloads.
readonly trials=$home/target/ci/trials
readonly installed=$trials/eoslint
readonly maven_versions=(3.8.1 3.9.16 4.0.0-rc-4)
readonly output=$scratch/output
readonly finding=auto-commit-in-transactional-loop
# Sources whose only warning needs strict mode.
readonly lowered=$home/maven-plugin/src/it/strict/src
# Every Java process here is too short for the optimizing compiler to pay off. Several hundred of them load the
# same classes, so only .ci/distribution has those verified.
export JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS:-} -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m \
-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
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

# printing_to FILE COMMAND...: for 'expect', whose $output then has only standard error.
printing_to() {
  "${@:2}" >"$1"
}

# await FILE REGEX PID: waits until the process has written this. The deadline only ends a hang.
await() {
  local deadline=$((SECONDS + 900))
  while ! grep -Eqs -- "$2" "$1" && kill -0 "$3" 2>/dev/null && ((SECONDS < deadline)); do
    sleep 0.1
  done
  contains "$1" "$2"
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

# require_from_debian PROGRAM PACKAGE...
require_from_debian() {
  command -v "$1" >/dev/null && return
  command -v apt-get >/dev/null || fail "neither '$1' nor 'apt-get' is on the PATH"
  local as_root=()
  ((EUID == 0)) || as_root=(sudo)
  expect 0 "${as_root[@]}" apt-get update
  expect 0 "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "${@:2}"
}

require_release() {
  [[ -d $installed ]] || fail 'there is no release: run .ci/distribution first'
}

# require_maven VERSION: unpacks it to $trials/apache-maven-VERSION.
require_maven() {
  [[ ! -x $trials/apache-maven-$1/bin/mvn ]] || return 0
  expect 0 mvn --batch-mode --non-recursive --file "$trials/checkout/pom.xml" dependency:copy \
    "-Dartifact=org.apache.maven:apache-maven:$1:tar.gz:bin" "-DoutputDirectory=$scratch"
  tar -C "$trials" -xzf "$scratch/apache-maven-$1-bin.tar.gz"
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
  "$gradle_home/bin/gradle" --gradle-user-home "$trials/gradle-home" --console=plain "$@"
}

stop_gradle() {
  [[ ! -x ${gradle_home:-}/bin/gradle ]] || gradle --stop >/dev/null || true
}

stop_gpg() {
  [[ ! -d $scratch/gnupg ]] || gpgconf --homedir "$scratch/gnupg" --kill all || true
}

stop_wine() {
  [[ ! -d $scratch/wine ]] || WINEPREFIX=$scratch/wine wineserver --kill || true
}

# run_neovim SCRIPT: runs a test of editors/neovim with the launcher and the setup from the zip.
run_neovim() {
  require nvim nvim=0.12
  PATH=$installed/bin:$PATH EOSLINT_LUA=$installed/editors/neovim/eoslint.lua EOSLINT_CACHE=off \
    TEST_SCRIPT=$home/editors/neovim/$1 XDG_CACHE_HOME=$scratch XDG_STATE_HOME=$scratch \
    expect 0 nvim --headless -n -i NONE -u NONE -c 'lua dofile(vim.env.TEST_SCRIPT)' -c cquit
}

# equals WHAT ACTUAL EXPECTED
equals() {
  [[ $2 == "$3" ]] || fail "$1 is '$2' instead of '$3'"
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
