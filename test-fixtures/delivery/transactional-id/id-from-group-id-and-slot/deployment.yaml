apiVersion: apps/v1
kind: Deployment
metadata:
  name: ferry
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: ferry
          image: example/ferry:1
