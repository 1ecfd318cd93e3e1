services:
  java:
    environment: ["TZ=${TZ:-UTC}"]
    command: sh -c 'export HEAP=1g; exec java $$JAVA_OPTS -Xmx$$HEAP -jar kiln.jar'
