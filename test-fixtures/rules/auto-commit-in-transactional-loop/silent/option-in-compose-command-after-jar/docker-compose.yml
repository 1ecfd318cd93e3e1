services:
  shop:
    build: .
    deploy:
      replicas: 2
    entrypoint: sh -c "sleep 5 && exec java -jar app.jar -Dspring.kafka.consumer.enable-auto-commit=true"
