apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: orders
          image: shelfwise/orders
