#!/usr/bin/env bash
# Prints the folder of PMD's libraries, which Maven fetches once.
set -euo pipefail
here=$(cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
readonly here
readonly libraries=${here%/*}/target/pmd

if [[ ! -d $libraries ]]; then
  printf 'Fetching PMD; this happens once.\n' >&2
  mvn --quiet --batch-mode --no-transfer-progress --file "$here/pom.xml" \
    dependency:copy-dependencies >&2
fi
printf '%s\n' "$libraries"
