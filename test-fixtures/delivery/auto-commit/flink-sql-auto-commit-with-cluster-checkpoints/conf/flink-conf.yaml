jobmanager.rpc.address: flink.example.com
execution.checkpointing.interval: 30s
parallelism.default: 2
