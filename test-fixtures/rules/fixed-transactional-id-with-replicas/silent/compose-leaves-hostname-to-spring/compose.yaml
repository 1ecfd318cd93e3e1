services:
  ferry:
    build: .
    environment:
      TX_PREFIX: ferry-$${HOSTNAME}-
    deploy:
      replicas: 3
