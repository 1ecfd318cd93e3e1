services:
  kiln:
    build: .
    extends: {file: ops/base.yml, service: java}
    environment:
      SPRING_PROFILES_ACTIVE: container
