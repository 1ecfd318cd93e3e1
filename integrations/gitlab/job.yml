# Copy into .gitlab-ci.yml beside your other jobs, and replace YOUR-MAVEN-REPOSITORY and VERSION.
eoslint:
  # Keep this stage: GitLab starts no pipeline for .pre jobs alone, so the job only joins yours.
  # In another stage, it could get a pipeline without your tests, and that would allow the merge.
  stage: .pre
  # Unlike eclipse-temurin, this image has curl and Git.
  image: maven:3-eclipse-temurin-25
  variables:
    EOSLINT_JAR_URL: https://YOUR-MAVEN-REPOSITORY/dev/eoslint/eoslint-cli/VERSION/eoslint-cli-VERSION-all.jar
    EOSLINT_LAYOUT: log
    # More arguments, such as --strict to also warn on weaker evidence.
    EOSLINT_ARGUMENTS: ''
  script:
    # Kotlin is read from its classes, and a transactional service fails without them. For Kotlin, enable one of:
    # - ./mvnw --batch-mode compile
    # - ./gradlew classes
    - curl --fail --silent --show-error --location --output eoslint.jar "$EOSLINT_JAR_URL"
    - >-
      java -jar eoslint.jar check --format text
      --format gitlab=gl-code-quality-report.json --format junit=eoslint-junit.xml $EOSLINT_ARGUMENTS
  artifacts:
    when: always
    reports:
      codequality: gl-code-quality-report.json
      junit: eoslint-junit.xml
  # The merge request widget compares with the report of the target branch, so branches need the job too.
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH
