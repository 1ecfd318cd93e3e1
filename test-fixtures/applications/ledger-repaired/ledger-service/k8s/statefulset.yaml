apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ledger-service
spec:
  serviceName: ledger-service
  replicas: 2
  selector:
    matchLabels:
      app: ledger-service
  template:
    metadata:
      labels:
        app: ledger-service
    spec:
      containers:
        - name: ledger-service
          image: registry.cedar.example/ledger-service:1.0
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
