services:
  board:
    build: .
    env_file: [board.env]
