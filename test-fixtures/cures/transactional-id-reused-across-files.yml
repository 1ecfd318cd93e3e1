- name: adds only the service name
  fixture: client-files
  advice: the service name and a part that is unique
  stays: true
  edits:
    - {file: buoy-gateway/src/main/resources/producer.properties, old: 'id=gateway', new: 'id=buoy-gateway'}
    - {file: port-gateway/src/main/resources/producer.properties, old: 'id=gateway', new: 'id=port-gateway'}

- name: adds the service name and the host
  fixture: boot-prefixes
  advice: the service name and a part that is unique
  edits:
    - {file: delivery/src/main/resources/application.yml, old: 'prefix: tx-', new: 'prefix: delivery-${HOSTNAME}-'}
    - {file: sorting/src/main/resources/application.yml, old: 'prefix: tx-', new: 'prefix: sorting-${HOSTNAME}-'}

- name: gives each job its prefix
  fixture: flink-jobs
  advice: a constant prefix of its own
  edits:
    - {file: AuditJob.java, old: 'meter-readings', new: 'meter-audit'}
