apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  template:
    spec:
      containers:
        - name: shop
          image: shop:1
          command: ["java"]
          args: ["-Dspring.kafka.consumer.enable-auto-commit=true", "-jar", "app.jar"] # expect: auto-commit-in-transactional-loop (error)
