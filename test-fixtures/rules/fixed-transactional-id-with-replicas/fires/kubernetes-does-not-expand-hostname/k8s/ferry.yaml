apiVersion: apps/v1
kind: Deployment
metadata:
  name: ferry
spec:
  selector:
    matchLabels: {app: ferry}
  template:
    metadata:
      labels: {app: ferry}
    spec:
      containers:
        - {name: ferry, image: "registry.example/ferry:1", env: [{name: TX_PREFIX, value: "ferry-$(HOSTNAME)-"}]}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: ferry}
spec:
  scaleTargetRef: {name: ferry}
  minReplicaCount: 2
  triggers:
    - type: kafka
      metadata: {bootstrapServers: 'kafka:9092', consumerGroup: ferry, topic: trips}
