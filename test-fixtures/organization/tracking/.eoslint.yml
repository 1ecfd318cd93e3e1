peers:
  - ../maps/dispatch.json
