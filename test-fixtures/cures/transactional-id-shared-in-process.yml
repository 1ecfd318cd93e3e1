- name: gives the second factory its own prefix
  fixture: required-variable-as-two-prefixes
  advice: 'Give each producer factory its own prefix'
  edits:
    - {file: RefundsConfig.java, old: 'System.getenv("TX_PREFIX")', new: 'System.getenv("TX_PREFIX") + "refunds-"'}

- name: keeps a single factory
  fixture: required-variable-as-two-prefixes
  advice: 'Give each producer factory its own prefix'
  edits:
    - file: src/main/java/com/acme/RefundsConfig.java
      new: |
        package com.acme;

        import org.springframework.context.annotation.Configuration;

        @Configuration
        public class RefundsConfig {}

- name: changes only the client id
  fixture: required-variable-as-two-prefixes
  advice: 'Give each producer factory its own prefix'
  stays: true
  edits:
    - file: RefundsConfig.java
      old: 'props.put('
      new: |-
        props.put("client.id", "refunds");
            props.put(

- name: appends an index
  fixture: two-open-together-in-main
  advice: its own transactional.id
  edits:
    - {file: Migration.java, old: 'HOST)))', new: 'HOST + "-2")))'}

- name: splits a Micronaut client
  fixture: micronaut-client-with-two-methods
  advice: its own transactional.id
  edits:
    - file: InvoiceClient.java
      old: '@Topic("invoice-copies")'
      new: |-
        }

          @KafkaClient(id = "copies", transactionalId = "copies-${HOSTNAME}")
          interface CopyClient {
            @Topic("invoice-copies")
    - file: InvoiceController.java
      old: 'private final InvoiceClient invoices;'
      new: |-
        private final InvoiceClient invoices;
          @jakarta.inject.Inject CopyClient copies;
    - {file: InvoiceController.java, old: 'invoices.copy', new: 'copies.copy'}

- name: gives each sink its prefix
  fixture: flink-sinks-of-one-job
  advice: a constant prefix of its own
  edits:
    - {file: ReadingsJob.java, old: '"meter-readings") //', new: '"meter-audit") //'}
