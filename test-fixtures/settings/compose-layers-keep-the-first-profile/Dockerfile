FROM eclipse-temurin:17
ENV JAVA_OPTS="-Xss1m -Duser.timezone=UTC"
COPY target/kiln.jar kiln.jar
CMD java $JAVA_OPTS -Dhost=$(hostname -s) -jar kiln.jar
