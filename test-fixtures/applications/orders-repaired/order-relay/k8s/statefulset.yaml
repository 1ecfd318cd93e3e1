apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: order-relay
spec:
  serviceName: order-relay
  replicas: 2
  selector:
    matchLabels:
      app: order-relay
  template:
    metadata:
      labels:
        app: order-relay
    spec:
      containers:
        - name: order-relay
          image: registry.acme.example/order-relay:1.0
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
