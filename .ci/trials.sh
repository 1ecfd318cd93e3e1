# shellcheck shell=bash disable=SC2034
# Shared by the scripts that try eoslint from outside, as its users get it.
# shellcheck source=.ci/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

readonly installed=$scratch/eoslint
# The local Maven repository of a user who has never had eoslint.
readonly downloads=$scratch/downloads
readonly maven_versions=(3.9.16 3.10.3 4.0.0-rc-4)
readonly finding=auto-commit-in-transactional-loop
readonly compile_first="Run 'mvn compile' or 'gradle classes' first" uncompiled='Kotlin is not checked without its compiled classes'
# Sources whose only warning needs strict mode.
readonly lowered=$home/maven-plugin/src/it/strict/src
# Every Java process here is too short for the optimizing compiler to pay off. Several hundred of them load the
# same classes, so only the suite 'release' has those verified.
export JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS:-} -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m \
-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
# No script reuses the results of another, or leaves any in the home folder.
export EOSLINT_CACHE=$scratch/cache

# Sets $packages and $version, and unpacks the zip to $installed.
# It takes the packages of .ci/build, unless EOSLINT_PACKAGES names the folder of a release.
require_packages() {
  [[ -n ${EOSLINT_PACKAGES:-} ]] || "$home/.ci/build"
  packages=${EOSLINT_PACKAGES:-$built_packages}
  version=$(basename "$packages"/eoslint-*-bin.zip -bin.zip)
  version=${version#eoslint-}
  require_from_debian unzip unzip
  expect 0 unzip "$packages/eoslint-$version-bin.zip" -d "$scratch"
  mv "$scratch/eoslint-$version" "$installed"
}

# enter_sample NAME: changes to a new Git repository that holds a sample application.
enter_sample() {
  cd "$(mktemp -d "$scratch/$1 XXXXXX")"
  cp -R "$home/test-fixtures/applications/$1/." .
  git init --quiet
  commit 'Add the application'
}

# readme_plugin VERSION: prints the name of a file with the README's snippet.
readme_plugin() {
  sed -n "/^<plugin>/,/^<\/plugin>/{s|<version>[^<]*|<version>$1|;p}" "$home/README.md" >"$scratch/plugin.xml"
  echo "$scratch/plugin.xml"
}

# enter_tutorial VERSION REPOSITORY: changes to the tutorial's service, with the README's plugin from this folder.
enter_tutorial() {
  cd "$(mktemp -d "$scratch/billing XXXXXX")"
  cp -R "$home/test-fixtures/tutorial/." .
  local team="<id>team</id><url>file://$2</url>"
  sed -i -e "/<plugins>/r $(readme_plugin "$1")" \
    -e "s|</project>|<repositories><repository>$team</repository></repositories>&|" \
    -e "s|</project>|<pluginRepositories><pluginRepository>$team</pluginRepository></pluginRepositories>&|" pom.xml
}

add_uncompiled_kotlin() {
  mkdir -p order-relay/src/main/kotlin
  printf '%s\n' 'import org.apache.kafka.clients.producer.Producer' 'class Audit(val out: Producer<*, *>)' \
    >order-relay/src/main/kotlin/Audit.kt
}

# says REGEX: the output has this text, wherever its lines break.
says() {
  tr -s ' \n' ' ' <"$output" >"$scratch/unwrapped"
  contains "$scratch/unwrapped" "$1"
}

has_terminal_layout() {
  contains "$output" '^ +[0-9]+ \| '
  contains "$output" '^  fix: '
}

# run_neovim SCRIPT: runs a test of editors/neovim with the launcher and the setup from the zip.
run_neovim() {
  require nvim nvim=0.12
  PATH=$installed/bin:$PATH EOSLINT_LUA=$installed/editors/neovim/eoslint.lua EOSLINT_CACHE=off \
    TEST_SCRIPT=$home/editors/neovim/$1 XDG_CACHE_HOME=$scratch XDG_STATE_HOME=$scratch \
    expect 0 nvim --headless -n -i NONE -u NONE -c 'lua dofile(vim.env.TEST_SCRIPT)' -c cquit
}
