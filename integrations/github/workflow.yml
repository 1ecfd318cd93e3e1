# Copy to .github/workflows/eoslint.yml, and replace YOUR-ORG and YOUR-TAG.
#
# A pull request fails only on the findings that it adds, but a push to main is checked in full.
# If the project already has errors or warnings, every push fails until you fix them, or run
# 'eoslint baseline' and commit .eoslint-baseline.jsonl.
name: eoslint

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  eoslint:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          # The action finds this JDK. Your other steps keep their Java and their Maven settings.
          set-default: false
          overwrite-settings: false
      # Kotlin is read from its classes, and a transactional service fails without them. For Kotlin, enable one of:
      # - run: mvn --batch-mode compile
      # - run: ./gradlew classes
      - uses: YOUR-ORG/eoslint@YOUR-TAG
        with:
          # Empty on a push, which reports all findings.
          changed-since: ${{ github.base_ref && format('origin/{0}', github.base_ref) }}
