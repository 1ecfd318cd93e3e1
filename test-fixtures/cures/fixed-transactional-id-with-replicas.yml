- name: overrides the file in code
  fixture: compose-deploy-replicas
  advice: unique to each instance, in code
  edits:
    - file: TollRelay.java
      old: 'producer = new'
      new: |-
        config.setProperty("transactional.id", "toll-relay-" + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString()));
            producer = new
    - file: TollRelay.java
      old: 'package com.viapass.toll;'
      new: |-
        package com.viapass.toll;
        import java.util.UUID;

- name: sets the id before the file is loaded
  fixture: compose-deploy-replicas
  advice: unique to each instance, in code
  stays: true
  edits:
    - file: TollRelay.java
      old: 'try (InputStream'
      new: |-
        config.setProperty("transactional.id", "toll-relay-" + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString()));
            try (InputStream
    - file: TollRelay.java
      old: 'package com.viapass.toll;'
      new: |-
        package com.viapass.toll;
        import java.util.UUID;

- name: appends the host where the constant is used
  fixture: constant-in-other-class-and-autoscaler-file
  advice: 'where SpotKafka.java:26 sets the id'
  edits:
    - file: SpotKafka.java
      old: '(TX_PREFIX'
      new: '(TX_PREFIX + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString())'
    - file: SpotKafka.java
      old: 'package no.fjordkraft.spot;'
      new: |-
        package no.fjordkraft.spot;
        import java.util.UUID;

- name: appends the host in code
  fixture: compose-scale
  advice: '"courier-assignment-" + System.getenv()'
  edits:
    - file: AssignmentWriter.java
      old: '"courier-assignment"'
      new: '"courier-assignment-" + System.getenv().getOrDefault("HOSTNAME", UUID.randomUUID().toString())'
    - file: AssignmentWriter.java
      old: 'package app.swiftbox.courier;'
      new: |-
        package app.swiftbox.courier;
        import java.util.UUID;

- name: appends the host to the Boot property
  fixture: helm-autoscaling
  advice: 'claim-triage-${HOSTNAME:${random.uuid}}-'
  edits:
    - {file: application.yaml, old: 'id: claim-triage', new: 'id: claim-triage-${HOSTNAME:${random.uuid}}-'}

- name: sets the id of the channel
  fixture: quarkus-default-id
  advice: set mp.messaging.outgoing.tickets.transactional.id
  edits:
    - file: application.properties
      old: '=ignore'
      new: |-
        =ignore
        mp.messaging.outgoing.tickets.transactional.id=ferry-tickets-${HOSTNAME:${quarkus.uuid}}

- name: removes the fixed hostname
  fixture: compose-fixes-the-hostname
  advice: no fixed hostname
  edits:
    - {file: compose.yaml, old: 'hostname: ferry', new: ''}

- name: appends the host in the application
  fixture: compose-hostname-is-the-hosts
  advice: append its own HOSTNAME
  edits:
    - {file: application.properties, old: '${TX_PREFIX}', new: '${TX_PREFIX}${HOSTNAME}-'}
