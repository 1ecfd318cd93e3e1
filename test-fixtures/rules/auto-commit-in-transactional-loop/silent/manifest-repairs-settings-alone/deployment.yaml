apiVersion: apps/v1
kind: Deployment
metadata:
  name: locks
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: locks
          image: example/locks
          env:
            - name: SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT
              value: "false"
