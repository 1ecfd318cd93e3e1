- name: uses the pod name
  fixture: boot-consumer-properties
  advice: 'Build spring.kafka.consumer.properties.group.instance.id from a stable instance name'
  edits:
    - {file: deployment.yaml, old: 'kind: Deployment', new: 'kind: StatefulSet'}
    - {file: application.yml, old: 'id: harvests-view', new: 'id: ${HOSTNAME}'}

- name: only changes to a StatefulSet
  fixture: boot-consumer-properties
  advice: 'Build spring.kafka.consumer.properties.group.instance.id from a stable instance name'
  stays: true
  edits:
    - {file: deployment.yaml, old: 'kind: Deployment', new: 'kind: StatefulSet'}

- name: removes the id
  fixture: boot-consumer-properties
  advice: 'Build spring.kafka.consumer.properties.group.instance.id from a stable instance name'
  edits:
    - file: application.yml
      old: |-
        properties:
                group.instance.id: harvests-view
      new: ''

- name: appends the index
  fixture: two-consumers-of-one-helper
  advice: appending the worker index
  edits:
    - {file: MeadowView.java, old: 'first = consumer(', new: 'first = consumer(1'}
    - {file: MeadowView.java, old: 'second = consumer(', new: 'second = consumer(2'}
    - {file: MeadowView.java, old: 'consumer() {', new: 'consumer(int index) {'}
    - {file: MeadowView.java, old: 'instance.id", "meadow-view"', new: 'instance.id", "meadow-view" + index'}

- name: appends the pod name, which both share
  fixture: two-consumers-of-one-helper
  advice: appending the worker index
  stays: true
  edits:
    - file: MeadowView.java
      old: 'instance.id", "meadow-view"'
      new: 'instance.id", "meadow-view" + System.getenv("POD_NAME")'
