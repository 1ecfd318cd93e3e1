services:
  ferry:
    build: .
    hostname: ferry
    deploy:
      replicas: 3
