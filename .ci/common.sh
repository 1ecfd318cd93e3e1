# shellcheck shell=bash disable=SC2034
# Shared by all scripts: a scratch folder, assertions, and the tools.
set -euo pipefail

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# Outside of the checkout, whose .git and .mvn would become the root of the sample projects.
scratch=$(mktemp -d)
trap 'stop_gradle; stop_gpg; stop_wine; rm -rf "$scratch"' EXIT
readonly home scratch
readonly output=$scratch/output
# The results for the sample projects must not depend on what this machine has downloaded.
export EOSLINT_MAVEN_REPOSITORY=off
# Where .ci/build leaves the product: as users get it, and in a local repository for Maven's later runs.
# That repository is this checkout's own, so no other build can replace its snapshots.
readonly built_packages=$home/target/ci/packages local_repository=$home/target/ci/maven
# To compile a plugin, Gradle first generates a jar of its API, which takes a minute. This home keeps it.
readonly compiling_gradle_home=$home/target/ci/gradle-home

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

# from_conda FOLDER FILE ARGUMENT...: installs packages of conda-forge into target/ci/FOLDER, unless it has the file.
from_conda() {
  local prefix=$home/target/ci/$1
  [[ ! -e $prefix/$2 ]] || return 0
  command -v micromamba >/dev/null || fail "'micromamba' is not on the PATH, and is needed to install $1"
  expect 0 micromamba create --yes --prefix "$prefix" --override-channels --channel conda-forge "${@:3}"
}

# require PROGRAM PACKAGE: takes the program from the PATH, or else from conda-forge.
require() {
  command -v "$1" >/dev/null && return
  from_conda "$1" "bin/$1" "$2"
  PATH=$PATH:$home/target/ci/$1/bin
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

# maven_here ARGUMENT...: runs Maven on this checkout.
maven_here() (
  cd "$home"
  mvn --batch-mode --no-transfer-progress "-Dmaven.repo.local=$local_repository" -Pverification "$@"
)

# test_modules MODULES ARGUMENT...: runs all their tests, also the slow ones, on the built product.
test_modules() {
  "$home/.ci/build" || return
  maven_here -Dquick -Dfull -DfailIfNoTests --fail-at-end --projects "$@" test
}

# test_with_fresh_seed PROPERTIES MODULES ARGUMENT...: test_modules, with one seed in each of these properties.
# A fresh one keeps the analyzer from being fitted to one batch. SEED repeats an earlier one.
test_with_fresh_seed() {
  local seed=${SEED:-$((RANDOM * 32768 + RANDOM))} property options=()
  local repeat="To repeat this run: SEED=$seed .ci/run ${0##*/}"
  for property in $1; do
    options+=("-D$property=$seed")
  done
  step "$repeat"
  test_modules "${@:2}" "${options[@]}" || fail "a test has failed. $repeat"
}

# The proofs of other modules use the broker of verification/broker-proofs, which has only a jar of tests.
require_broker() {
  "$home/.ci/build"
  expect 0 maven_here -Dquick -DskipTests -DallowIncompleteProjects --projects verification/broker-proofs install
}

# require_maven VERSION: unpacks it to $scratch/apache-maven-VERSION.
require_maven() {
  [[ ! -x $scratch/apache-maven-$1/bin/mvn ]] || return 0
  expect 0 maven_here --non-recursive dependency:copy \
    "-Dartifact=org.apache.maven:apache-maven:$1:tar.gz:bin" "-DoutputDirectory=$scratch"
  tar -C "$scratch" -xzf "$scratch/apache-maven-$1-bin.tar.gz"
}

# use_gradle VERSION: makes 'gradle' run this release from conda-forge, on our JDK and with a home of its own.
use_gradle() {
  stop_gradle
  gradle_home=$home/target/ci/gradle-$1
  from_conda "gradle-$1" bin/gradle --no-deps "gradle=$1"
}

gradle() {
  "$gradle_home/bin/gradle" --gradle-user-home "$scratch/gradle-home" --console=plain "$@"
}

stop_gradle() {
  [[ -d $scratch/gradle-home/daemon ]] || return 0
  gradle --stop >/dev/null || true
  # A daemon still writes to its home after it has answered. The name of its log holds its process id.
  local log
  for log in "$scratch"/gradle-home/daemon/*/daemon-*.out.log; do
    log=${log##*/daemon-}
    timeout 30 tail --pid="${log%%.*}" --follow /dev/null || true
  done
}

stop_gpg() {
  [[ ! -d $scratch/gnupg ]] || gpgconf --homedir "$scratch/gnupg" --kill all || true
}

stop_wine() {
  [[ ! -d $scratch/wine ]] || WINEPREFIX=$scratch/wine wineserver --kill || true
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
