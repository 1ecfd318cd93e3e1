# Both hooks check the whole project on every commit: changing or deleting one file can break another.
- id: eoslint
  name: eoslint
  description: Checks Kafka delivery guarantees. Builds eoslint on first use, with a JDK and Maven.
  language: script
  entry: eoslint check --layout=log
  pass_filenames: false
  always_run: true
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0

- id: eoslint-installed
  name: eoslint
  description: Checks Kafka delivery guarantees with the eoslint on the PATH.
  language: system
  entry: eoslint check --layout=log
  pass_filenames: false
  always_run: true
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0
