- name: sends the position of the record in an HttpEntity
  fixture: rest-template-built-in-the-call
  advice: keyHeaders.set("Idempotency-Key",
  edits:
    - file: OrderListener.java
      old: 'builder.build()'
      new: |-
        HttpHeaders headers = new HttpHeaders();
            headers.set("Idempotency-Key", order.topic() + "-" + order.partition() + "-" + order.offset());
            builder.build()
    - {file: OrderListener.java, old: 'order.value()', new: 'new HttpEntity<>(order.value(), headers)'}
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import org.springframework.http.HttpEntity;
        import org.springframework.http.HttpHeaders;

- name: fills headers that are never sent
  fixture: rest-template-built-in-the-call
  advice: keyHeaders.set("Idempotency-Key",
  stays: true
  edits:
    - file: OrderListener.java
      old: 'builder.build()'
      new: |-
        HttpHeaders headers = new HttpHeaders();
            headers.set("Idempotency-Key", order.topic() + "-" + order.partition() + "-" + order.offset());
            builder.build()
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import org.springframework.http.HttpHeaders;

- name: sends a random key
  fixture: rest-template-built-in-the-call
  advice: keyHeaders.set("Idempotency-Key",
  stays: true
  edits:
    - file: OrderListener.java
      old: 'builder.build()'
      new: |-
        HttpHeaders headers = new HttpHeaders();
            headers.set("Idempotency-Key", UUID.randomUUID().toString());
            builder.build()
    - {file: OrderListener.java, old: 'order.value()', new: 'new HttpEntity<>(order.value(), headers)'}
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;
        import org.springframework.http.HttpEntity;
        import org.springframework.http.HttpHeaders;

- name: declares a method of its own
  fixture: rest-template-built-in-the-call
  page: give the call a method of its own
  edits:
    - file: OrderListener.java
      old: 'builder.build().postForObject("/charges", order.value(), String.class);'
      new: 'charge(order.value());'
    - file: OrderListener.java
      old: '@KafkaListener('
      new: |-
        private void charge(String order) {
            builder.build().postForObject("/charges", order, String.class);
          }

          @KafkaListener(
    - file: .eoslint.yml
      new: |
        effects: [{type: OrderListener, kind: remote-service, repeats: [charge]}]

- name: declares another method
  fixture: rest-template-built-in-the-call
  page: give the call a method of its own
  stays: true
  edits:
    - file: OrderListener.java
      old: 'builder.build().postForObject("/charges", order.value(), String.class);'
      new: 'charge(order.value());'
    - file: OrderListener.java
      old: '@KafkaListener('
      new: |-
        private void charge(String order) {
            builder.build().postForObject("/charges", order, String.class);
          }

          @KafkaListener(
    - file: .eoslint.yml
      new: |
        effects: [{type: OrderListener, kind: remote-service, repeats: [refund]}]

- name: declares the event listener
  fixture: synchronous-event
  page: list the method in `repeats`
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: Charger, kind: remote-service, repeats: [on]}]

- name: declares a header of another name
  fixture: synchronous-event
  page: the header or field in `keys`
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: Charger, kind: remote-service, keys: [X-Trip]}]
    - file: Charger.java
      old: 'rest.postForObject'
      new: |-
        HttpHeaders headers = new HttpHeaders();
            headers.set("X-Trip", trip.id());
            rest.postForObject
    - {file: Charger.java, old: ', trip,', new: ', new HttpEntity<>(trip, headers),'}
    - file: Charger.java
      old: 'package com.acme.ferry;'
      new: |-
        package com.acme.ferry;
        import org.springframework.http.HttpEntity;
        import org.springframework.http.HttpHeaders;

- name: declares a header without sending it
  fixture: synchronous-event
  page: the header or field in `keys`
  stays: true
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: Charger, kind: remote-service, keys: [X-Trip]}]

- name: sends a business key with RestClient
  fixture: rest-client-in-kafka-transactional-service
  advice: header("Idempotency-Key", <a business key
  edits:
    - file: OrderPlacement.java
      old: '.uri("/pickups")'
      new: '.uri("/pickups").header("Idempotency-Key", order.id())'

- name: sends a constant key
  fixture: rest-client-in-kafka-transactional-service
  advice: header("Idempotency-Key", <a business key
  stays: true
  edits:
    - {file: OrderPlacement.java, old: '.uri("/pickups")', new: '.uri("/pickups").header("Idempotency-Key", "pickup")'}

- name: sends the header with JAX-RS
  fixture: jax-rs-post-in-template-method
  advice: an 'Idempotency-Key' header
  edits:
    - file: AssayWorker.java
      old: '.post('
      new: '.header("Idempotency-Key", sample.topic() + "-" + sample.partition() + "-" + sample.offset()).post('

- name: sends the header from a Flink function
  fixture: flink-map-function
  advice: header("Idempotency-Key",
  edits:
    - {file: ReadingsJob.java, old: '.POST(', new: '.header("Idempotency-Key", reading.split(";")[0]).POST('}

- name: passes the id down to the Apache client
  fixture: apache-client-two-calls-away
  advice: post.setHeader("Idempotency-Key",
  edits:
    - file: ClaimIntake.java
      old: 'desk.register('
      new: 'desk.register(claim.topic() + "-" + claim.partition() + "-" + claim.offset(), '
    - {file: ClaimsDesk.java, old: 'String register(', new: 'String register(String eventId, '}
    - {file: ClaimsDesk.java, old: 'tickets.open(', new: 'tickets.open(eventId, '}
    - {file: TicketGateway.java, old: 'String open(', new: 'String open(String eventId, '}
    - file: TicketGateway.java
      old: 'post.setEntity'
      new: |-
        post.setHeader("Idempotency-Key", eventId);
            post.setEntity

- name: sets a request property
  fixture: url-connection-post-in-static-helper
  advice: connection.setRequestProperty("Idempotency-Key",
  edits:
    - file: GateOpener.java
      old: 'openGate(ticket'
      new: 'openGate(ticket.topic() + "-" + ticket.partition() + "-" + ticket.offset(), ticket'
    - {file: GateOpener.java, old: 'void openGate(', new: 'void openGate(String eventId, '}
    - file: GateOpener.java
      old: 'connection.setDoOutput(true);'
      new: |-
        connection.setDoOutput(true);
                connection.setRequestProperty("Idempotency-Key", eventId);

- name: checks and counts in one script
  fixture: jedis-increment-in-for-each-lambda
  advice: Redis Lua script
  edits:
    - file: PlayCounter.java
      old: 'long total = redis.incrBy("plays:" + play.key(), play.value());'
      new: |-
        String eventId = play.topic() + "-" + play.partition() + "-" + play.offset();
                                String script = "local t = redis.call('GET', KEYS[1]) if t then return tonumber(t) end "
                                    + "t = redis.call('INCRBY', KEYS[2], ARGV[1]) redis.call('SET', KEYS[1], t) return t";
                                long total = (Long) redis.eval(script, 2, "seen:" + eventId, "plays:" + play.key(), play.value().toString());

- name: inserts the id in the same JDBC transaction
  fixture: jdbc-balance-update-in-injected-service
  advice: store the event id under a unique key
  edits:
    - file: TransferPump.java
      old: 'ledger.credit('
      new: 'ledger.credit(transfer.topic() + "-" + transfer.partition() + "-" + transfer.offset(), '
    - {file: AccountLedger.java, old: 'void credit(', new: 'void credit(String eventId, '}
    - file: AccountLedger.java
      old: 'statement.setLong(1, cents);'
      new: |-
        connection.setAutoCommit(false);
              try (PreparedStatement mark = connection.prepareStatement("INSERT INTO booked (event_id) VALUES (?) ON CONFLICT DO NOTHING")) {
                mark.setString(1, eventId);
                if (mark.executeUpdate() == 0) {
                  connection.rollback();
                  return;
                }
              }
              statement.setLong(1, cents);
    - file: AccountLedger.java
      old: |-
        throw new SQLException("No such account: " + accountNo);
              }
      new: |-
        connection.rollback();
                throw new SQLException("No such account: " + accountNo);
              }
                connection.commit();

- name: declares the database method
  fixture: jdbc-balance-update-in-injected-service
  page: list the method in `repeats`
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: AccountLedger, kind: database, repeats: [credit]}]

- name: inserts the id in the same Spring transaction
  fixture: condition-on-status-that-stays
  page: under a unique key
  edits:
    - file: OrderListener.java
      old: 'jdbc.update("UPDATE shop SET sold = sold + 1 WHERE id = ? AND status = ''OPEN''", order.key());'
      new: |-
        String eventId = order.topic() + "-" + order.partition() + "-" + order.offset();
            if (jdbc.update("INSERT INTO counted (event_id) VALUES (?) ON CONFLICT DO NOTHING", eventId) == 1) {
              jdbc.update("UPDATE shop SET sold = sold + 1 WHERE id = ? AND status = 'OPEN'", order.key());
            }
    - file: OrderListener.java
      old: '@KafkaListener('
      new: |-
        @Transactional("database")
          @KafkaListener(
    - file: src/main/java/com/acme/Managers.java
      new: |
        package com.acme;

        import javax.sql.DataSource;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.jdbc.support.JdbcTransactionManager;

        @Configuration
        class Managers {
          @Bean
          JdbcTransactionManager database(DataSource source) {
            return new JdbcTransactionManager(source);
          }
        }
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import org.springframework.transaction.annotation.Transactional;

- name: inserts the id without a database transaction
  fixture: condition-on-status-that-stays
  page: under a unique key
  stays: true
  edits:
    - file: OrderListener.java
      old: 'jdbc.update("UPDATE shop SET sold = sold + 1 WHERE id = ? AND status = ''OPEN''", order.key());'
      new: |-
        String eventId = order.topic() + "-" + order.partition() + "-" + order.offset();
            if (jdbc.update("INSERT INTO counted (event_id) VALUES (?) ON CONFLICT DO NOTHING", eventId) == 1) {
              jdbc.update("UPDATE shop SET sold = sold + 1 WHERE id = ? AND status = 'OPEN'", order.key());
            }

- name: inserts the id and writes in any case
  fixture: condition-on-status-that-stays
  page: under a unique key
  stays: true
  edits:
    - file: OrderListener.java
      old: 'jdbc.update('
      new: |-
        jdbc.update("INSERT INTO counted (event_id) VALUES (?) ON CONFLICT DO NOTHING", order.topic() + "-" + order.partition() + "-" + order.offset());
            jdbc.update(

- name: inserts an id from the caller
  fixture: retry-inside-database-transaction
  advice: store the operation id
  edits:
    - {file: Bookings.java, old: 'void book(', new: 'void book(String operationId, '}
    - file: Bookings.java
      old: 'jdbc.update("UPDATE crossings SET taken = taken + 1 WHERE id = ?", crossing);'
      new: |-
        if (jdbc.update("INSERT INTO booked (id) VALUES (?) ON CONFLICT DO NOTHING", operationId) == 1) {
                        jdbc.update("UPDATE crossings SET taken = taken + 1 WHERE id = ?", crossing);
                      }

- name: inserts with ON CONFLICT
  fixture: insert-without-key-column
  page: "`ON CONFLICT DO NOTHING` or `MERGE`"
  edits:
    - file: WeighingListener.java
      old: 'String value'
      new: 'org.apache.kafka.clients.consumer.ConsumerRecord<String, String> in'
    - file: WeighingListener.java
      old: 'jdbc.update('
      new: |-
        String value = in.value();
            String eventId = in.topic() + "-" + in.partition() + "-" + in.offset();
            jdbc.update(
    - file: WeighingListener.java
      old: '(kilograms) VALUES (?)",'
      new: '(event_id, kilograms) VALUES (?, ?) ON CONFLICT DO NOTHING", eventId,'

- name: inserts with ON DUPLICATE KEY
  fixture: insert-without-key-column
  page: "`ON CONFLICT DO NOTHING` or `MERGE`"
  edits:
    - file: WeighingListener.java
      old: 'String value'
      new: 'org.apache.kafka.clients.consumer.ConsumerRecord<String, String> in'
    - file: WeighingListener.java
      old: 'jdbc.update('
      new: |-
        String value = in.value();
            String eventId = in.topic() + "-" + in.partition() + "-" + in.offset();
            jdbc.update(
    - file: WeighingListener.java
      old: '(kilograms) VALUES (?)",'
      new: '(event_id, kilograms) VALUES (?, ?) ON DUPLICATE KEY UPDATE event_id = event_id", eventId,'

- name: inserts with MERGE
  fixture: insert-without-key-column
  page: "`ON CONFLICT DO NOTHING` or `MERGE`"
  edits:
    - file: WeighingListener.java
      old: 'String value'
      new: 'org.apache.kafka.clients.consumer.ConsumerRecord<String, String> in'
    - file: WeighingListener.java
      old: 'jdbc.update('
      new: |-
        String value = in.value();
            String eventId = in.topic() + "-" + in.partition() + "-" + in.offset();
            jdbc.update(
    - file: WeighingListener.java
      old: 'INSERT INTO weighing (kilograms) VALUES (?)",'
      new: 'MERGE INTO weighing w USING (VALUES (?, ?)) s (id, kg) ON w.event_id = s.id WHEN NOT MATCHED THEN INSERT (event_id, kilograms) VALUES (s.id, s.kg)", eventId,'

- name: names a random column as the conflict target
  fixture: insert-without-key-column
  page: "`ON CONFLICT DO NOTHING` or `MERGE`"
  stays: true
  edits:
    - file: WeighingListener.java
      old: '(kilograms) VALUES (?)",'
      new: '(event_id, kilograms) VALUES (?, ?) ON CONFLICT (event_id) DO NOTHING", UUID.randomUUID(),'
    - file: WeighingListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: upserts under declared keys
  fixture: inserts-under-declared-keys
  page: insert it only if it is missing, or use an upsert
  edits:
    - {file: WeighingListener.java, old: 'VALUES (?)', new: 'VALUES (?) ON CONFLICT DO NOTHING'}

- name: looks the row up first
  fixture: inserts-under-declared-keys
  page: insert it only if it is missing, or use an upsert
  edits:
    - {file: WeighingListener.java, old: 'VALUES (?)', new: 'VALUES (?) ON CONFLICT DO NOTHING'}
    - file: WeighingListener.java
      old: 'jdbc.update("INSERT INTO truck (plate) VALUES (?) ON CONFLICT DO NOTHING", value);'
      new: |-
        if (jdbc.queryForObject("SELECT count(*) FROM truck WHERE plate = ?", Integer.class, value) == 0) {
              jdbc.update("INSERT INTO truck (plate) VALUES (?)", value);
            }

- name: passes the position to a gateway
  fixture: command-with-random-key
  advice: Pass an 'idempotencyKey'
  edits:
    - file: OrderListener.java
      old: 'UUID.randomUUID().toString()'
      new: 'order.topic() + "-" + order.partition() + "-" + order.offset()'

- name: declares a nested interface
  fixture: command-with-random-key
  advice: 'type: com.acme.OrderListener.Gateway'
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: com.acme.OrderListener.Gateway, kind: remote-service, repeats: [charge]}]

- name: passes a key to a library
  fixture: command-to-unknown-client
  advice: Pass an 'idempotencyKey'
  edits:
    - file: OrderListener.java
      old: 'ledger.settle(order);'
      new: |-
        String idempotencyKey = order.id();
            ledger.settle(order, idempotencyKey);

- name: skips known ids before a library call
  fixture: command-to-unknown-client
  page: store the id after the call and skip known ids
  edits:
    - file: OrderListener.java
      old: 'private final LedgerClient ledger;'
      new: |-
        private final LedgerClient ledger;
          private final JdbcTemplate jdbc;
    - file: OrderListener.java
      old: 'ledger.settle(order);'
      new: |-
        if (jdbc.queryForObject("SELECT count(*) FROM settled WHERE id = ?", Integer.class, order.id()) == 0) {
              ledger.settle(order);
              jdbc.update("INSERT INTO settled (id) VALUES (?)", order.id());
            }
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import org.springframework.jdbc.core.JdbcTemplate;

- name: skips known ids before a mail
  fixture: mail-inside-if-present
  advice: store the event id after it and skip known ids
  edits:
    - file: ReplacementListener.java
      old: 'private final PassengerNotice notice;'
      new: |-
        private final PassengerNotice notice;
          @Autowired private JdbcTemplate jdbc;
    - file: ReplacementListener.java
      old: 'booking.mail().ifPresent(address -> notice.busInstead(train, address));'
      new: |-
        String eventId = train + "-" + booking.number();
            if (jdbc.queryForObject("SELECT count(*) FROM mailed WHERE id = ?", Integer.class, eventId) == 0) {
              booking.mail().ifPresent(address -> notice.busInstead(train, address));
              jdbc.update("INSERT INTO mailed (id) VALUES (?)", eventId);
            }
    - file: ReplacementListener.java
      old: 'package com.vesperline.trains;'
      new: |-
        package com.vesperline.trains;
        import org.springframework.beans.factory.annotation.Autowired;
        import org.springframework.jdbc.core.JdbcTemplate;

- name: sets a field of a gRPC request
  fixture: grpc-charge-in-listener
  advice: request field or metadata
  edits:
    - {file: OrderListener.java, old: '.setCents(', new: '.setRequestId(order.id()).setCents('}

- name: attaches gRPC metadata
  fixture: grpc-charge-in-listener
  advice: request field or metadata
  edits:
    - file: OrderListener.java
      old: 'payments.withDeadlineAfter'
      new: |-
        Metadata metadata = new Metadata();
                metadata.put(Metadata.Key.of("idempotency-key", Metadata.ASCII_STRING_MARSHALLER), order.id());
                payments.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata)).withDeadlineAfter
    - file: OrderListener.java
      old: 'package com.rowanpark.checkout;'
      new: |-
        package com.rowanpark.checkout;
        import io.grpc.Metadata;
        import io.grpc.stub.MetadataUtils;

- name: declares a field of another name
  fixture: grpc-charge-in-listener
  advice: request field or metadata
  edits:
    - {file: OrderListener.java, old: '.setCents(', new: '.setReference(order.id()).setCents('}
    - file: .eoslint.yml
      new: |
        effects: [{type: com.rowanpark.payments.v1.PaymentsGrpc.PaymentsBlockingStub, kind: remote-service, keys: [reference]}]

- name: declares a gRPC method
  fixture: grpc-charge-in-listener
  advice: request field or metadata
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: com.rowanpark.payments.v1.PaymentsGrpc.PaymentsBlockingStub, kind: remote-service, repeats: [chargeCard]}]

- name: sets a field of SOAP requests
  fixture: soap-clients
  advice: request field or metadata
  edits:
    - file: Parcels.java
      old: 'request.setOrder(order.id());'
      new: |-
        request.setOrder(order.id());
            request.setRequestId(order.id() + "-parcel");
    - file: OrderListener.java
      old: 'port.createInvoice(order.id());'
      new: |-
        InvoiceRequest invoice = new InvoiceRequest();
            invoice.setRequestId(order.id() + "-invoice");
            port.createInvoice(invoice);
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import com.acme.wsdl.InvoiceRequest;

- name: passes a random id to a SOAP service
  fixture: soap-clients
  advice: request field or metadata
  stays: true
  edits:
    - file: Parcels.java
      old: 'request.setOrder(order.id());'
      new: |-
        request.setOrder(order.id());
            request.setRequestId(order.id() + "-parcel");
    - file: OrderListener.java
      old: 'port.createInvoice(order.id());'
      new: |-
        InvoiceRequest invoice = new InvoiceRequest();
            invoice.setRequestId(order.id() + "-invoice");
            port.createInvoice(invoice);
    - {file: Parcels.java, old: 'order.id() + "-parcel"', new: 'UUID.randomUUID().toString()'}
    - file: Parcels.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import com.acme.wsdl.InvoiceRequest;

- name: sets the deduplication id
  fixture: sqs-request-with-random-deduplication-id
  advice: deduplication id to the event id
  edits:
    - {file: OrderListener.java, old: 'UUID.randomUUID().toString()', new: 'order.id()'}

- name: puts the id into the message
  fixture: sqs-request-with-random-deduplication-id
  advice: put it into the message
  edits:
    - file: OrderListener.java
      old: '.withMessageDeduplicationId(UUID.randomUUID().toString())'
      new: '.addMessageAttributesEntry("eventId", new MessageAttributeValue().withDataType("String").withStringValue(order.id()))'
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import com.amazonaws.services.sqs.model.MessageAttributeValue;

- name: asks the repository for the event id
  fixture: event-log-row-is-no-guard
  page: skip the insert if a row has it
  edits:
    - {file: TripListener.java, old: 'rest.postForObject("https://pay.example/charges", trip, String.class);', new: ''}
    - {file: EventLog.java, old: 'String text;', new: '@Column(unique = true) String eventId;'}
    - file: EventLogRepository.java
      old: 'Long> {}'
      new: |-
        Long> {
          boolean existsByEventId(String eventId);
        }
    - file: TripListener.java
      old: 'eventLog.save(new EventLog(null, trip.id()));'
      new: |-
        if (!eventLog.existsByEventId(trip.id())) {
              eventLog.save(new EventLog(null, trip.id()));
            }
    - file: EventLog.java
      old: 'package com.harbour.ferry;'
      new: |-
        package com.harbour.ferry;
        import jakarta.persistence.Column;

- name: keeps the ids in an entity of their own
  fixture: entity-manager-persist-in-listener
  page: insert the event id into a table with a unique key
  edits:
    - file: src/main/java/io/harbourly/cargo/Archived.java
      new: |
        package io.harbourly.cargo;

        import jakarta.persistence.Entity;
        import jakarta.persistence.Id;

        @Entity
        class Archived {
          @Id String eventId;

          Archived() {}

          Archived(String eventId) {
            this.eventId = eventId;
          }
        }
    - {file: ManifestListener.java, old: 'record ManifestMessage(', new: 'record ManifestMessage(String eventId, '}
    - {file: ManifestListener.java, old: 'archive.append(', new: 'archive.append(manifest.eventId(), '}
    - {file: ManifestArchive.java, old: 'void append(', new: 'void append(String eventId, '}
    - file: ManifestArchive.java
      old: 'for (String container'
      new: |-
        if (entityManager.find(Archived.class, eventId) != null) {
              return;
            }
            entityManager.persist(new Archived(eventId));
            for (String container

- name: updates a document that lacks the id
  fixture: mongo-increment-by-natural-key
  advice: with a condition that it is not there yet
  edits:
    - file: BathCounter.java
      old: 'baths.updateOne('
      new: |-
        String eventId = visit.topic() + "-" + visit.partition() + "-" + visit.offset();
                  baths.updateOne(
    - file: BathCounter.java
      old: 'Filters.eq("name", visit.key())'
      new: 'Filters.and(Filters.eq("name", visit.key()), Filters.ne("events", eventId))'
    - file: BathCounter.java
      old: 'Updates.inc("visitors", 1)'
      new: 'Updates.combine(Updates.inc("visitors", 1), Updates.addToSet("events", eventId))'

- name: declares a library method
  fixture: command-to-unknown-client
  advice: 'type: com.acme.sdk.LedgerClient'
  edits:
    - file: .eoslint.yml
      new: |
        effects: [{type: com.acme.sdk.LedgerClient, kind: remote-service, repeats: [settle]}]

- name: declares a field of a library request
  fixture: command-to-unknown-client
  advice: 'type: com.acme.sdk.LedgerClient'
  edits:
    - file: OrderListener.java
      old: 'ledger.settle(order)'
      new: 'ledger.settle(Settlement.builder().reference(order.id()).build())'
    - file: .eoslint.yml
      new: |
        effects: [{type: com.acme.sdk.LedgerClient, kind: remote-service, keys: [reference]}]
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import com.acme.sdk.Settlement;

- name: gives Stripe the position of the record
  fixture: stripe-payment
  advice: the provider's idempotency key
  edits:
    - file: OrderListener.java
      old: 'PaymentIntent.create(payment);'
      new: |-
        String id = order.topic() + "-" + order.partition() + "-" + order.offset();
            PaymentIntent.create(payment, RequestOptions.builder().setIdempotencyKey(id).build());
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import com.stripe.net.RequestOptions;

- name: gives Stripe a random key
  fixture: stripe-payment
  advice: the provider's idempotency key
  stays: true
  edits:
    - file: OrderListener.java
      old: 'PaymentIntent.create(payment);'
      new: |-
        String id = UUID.randomUUID().toString();
            PaymentIntent.create(payment, RequestOptions.builder().setIdempotencyKey(id).build());
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import com.stripe.net.RequestOptions;
        import java.util.UUID;

- name: names the object and the indexed document after the record
  fixture: object-and-index-under-new-ids
  advice: so that a retry overwrites it
  edits:
    - {file: OrderListener.java, old: '.document(', new: '.id(name).document('}
    - file: OrderListener.java
      old: 'UUID.randomUUID()'
      new: 'order.topic() + "-" + order.partition() + "-" + order.offset()'

- name: saves the document under the position of the record
  fixture: document-without-id
  advice: only create it if it is absent
  edits:
    - file: OrderListener.java
      old: 'invoice.setText('
      new: |-
        invoice.setId(order.topic() + "-" + order.partition() + "-" + order.offset());
            invoice.setText(

- name: creates the document if it is absent
  fixture: document-without-id
  advice: only create it if it is absent
  edits:
    - file: OrderListener.java
      old: 'invoice.setText('
      new: |-
        invoice.setId(order.topic() + "-" + order.partition() + "-" + order.offset());
            invoice.setText(
    - file: OrderListener.java
      old: 'mongo.save(invoice);'
      new: |-
        if (mongo.findById(invoice.getId(), Invoice.class) == null) {
              mongo.insert(invoice);
            }

- name: saves the document under a random id
  fixture: document-without-id
  advice: only create it if it is absent
  stays: true
  edits:
    - file: OrderListener.java
      old: 'invoice.setText('
      new: |-
        invoice.setId(UUID.randomUUID().toString());
            invoice.setText(
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: has Temporal reject a known workflow id
  fixture: temporal-workflow
  advice: have the engine reject a duplicate
  edits:
    - file: OrderListener.java
      old: '.build()'
      new: |-
        .setWorkflowId(order.topic() + "-" + order.partition() + "-" + order.offset())
                .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE).build()
    - file: OrderListener.java
      old: 'temporal.newUntypedWorkflowStub("Shipping", options).start(order.value());'
      new: |-
        try {
              temporal.newUntypedWorkflowStub("Shipping", options).start(order.value());
            } catch (WorkflowExecutionAlreadyStarted duplicate) {
              // An earlier delivery has started it.
            }
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
        import io.temporal.client.WorkflowExecutionAlreadyStarted;

- name: starts the workflow under a random id
  fixture: temporal-workflow
  advice: have the engine reject a duplicate
  stays: true
  edits:
    - {file: OrderListener.java, old: '.build()', new: '.setWorkflowId(UUID.randomUUID().toString()).build()'}
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import java.util.UUID;

- name: sends the mail right before the mark
  fixture: mail-before-other-work-in-a-check
  advice: make this the last call
  edits:
    - {file: OrderListener.java, old: 'sender.send(mail);', new: ''}
    - file: OrderListener.java
      old: 'jdbc.update("INSERT'
      new: |-
        sender.send(mail);
              jdbc.update("INSERT

- name: counts an insert instead of an upsert
  fixture: count-of-upsert-guards-nothing
  page: The count of `ON CONFLICT DO NOTHING`
  edits:
    - {file: Trips.java, old: 'DO UPDATE SET seen = now()', new: 'DO NOTHING'}
