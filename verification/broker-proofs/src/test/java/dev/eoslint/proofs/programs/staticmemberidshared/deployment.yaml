apiVersion: apps/v1
kind: Deployment
metadata:
  name: meter-view
spec:
  replicas: 2
  selector:
    matchLabels:
      app: meter-view
  template:
    metadata:
      labels:
        app: meter-view
    spec:
      containers:
        - name: meter-view
          image: registry.example/meter-view:1.0
