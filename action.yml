name: eoslint
description: Finds what breaks exactly-once semantics and delivery guarantees in Apache Kafka applications.

inputs:
  path:
    description: The folder or file to report on.
    default: .
  changed-since:
    description: Report only findings that the merge base with this Git ref does not have. Needs fetch-depth 0.
  classpath:
    description: The application's jars, as for --classpath. Defaults to those that a build with an eoslint plugin has recorded.
  fail-on:
    description: error, warning, info or never. Defaults to the settings file, or else warning.
  fail-on-stale-baseline:
    description: true to fail whenever the baseline needs pruning, false never to. Defaults to the settings file, or else only the entry of a fixed mistake fails.
  fail-on-unchecked:
    description: true to report an error for each place of a main check that was not checked, false to only name such places. Defaults to the settings file, or else a warning.
  min-severity:
    description: info, warning or error. Lower findings are not looked for. Defaults to the settings file, or else info.
  strict:
    description: true to also warn on weaker evidence, as with --strict. Otherwise the settings file decides.
  sarif-file:
    description: Where to write a SARIF report, if any.
  arguments:
    description: More arguments for 'eoslint check', one per line.
  command:
    description: An installed eoslint launcher of the same release. Without it, the action builds eoslint, and downloads a newer Maven for that if it needs one.

outputs:
  exit-code:
    description: 0 for success, 1 for findings, 2 for invalid usage, 3 if part of the project was not checked.
    value: ${{ steps.check.outputs.exit-code }}

runs:
  using: composite
  steps:
    - id: check
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/integrations/github/check.sh"
      # Through the environment, so that the shell never interprets an input.
      env:
        INPUT_PATH: ${{ inputs.path }}
        INPUT_CHANGED_SINCE: ${{ inputs.changed-since }}
        INPUT_CLASSPATH: ${{ inputs.classpath }}
        INPUT_FAIL_ON: ${{ inputs.fail-on }}
        INPUT_FAIL_ON_STALE_BASELINE: ${{ inputs.fail-on-stale-baseline }}
        INPUT_FAIL_ON_UNCHECKED: ${{ inputs.fail-on-unchecked }}
        INPUT_MIN_SEVERITY: ${{ inputs.min-severity }}
        INPUT_STRICT: ${{ inputs.strict }}
        INPUT_SARIF_FILE: ${{ inputs.sarif-file }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_COMMAND: ${{ inputs.command }}
