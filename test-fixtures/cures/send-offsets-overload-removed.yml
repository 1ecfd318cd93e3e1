- name: passes the metadata
  fixture: group-id-text-in-namesake-method
  advice: 'Pass consumer.groupMetadata()'
  edits:
    - {file: Outlet.java, old: '> offsets', new: '> offsets, Consumer<?, ?> reader'}
    - {file: Outlet.java, old: 'Names.GROUP', new: 'reader.groupMetadata()'}
    - {file: Outlet.java, old: 'package orchard;', new: "package orchard;\nimport org.apache.kafka.clients.consumer.Consumer;"}
