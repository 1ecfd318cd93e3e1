- name: locks the client
  fixture: micronaut-client-in-a-controller
  advice: 'under a lock'
  edits:
    - file: InvoiceController.java
      old: 'invoices.send(id, invoice);'
      new: 'synchronized (invoices) { invoices.send(id, invoice); }'

- name: removes the id of the client
  fixture: micronaut-client-in-a-controller
  advice: 'under a lock'
  edits:
    - {file: InvoiceClient.java, old: ', transactionalId = "invoices-${HOSTNAME}"', new: ''}

- name: synchronizes the method
  fixture: clock-is-no-lock
  advice: 'Hold a lock'
  edits:
    - {file: Orders.java, old: 'public void', new: 'public synchronized void'}

- name: holds a lock
  fixture: clock-is-no-lock
  advice: 'Hold a lock'
  edits:
    - {file: Orders.java, old: '@PostMapping', new: 'private final ReentrantLock lock = new ReentrantLock(); @PostMapping'}
    - {file: Orders.java, old: 'producer.beginTransaction();', new: 'lock.lock(); try { producer.beginTransaction();'}
    - file: Orders.java
      old: 'producer.commitTransaction();'
      new: 'producer.commitTransaction(); } finally { lock.unlock(); }'
    - {file: Orders.java, old: 'package com.acme;', new: "package com.acme;\nimport java.util.concurrent.locks.ReentrantLock;"}

- name: locks each call on its own
  fixture: clock-is-no-lock
  advice: 'Hold a lock'
  stays: true
  edits:
    - {file: Orders.java, old: 'producer.beginTransaction();', new: 'synchronized (this) { producer.beginTransaction(); }'}
    - {file: Orders.java, old: 'producer.commitTransaction();', new: 'synchronized (this) { producer.commitTransaction(); }'}

- name: gives each thread a producer
  fixture: clock-is-no-lock
  advice: 'Hold a lock'
  edits:
    - file: Orders.java
      old: 'KafkaProducer<String, String> producer;'
      new: 'ThreadLocal<KafkaProducer<String, String>> producers = ThreadLocal.withInitial(Orders::open);'
    - {file: Orders.java, old: 'public Orders()', new: 'private static KafkaProducer<String, String> open()'}
    - {file: Orders.java, old: 'getenv("HOSTNAME")', new: 'getenv("HOSTNAME") + "-" + Thread.currentThread().getName()'}
    - {file: Orders.java, old: 'producer = new', new: 'KafkaProducer<String, String> producer = new'}
    - {file: Orders.java, old: 'producer.initTransactions();', new: 'producer.initTransactions(); return producer;'}
    - file: Orders.java
      old: 'producer.beginTransaction();'
      new: 'var producer = producers.get(); producer.beginTransaction();'

- name: lets one call in
  fixture: quarkus-resource
  advice: '@Bulkhead(1)'
  edits:
    - {file: Tickets.java, old: '@POST', new: '@POST @Bulkhead(1)'}
    - file: Tickets.java
      old: 'package ferry;'
      new: "package ferry;\nimport org.eclipse.microprofile.faulttolerance.Bulkhead;"

- name: pools the producers
  fixture: quarkus-resource
  advice: '@Bulkhead(1)'
  edits:
    - file: application.properties
      old: '${HOSTNAME}'
      new: "${HOSTNAME}\nmp.messaging.outgoing.tickets.pooled-producer.enabled=true"

- name: passes the records through one sink
  fixture: reactor-sender-in-a-controller
  advice: 'through one sink'
  edits:
    - file: OrderController.java
      old: 'return sender.sendTransactionally(Mono.just(record)).then();'
      new: 'synchronized (orders) { orders.tryEmitNext(record).orThrow(); } return Mono.empty();'
    - file: OrderController.java
      old: 'this.sender = sender;'
      new: 'this.sender = sender; sender.sendTransactionally(orders.asFlux()).concatMap(results -> results).subscribe();'
    - file: OrderController.java
      old: 'class OrderController {'
      new: 'class OrderController { private final Sinks.Many<Mono<SenderRecord<String, String, String>>> orders = Sinks.many().unicast().onBackpressureBuffer();'
    - {file: OrderController.java, old: 'package com.acme;', new: "package com.acme;\nimport reactor.core.publisher.Sinks;"}

- name: orders the listener
  fixture: quarkus-unordered-listener
  advice: 'Run the listener ordered'
  edits:
    - {file: Bookings.java, old: '(ordered = false)', new: ''}

- name: uses one thread
  fixture: micronaut-listener-threads
  advice: 'Set threads to 1'
  edits:
    - {file: Pricing.java, old: 'threads = 4', new: 'threads = 1'}
