- name: overrides the file in code
  fixture: record-bound-from-yaml
  advice: unique to each instance, in code
  edits:
    - file: Ledger.java
      old: 'return new'
      new: |-
        settings.kafka().producer().put("transactional.id", "ledger-" + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString()));
            return new
    - file: Ledger.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: appends the host to both choices
  fixture: choice-between-constants
  advice: HOSTNAME with a random default
  edits:
    - file: Orders.java
      old: 'args.length > 1 ? "a" : "b"'
      new: '(args.length > 1 ? "a" : "b") + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString())'
    - file: Orders.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: appends the host where the value is used
  fixture: only-file-of-dropwizard
  advice: 'where Ledger.java:14 sets the id'
  edits:
    - file: Ledger.java
      old: 'config.transactionalId'
      new: 'config.transactionalId + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString())'
    - file: Ledger.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: appends the host to the Boot prefix
  fixture: application-name-from-outside
  advice: '${spring.application.name}-tx-${HOSTNAME:${random.uuid}}-'
  edits:
    - {file: application.properties, old: '-tx-', new: '-tx-${HOSTNAME:${random.uuid}}-'}

- name: appends the host in code
  fixture: simple-name-of-the-class
  advice: '"Orders-tx-" + System.getenv()'
  edits:
    - file: Orders.java
      old: 'Orders.class.getSimpleName() + "-tx"'
      new: '"Orders-tx-" + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString())'
    - file: Orders.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: writes a placeholder that nothing resolves
  fixture: simple-name-of-the-class
  advice: '"Orders-tx-" + System.getenv()'
  stays: true
  edits:
    - {file: Orders.java, old: '"-tx"', new: '"-tx-${HOSTNAME}"'}

- name: appends the host in the customizer
  fixture: customizer-component
  advice: '"ferry-" + System.getenv()'
  edits:
    - file: Prefix.java
      old: '"ferry-"'
      new: '"ferry-" + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString()) + "-"'
    - file: Prefix.java
      old: 'package com.acme.ferry;'
      new: |-
        package com.acme.ferry;
        import java.util.UUID;

- name: changes the property that the customizer overrides
  fixture: customizer-component
  advice: '"ferry-" + System.getenv()'
  stays: true
  edits:
    - {file: application.properties, old: '${HOSTNAME}', new: '${HOSTNAME:${random.uuid}}'}

- name: leaves the placeholder in Compose to Spring
  fixture: two-compose-services-alone
  advice: locks-$${HOSTNAME}-
  edits:
    - {file: compose.yaml, old: 'locks-', new: 'locks-$${HOSTNAME}-'}

- name: lets Compose substitute its own host
  fixture: two-compose-services-alone
  advice: locks-$${HOSTNAME}-
  stays: true
  edits:
    - {file: compose.yaml, old: 'locks-', new: 'locks-${HOSTNAME}-'}

- name: appends the host in a manifest
  fixture: ../../auto-commit-in-transactional-loop/fires/manifest-alone
  advice: 'locks-${HOSTNAME:${random.uuid}}-'
  edits:
    - {file: deployment.yaml, old: 'locks-', new: 'locks-${HOSTNAME:${random.uuid}}-'}

- name: appends the host in Micronaut
  fixture: micronaut-listener
  advice: give each its own id
  edits:
    - {file: Pricing.java, old: 'pricing-tx', new: 'pricing-tx-orders-${HOSTNAME:local}'}

- name: appends the host in Quarkus
  fixture: quarkus-channel
  advice: 'tickets-ferry-${HOSTNAME:${quarkus.uuid}}'
  edits:
    - {file: application.properties, old: 'id=tickets', new: 'id=tickets-ferry-${HOSTNAME:${quarkus.uuid}}'}

- name: gives the Flink sink a prefix
  fixture: flink-default-prefix
  advice: Add setTransactionalIdPrefix
  edits:
    - file: ReadingsJob.java
      old: '.setRecordSerializer('
      new: '.setTransactionalIdPrefix("meters-readings").setRecordSerializer('

- name: gives the group its own value first
  fixture: group-reads-the-prefix
  advice: 'group.id reads this value too, so first copy the current value there'
  edits:
    - {file: application.properties, old: '${spring.kafka.producer.transaction-id-prefix}', new: 'billing'}
    - {file: application.properties, old: 'prefix=billing', new: 'prefix=billing-${HOSTNAME:${random.uuid}}-'}

- name: escapes the host name in an ENV
  fixture: prefix-in-a-dockerfile
  advice: in an ENV, write
  edits:
    - {file: Dockerfile, old: 'PREFIX=billing-', new: 'PREFIX=billing-\${HOSTNAME}-'}

- name: lets the image build expand the host name
  fixture: prefix-in-a-dockerfile
  advice: in an ENV, write
  stays: true
  edits:
    - {file: Dockerfile, old: 'PREFIX=billing-', new: 'PREFIX=billing-${HOSTNAME}-'}
