- name: enables checkpoints in code
  fixture: legacy-producer
  advice: 'enableCheckpointing()'
  edits:
    - file: ReadingsJob.java
      old: 'getExecutionEnvironment();'
      new: 'getExecutionEnvironment(); env.enableCheckpointing(10_000);'

- name: enables checkpoints after the job has run
  fixture: legacy-producer
  advice: 'enableCheckpointing()'
  stays: true
  edits:
    - {file: ReadingsJob.java, old: 'env.execute();', new: 'env.execute(); env.enableCheckpointing(10_000);'}

- name: sets the interval in the cluster
  fixture: legacy-producer
  advice: 'Call enableCheckpointing() on the environment'
  edits:
    - file: conf/flink-conf.yaml
      new: |
        execution.checkpointing.interval: 10s

- name: sets the interval in a script
  fixture: script
  advice: 'Call enableCheckpointing() on the environment'
  edits:
    - {file: readings.sql, old: '-- SET', new: 'SET'}

- name: sets an interval again
  fixture: turned-off
  advice: Set a checkpoint interval
  edits:
    - {file: ReadingsJob.java, old: 'disableCheckpointing()', new: 'setCheckpointInterval(10_000)'}

- name: changes the mode
  fixture: at-least-once-mode
  advice: mode EXACTLY_ONCE
  edits:
    - {file: ReadingsJob.java, old: 'AT_LEAST_ONCE', new: 'EXACTLY_ONCE'}
