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
            - name: SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX
              value: locks- # expect: hardcoded-transactional-id
            - name: SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL
              value: read_committed
            - name: SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT
              value: "true" # expect: auto-commit-in-transactional-loop
