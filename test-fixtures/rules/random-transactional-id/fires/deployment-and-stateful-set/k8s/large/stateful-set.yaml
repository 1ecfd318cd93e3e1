apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: terns
spec:
  replicas: 2
  selector:
    matchLabels:
      app: terns
  template:
    metadata:
      labels:
        app: terns
    spec:
      containers:
        - name: terns
          image: registry.example/terns:7
          env:
            - name: KAFKA_BROKERS
              value: kafka:9092
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
