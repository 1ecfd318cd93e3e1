apiVersion: apps/v1
kind: Deployment
metadata:
  name: ferry
spec:
  replicas: 3
  selector:
    matchLabels: {app: ferry}
  template:
    metadata:
      labels: {app: ferry}
    spec:
      containers:
        - name: ferry
          image: registry.example/ferry:1
          env:
            - name: SPRING_PROFILES_ACTIVE
              value: prod
