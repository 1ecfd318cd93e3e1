#!/usr/bin/env bash
# The step of action.yml: logs the findings, annotates them, writes the job summary and exits as eoslint does.
set -euo pipefail

# add_flag NAME VALUE [FALSE_FLAG]: passes an input as the flag of the same name, or as FALSE_FLAG.
add_flag() {
  case $2 in
    true | True | TRUE) arguments+=("--$1") ;;
    false | False | FALSE) arguments+=("${@:3}") ;;
    '') ;;
    *)
      echo "::error::The input '$1' must be true or false."
      echo 'exit-code=2' >>"$GITHUB_OUTPUT"
      exit 2
      ;;
  esac
}

# With 'set-default: false', setup-java leaves the job's Java alone, and names ours only in JAVA_HOME_25_X64 or the like.
choose_java() {
  local needed=25 name
  [[ $("${JAVA_HOME:+$JAVA_HOME/bin/}java" -version 2>&1) =~ version\ \"([0-9]+) ]] &&
    ((BASH_REMATCH[1] >= needed)) && return
  for name in ${!JAVA_HOME_*}; do
    if [[ $name =~ ^JAVA_HOME_([0-9]+)_ ]] && ((BASH_REMATCH[1] >= needed)); then
      export JAVA_HOME=${!name}
      return
    fi
  done
}

choose_java
summary=$(mktemp "$RUNNER_TEMP/eoslint-XXXXXX")
annotations=$(mktemp "$RUNNER_TEMP/eoslint-XXXXXX")
arguments=(--format=text "--format=github=$annotations" "--format=markdown=$summary")
[[ -z ${INPUT_CHANGED_SINCE:-} ]] || arguments+=("--changed-since=$INPUT_CHANGED_SINCE")
[[ -z ${INPUT_CLASSPATH:-} ]] || arguments+=("--classpath=$INPUT_CLASSPATH")
[[ -z ${INPUT_FAIL_ON:-} ]] || arguments+=("--fail-on=$INPUT_FAIL_ON")
[[ -z ${INPUT_MIN_SEVERITY:-} ]] || arguments+=("--min-severity=$INPUT_MIN_SEVERITY")
[[ -z ${INPUT_SARIF_FILE:-} ]] || arguments+=("--format=sarif=$INPUT_SARIF_FILE")
add_flag strict "${INPUT_STRICT:-}"
add_flag fail-on-stale-baseline "${INPUT_FAIL_ON_STALE_BASELINE:-}" --no-fail-on-stale-baseline
add_flag fail-on-unchecked "${INPUT_FAIL_ON_UNCHECKED:-}" --no-fail-on-unchecked
while read -r argument; do
  [[ -z $argument ]] || arguments+=("$argument")
done <<<"${INPUT_ARGUMENTS:-}"

# A single run does not repay filling a cache.
export EOSLINT_CACHE=${EOSLINT_CACHE:-off}
export EOSLINT_LAYOUT=${EOSLINT_LAYOUT:-log}
exit_code=0
"${INPUT_COMMAND:-$GITHUB_ACTION_PATH/eoslint}" check "${arguments[@]}" -- "${INPUT_PATH:-.}" ||
  exit_code=$?

# The annotations repeat the findings above, so the log shows them folded.
if [[ -s $annotations ]]; then
  echo '::group::Annotations'
  cat "$annotations"
  echo '::endgroup::'
fi
cat "$summary" >>"$GITHUB_STEP_SUMMARY"
echo "exit-code=$exit_code" >>"$GITHUB_OUTPUT"
exit "$exit_code"
