FROM eclipse-temurin:17
CMD java $JAVA_OPTS -cp app.jar:lib/* shop.App -Dspring.kafka.consumer.enable-auto-commit=true
