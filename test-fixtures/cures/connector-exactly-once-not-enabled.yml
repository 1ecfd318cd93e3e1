- name: removes it from a sink
  fixture: sink-connector
  advice: Remove it
  edits:
    - {file: orders-sink.properties, old: 'exactly.once.support=required', new: ''}

- name: runs the worker in distributed mode
  fixture: standalone-worker
  advice: distributed mode
  edits:
    - file: connect-standalone.properties
      old: 'offset.storage.file.filename=/var/lib/connect/offsets'
      new: "group.id=shop\nconfig.storage.topic=configs\noffset.storage.topic=offsets\nstatus.storage.topic=status"

- name: enables it in a container
  fixture: container-without-support
  advice: SUPPORT to enabled
  edits:
    - file: compose.yaml
      old: 'CONNECT_CONFIG_STORAGE_TOPIC: connect-configs'
      new: "CONNECT_CONFIG_STORAGE_TOPIC: connect-configs\n      CONNECT_EXACTLY_ONCE_SOURCE_SUPPORT: enabled"

- name: enables the internal REST server
  fixture: mirror-maker-without-rest
  advice: internal.rest=true
  edits:
    - file: mm2.properties
      old: 'west.exactly.once.source.support=enabled'
      new: "west.exactly.once.source.support=enabled\ndedicated.mode.enable.internal.rest=true\nlisteners=http://mirror-1:8083"

- name: enables it on the worker
  fixture: worker-without-support
  advice: to enabled on all workers
  edits:
    - file: connect-distributed.properties
      old: 'status.storage.topic=connect-status'
      new: "status.storage.topic=connect-status\nexactly.once.source.support=enabled"

- name: stops at preparing
  fixture: worker-without-support
  advice: to enabled on all workers
  stays: true
  edits:
    - file: connect-distributed.properties
      old: 'status.storage.topic=connect-status'
      new: "status.storage.topic=connect-status\nexactly.once.source.support=preparing"

- name: moves the key to the worker
  fixture: worker-key-on-connector
  advice: Set it on the workers
  edits:
    - file: orders-source.properties
      old: 'exactly.once.source.support=enabled'
      new: "exactly.once.source.support=enabled\nexactly.once.support=required"
    - file: connect-distributed.properties
      new: |
        bootstrap.servers=kafka:9092
        group.id=shop-connect
        config.storage.topic=configs
        offset.storage.topic=offsets
        status.storage.topic=status
        exactly.once.source.support=enabled

- name: picks a valid value
  fixture: invalid-value
  advice: one of disabled
  edits:
    - {file: connect-distributed.properties, old: '=true', new: '=enabled'}

- name: enables it for the target cluster
  fixture: mirror-maker-without-alias
  advice: Set west.exactly.once
  edits:
    - file: mm2.properties
      old: 'exactly.once.source.support=enabled'
      new: "exactly.once.source.support=enabled\nwest.exactly.once.source.support=enabled"

- name: enables it for the source cluster
  fixture: mirror-maker-without-alias
  advice: Set west.exactly.once
  stays: true
  edits:
    - {file: mm2.properties, old: 'exactly.once.source.support', new: 'east.exactly.once.source.support'}

- name: enables it for the flow
  fixture: mirror-maker-without-alias
  advice: Set west.exactly.once
  stays: true
  edits:
    - file: mm2.properties
      old: 'exactly.once.source.support'
      new: 'east->west.exactly.once.source.support'

- name: replaces the alias of the source
  fixture: mirror-maker-with-source-alias
  advice: Set west.exactly.once
  edits:
    - {file: mm2.properties, old: 'east.exactly', new: 'west.exactly'}

- name: ends a transaction at each poll
  fixture: ../../../delivery/wrong-setting/debezium-connector-transaction-boundary
  advice: to poll
  edits:
    - {file: parcels-changes.json, old: '"connector"', new: '"poll"'}

- name: ends a transaction at the default interval
  fixture: ../../../delivery/wrong-setting/debezium-connector-transaction-boundary
  advice: to poll
  stays: true
  edits:
    - {file: parcels-changes.json, old: '"connector"', new: '"interval"'}
