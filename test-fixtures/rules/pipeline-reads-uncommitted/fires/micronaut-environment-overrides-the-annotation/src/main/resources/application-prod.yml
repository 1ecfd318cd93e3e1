kafka:
  isolation.level: read_uncommitted # expect: pipeline-reads-uncommitted (error)
