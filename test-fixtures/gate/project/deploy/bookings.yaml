apiVersion: apps/v1
kind: Deployment
metadata:
  name: bookings
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: bookings
          image: registry.example.com/bookings:1
