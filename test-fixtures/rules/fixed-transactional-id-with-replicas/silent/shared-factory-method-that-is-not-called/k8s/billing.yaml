apiVersion: apps/v1
kind: Deployment
metadata:
  name: billing
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: billing
          image: acme/billing:1.0
