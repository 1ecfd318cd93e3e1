- name: uses a constant prefix
  fixture: flink-prefix
  advice: Use a constant prefix
  edits:
    - {file: ReadingsJob.java, old: '"readings-" + UUID.randomUUID()', new: '"meters-readings"'}

- name: uses the time instead
  fixture: flink-prefix
  advice: Use a constant prefix
  stays: true
  edits:
    - {file: ReadingsJob.java, old: 'UUID.randomUUID()', new: 'System.currentTimeMillis()'}

- name: uses the pod name in Micronaut
  fixture: micronaut-listener-is-not-fenced-by-its-group
  advice: give each its own id
  edits:
    - {file: Pricing.java, old: 'random.uuid', new: 'POD_NAME'}

- name: uses the pod name
  fixture: offsets-with-the-group-id-only
  advice: only then give each instance its own id
  edits:
    - {file: CleaningPlanner.java, old: 'GROUP + randomPart()', new: 'GROUP + System.getenv("POD_NAME")'}

- name: keeps the random part beside the pod name
  fixture: offsets-with-the-group-id-only
  advice: only then give each instance its own id
  stays: true
  edits:
    - {file: CleaningPlanner.java, old: 'GROUP +', new: 'GROUP + System.getenv("POD_NAME") +'}
