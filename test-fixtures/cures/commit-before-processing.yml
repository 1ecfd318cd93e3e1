- name: acknowledges last
  fixture: listener-acks-first
  advice: only after the record has been processed
  edits:
    - {file: Returns.java, old: 'ack.acknowledge();', new: ''}
    - file: Returns.java
      old: ', id);'
      new: |-
        , id);
            ack.acknowledge();

- name: acknowledges last in Micronaut
  fixture: micronaut-acknowledges-first
  advice: Call ack() only after
  edits:
    - {file: Billing.java, old: 'acknowledgement.ack();', new: ''}
    - file: Billing.java
      old: 'invoices.send(id, order);'
      new: |-
        invoices.send(id, order);
            acknowledgement.ack();

- name: commits after the batch
  fixture: commit-async-before-handler
  advice: after the last record of the batch
  edits:
    - {file: BookingLoop.java, old: 'acknowledge();', new: ''}
    - file: BookingLoop.java
      old: 'booking.value()));'
      new: |-
        booking.value()));
              acknowledge();

- name: commits after each record
  fixture: commit-async-before-handler
  advice: after the last record of the batch
  stays: true
  edits:
    - {file: BookingLoop.java, old: 'acknowledge();', new: ''}
    - file: BookingLoop.java
      old: 'handler.handle(booking.key(), booking.value())'
      new: '{ handler.handle(booking.key(), booking.value()); acknowledge(); }'

- name: commits the database first
  fixture: ../../database-commit-in-transaction/fires/jdbc-commit-behind-kafka-commit
  advice: Commit the database transaction first
  edits:
    - {file: SackRecorder.java, old: 'connection.commit();', new: ''}
    - file: SackRecorder.java
      old: 'producer.sendOffsetsToTransaction'
      new: |-
        connection.commit();
                producer.sendOffsetsToTransaction

- name: keeps the sum in a state store
  fixture: ../../streams-external-effect/fires/post-in-punctuation
  advice: 'Finish the work before the processor returns'
  edits:
    - {file: ConsumptionReporter.java, old: 'private double sum;', new: 'private KeyValueStore<String, Double> sums;'}
    - file: ConsumptionReporter.java
      old: 'super.init(context);'
      new: |-
        super.init(context);
            sums = context.getStateStore("sums");
    - file: ConsumptionReporter.java
      old: 'sum += reading.value();'
      new: |-
        Double sum = sums.get("all");
            sums.put("all", (sum == null ? 0 : sum) + reading.value());
    - {file: ConsumptionReporter.java, old: 'Double.toString(sum)', new: 'String.valueOf(sums.get("all"))'}
    - file: MeterTopology.java
      old: 'return topology;'
      new: |-
        topology.addStateStore(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("sums"), Serdes.String(), Serdes.Double()), "report");
            return topology;
    - file: ConsumptionReporter.java
      old: 'package com.acme.meter;'
      new: |-
        package com.acme.meter;
        import org.apache.kafka.streams.state.KeyValueStore;
    - file: MeterTopology.java
      old: 'package com.acme.meter;'
      new: |-
        package com.acme.meter;
        import org.apache.kafka.common.serialization.Serdes;
        import org.apache.kafka.streams.state.Stores;

- name: reports in the processor
  fixture: ../../streams-external-effect/fires/post-in-punctuation
  advice: Finish the work before the processor returns
  edits:
    - {file: ConsumptionReporter.java, old: 'private double sum;', new: ''}
    - file: ConsumptionReporter.java
      old: 'context.schedule(Duration.ofHours(1), PunctuationType.WALL_CLOCK_TIME, time -> report());'
      new: ''
    - {file: ConsumptionReporter.java, old: 'sum += reading.value();', new: 'report(reading.value());'}
    - {file: ConsumptionReporter.java, old: 'void report(', new: 'void report(double sum'}

- name: moves the transaction to another bean
  fixture: immediate-ack-in-database-transaction
  advice: a method of another bean
  edits:
    - file: src/main/java/example/library/Loans.java
      new: |
        package example.library;

        import org.springframework.beans.factory.annotation.Autowired;
        import org.springframework.jdbc.core.JdbcTemplate;
        import org.springframework.stereotype.Service;
        import org.springframework.transaction.annotation.Transactional;

        @Service
        public class Loans {
          @Autowired JdbcTemplate jdbc;

          @Transactional
          public void close(String id) {
            jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
          }
        }
    - file: Returns.java
      old: 'jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);'
      new: 'loans.close(id);'
    - file: Returns.java
      old: 'private final JdbcTemplate jdbc;'
      new: |-
        private final JdbcTemplate jdbc;
          @Autowired Loans loans;
    - {file: Returns.java, old: '@Transactional', new: ''}
    - file: Returns.java
      old: 'package example.library;'
      new: |-
        package example.library;
        import org.springframework.beans.factory.annotation.Autowired;

- name: leaves the listener transactional too
  fixture: immediate-ack-in-database-transaction
  advice: a method of another bean
  stays: true
  edits:
    - file: src/main/java/example/library/Loans.java
      new: |
        package example.library;

        import org.springframework.beans.factory.annotation.Autowired;
        import org.springframework.jdbc.core.JdbcTemplate;
        import org.springframework.stereotype.Service;
        import org.springframework.transaction.annotation.Transactional;

        @Service
        public class Loans {
          @Autowired JdbcTemplate jdbc;

          @Transactional
          public void close(String id) {
            jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
          }
        }
    - file: Returns.java
      old: 'jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);'
      new: 'loans.close(id);'
    - file: Returns.java
      old: 'private final JdbcTemplate jdbc;'
      new: |-
        private final JdbcTemplate jdbc;
          @Autowired Loans loans;
    - file: Returns.java
      old: 'package example.library;'
      new: |-
        package example.library;
        import org.springframework.beans.factory.annotation.Autowired;

- name: seeks in the rebalance listener
  fixture: startup-poll-is-committed
  advice: 'Process the records of that poll too'
  edits:
    - file: src/main/java/com/example/search/StartPosition.java
      new: |
        package com.example.search;


        final class StartPosition {}
    - {file: Indexer.java, old: 'StartPosition.prepare(settings, replay);', new: ''}
    - file: Indexer.java
      old: 'consumer.subscribe(List.of("articles")'
      new: |-
        consumer.subscribe(List.of("articles"), new ConsumerRebalanceListener() {
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                  if (replay) {
                    consumer.seekToBeginning(partitions);
                  }
                }
              }
    - file: Indexer.java
      old: 'package com.example.search;'
      new: |-
        package com.example.search;
        import java.util.Collection;
        import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
        import org.apache.kafka.common.TopicPartition;

- name: processes the first poll
  fixture: startup-poll-is-committed
  advice: Process the records of that poll
  edits:
    - {file: StartPosition.java, old: 'void prepare(', new: 'void prepare(Indexer indexer, '}
    - {file: Indexer.java, old: 'StartPosition.prepare(', new: 'StartPosition.prepare(this, '}
    - {file: Indexer.java, old: 'private void store', new: 'void store'}
    - file: StartPosition.java
      old: 'probe.poll(Duration.ofSeconds(5))'
      new: 'probe.poll(Duration.ofSeconds(5)).forEach(article -> indexer.store(article.key(), article.value()))'

- name: removes the override
  fixture: connect-sink-auto-commit
  advice: Remove consumer.override.enable.auto.commit
  edits:
    - {file: orders-sink.properties, old: 'consumer.override.enable.auto.commit=true', new: ''}

- name: maps a stream of messages
  fixture: quarkus-stream-of-payloads
  advice: stream of Messages with MANUAL
  edits:
    - {file: Bookings.java, old: 'Multi<String>', new: 'Multi<Message<String>>'}
    - file: Bookings.java
      old: '@Outgoing("tickets")'
      new: |-
        @Outgoing("tickets")
          @Acknowledgment(Acknowledgment.Strategy.MANUAL)
    - {file: Bookings.java, old: 'String::strip', new: 'message -> message.withPayload(message.getPayload().strip())'}
    - file: Bookings.java
      old: 'package ferry;'
      new: |-
        package ferry;
        import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
        import org.eclipse.microprofile.reactive.messaging.Message;

- name: takes the payload
  fixture: quarkus-ack-in-database-transaction
  advice: 'Take the payload instead of the Message'
  edits:
    - {file: Bookings.java, old: 'return booking.ack();', new: ''}
    - {file: Bookings.java, old: 'booking.getPayload()', new: 'booking'}
    - {file: Bookings.java, old: 'CompletionStage<Void> confirm(Message<String>', new: 'void confirm(String'}

- name: acknowledges after the transactional method
  fixture: quarkus-ack-in-database-transaction
  advice: 'Take the payload instead of the Message'
  edits:
    - {file: Bookings.java, old: 'return booking.ack();', new: ''}
    - {file: Bookings.java, old: 'booking.getPayload()', new: 'booking'}
    - file: Bookings.java
      old: |-
        @Transactional
          public CompletionStage<Void> confirm(Message<String> booking) {
      new: |-
        @Blocking
          public CompletionStage<Void> confirm(Message<String> booking) {
            store(booking.getPayload());
            return booking.ack();
          }

          @Transactional
          void store(String booking) {
    - file: Bookings.java
      old: 'package ferry;'
      new: |-
        package ferry;
        import io.smallrye.common.annotation.Blocking;

- name: moves the acknowledgment into concatMap()
  fixture: reactor-acknowledges-first
  advice: doOnSuccess() inside concatMap()
  edits:
    - {file: Billing.java, old: '.doOnNext(order -> order.receiverOffset().acknowledge())', new: ''}
    - file: Billing.java
      old: 'this::bill'
      new: 'order -> bill(order).doOnSuccess(saved -> order.receiverOffset().acknowledge())'

- name: receives and acknowledges
  fixture: reactor-auto-ack-with-asynchronous-work
  advice: Use receive()
  edits:
    - {file: Billing.java, old: 'receiveAutoAck', new: 'receive'}
    - file: Billing.java
      old: 'this::bill'
      new: 'order -> bill(order).doOnSuccess(saved -> order.receiverOffset().acknowledge())'

- name: deletes the input of a source task in commitRecord
  fixture: ../../../delivery/early-commit/source-task-deletes-in-poll
  advice: Release the input in commitRecord()
  edits:
    - {file: SlipTask.java, old: 'slip.delete();', new: 'pending.put(record, slip);'}
    - file: SlipTask.java
      old: 'private Inbox inbox;'
      new: |-
        private Inbox inbox;
          private final Map<SourceRecord, File> pending = new ConcurrentHashMap<>();

          @Override
          public void commitRecord(SourceRecord record, RecordMetadata metadata) {
            pending.remove(record).delete();
          }
    - file: SlipTask.java
      old: 'package orchard;'
      new: |-
        package orchard;
        import java.util.Map;
        import java.util.concurrent.ConcurrentHashMap;
        import org.apache.kafka.clients.producer.RecordMetadata;
