services:
  board:
    build: .
    environment:
      - ISOLATION=${LEVEL}
