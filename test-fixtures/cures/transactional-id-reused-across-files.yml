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

- name: adds the service and the host in a shared factory
  fixture: shared-factory-bean-in-two-services
  advice: service
  edits:
    - file: Producers.java
      old: 'producerFactory()'
      new: 'producerFactory(@Value("${spring.application.name}") String service)'
    - file: Producers.java
      old: '"tx-"'
      new: '"tx-" + service + "-" + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString()) + "-"'
    - file: orders/src/main/resources/application.properties
      old: 'kafka:9092'
      new: |-
        kafka:9092
        spring.application.name=orders
    - file: billing/src/main/resources/application.properties
      old: 'kafka:9092'
      new: |-
        kafka:9092
        spring.application.name=billing
    - file: Producers.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;
        import org.springframework.beans.factory.annotation.Value;
