FROM eclipse-temurin:21-jre
COPY target/billing.jar /billing.jar
ENV SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX=billing-
ENTRYPOINT ["java", "-jar", "/billing.jar"]
