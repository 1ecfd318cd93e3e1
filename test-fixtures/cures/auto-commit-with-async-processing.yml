- name: waits for each future
  fixture: manual-commit-does-not-wait
  advice: call get() on each before committing
  edits:
    - file: Sorter.java
      old: 'reader.commitSync();'
      new: |-
        for (Future<?> task : tasks) {
                  task.get();
                }
                reader.commitSync();
    - file: Sorter.java
      old: 'package orchard;'
      new: |-
        package orchard;
        import java.util.concurrent.Future;

- name: waits after the commit
  fixture: manual-commit-does-not-wait
  advice: call get() on each before committing
  stays: true
  edits:
    - file: Sorter.java
      old: 'reader.commitSync();'
      new: |-
        reader.commitSync();
                for (Future<?> task : tasks) {
                  task.get();
                }
    - file: Sorter.java
      old: 'package orchard;'
      new: |-
        package orchard;
        import java.util.concurrent.Future;

- name: turns auto-commit off and waits
  fixture: virtual-threads-and-map-of-settings
  advice: Set enable.auto.commit to false, and wait
  edits:
    - {file: OlivePresses.java, old: 'void listen()', new: 'void listen() throws Exception'}
    - file: OlivePresses.java
      old: 'runs.forEach(run -> dispatch(executor, run.key(), run.value()));'
      new: |-
        List<Future<?>> tasks = new ArrayList<>();
              runs.forEach(run -> tasks.add(dispatch(executor, run.key(), run.value())));
              for (Future<?> task : tasks) {
                task.get();
              }
              consumer.commitSync();
    - {file: OlivePresses.java, old: 'void dispatch', new: 'Future<?> dispatch'}
    - {file: OlivePresses.java, old: 'executor.submit', new: 'return executor.submit'}
    - {file: OlivePresses.java, old: 'press, run))', new: 'press, run)).get()'}
    - {file: OlivePresses.java, old: '"true"', new: '"false"'}
    - file: OlivePresses.java
      old: 'package gr.elia.presses;'
      new: |-
        package gr.elia.presses;
        import java.util.ArrayList;
        import java.util.concurrent.Future;

- name: commits by hand without waiting
  fixture: virtual-threads-and-map-of-settings
  advice: Set enable.auto.commit to false, and wait
  stays: true
  edits:
    - {file: OlivePresses.java, old: '"true"', new: '"false"'}
    - file: OlivePresses.java
      old: 'run.value()));'
      new: |-
        run.value()));
              consumer.commitSync();

- name: works on the listener thread
  fixture: listener-submits
  advice: on the listener thread
  edits:
    - {file: Returns.java, old: 'topics = "returns"', new: 'topics = "returns", concurrency = "4"'}
    - file: Returns.java
      old: |-
        pool.submit(
                () -> {
      new: ''
    - {file: Returns.java, old: '});', new: ''}

- name: only raises the concurrency
  fixture: listener-submits
  advice: on the listener thread
  stays: true
  edits:
    - {file: Returns.java, old: 'topics = "returns"', new: 'topics = "returns", concurrency = "4"'}

- name: works in the function
  fixture: cloud-stream-function-hands-off
  advice: on the listener's thread
  edits:
    - file: Functions.java
      old: |-
        CompletableFuture.runAsync( // expect: auto-commit-with-async-processing
                    () ->
      new: ''
    - {file: Functions.java, old: 'charge));', new: 'charge);'}
    - file: application.properties
      old: '=settlement'
      new: |-
        =settlement
        spring.cloud.stream.bindings.settle-in-0.consumer.concurrency=4

- name: works on the Micronaut thread
  fixture: micronaut-async-listener
  advice: raise the threads of @KafkaListener
  edits:
    - {file: Billing.java, old: '@Async', new: ''}
    - {file: Billing.java, old: '"billing",', new: '"billing", threads = 4,'}

- name: waits in the topology
  fixture: ../../streams-external-effect/fires/post-in-peek-method-reference
  advice: 'Process the record on the thread that receives it'
  edits:
    - {file: BookingPipeline.java, old: 'discarding())', new: 'discarding()).join()'}

- name: returns the Uni
  fixture: quarkus-subscribes-and-returns
  advice: Return the Uni or CompletionStage
  edits:
    - {file: Bookings.java, old: 'Uni.createFrom()', new: 'return Uni.createFrom()'}
    - {file: Bookings.java, old: 'void store', new: 'Uni<Void> store'}
    - file: Bookings.java
      old: |-
        .subscribe()
                .with(ledger::book);
      new: '.invoke(ledger::book).replaceWithVoid();'

- name: returns a CompletionStage
  fixture: quarkus-subscribes-and-returns
  advice: Return the Uni or CompletionStage
  edits:
    - file: Bookings.java
      old: |-
        Uni.createFrom() // expect: auto-commit-with-async-processing
                .item(booking)
                .emitOn(workers)
                .subscribe()
                .with(ledger::book);
      new: 'return CompletableFuture.runAsync(() -> ledger.book(booking), workers);'
    - {file: Bookings.java, old: 'void store', new: 'java.util.concurrent.CompletionStage<Void> store'}
    - file: Bookings.java
      old: 'package ferry;'
      new: |-
        package ferry;
        import java.util.concurrent.CompletableFuture;

- name: works in a blocking listener
  fixture: quarkus-subscribes-and-returns
  advice: Return the Uni or CompletionStage
  edits:
    - file: Bookings.java
      old: 'public void store'
      new: |-
        @Blocking
          public void store
    - file: Bookings.java
      old: |-
        Uni.createFrom() // expect: auto-commit-with-async-processing
                .item(booking)
                .emitOn(workers)
                .subscribe()
                .with(ledger::book);
      new: 'ledger.book(booking);'
    - file: Bookings.java
      old: 'package ferry;'
      new: |-
        package ferry;
        import io.smallrye.common.annotation.Blocking;

- name: only marks the listener as blocking
  fixture: quarkus-subscribes-and-returns
  advice: Return the Uni or CompletionStage
  stays: true
  edits:
    - file: Bookings.java
      old: 'public void store'
      new: |-
        @Blocking
          public void store
    - file: Bookings.java
      old: 'package ferry;'
      new: |-
        package ferry;
        import io.smallrye.common.annotation.Blocking;

- name: sets the commit strategy
  fixture: quarkus-latest-on-virtual-threads
  advice: commit-strategy=throttled
  edits:
    - {file: application.properties, old: '=latest', new: '=throttled'}

- name: turns auto-commit off for the channel
  fixture: quarkus-auto-commit
  advice: enable.auto.commit=false
  edits:
    - {file: application.properties, old: '=true', new: '=false'}

- name: returns the publisher
  fixture: reactor-subscribes-inside-the-chain
  advice: from concatMap()
  edits:
    - file: Billing.java
      old: '.doOnNext(order -> bill(order).subscribe())'
      new: '.concatMap(order -> bill(order).thenReturn(order))'

- name: uses concatMap()
  fixture: reactor-flat-map-acknowledges-out-of-order
  advice: Use concatMap(), per partition after groupBy()
  edits:
    - {file: Billing.java, old: '.flatMap(', new: '.concatMap('}

- name: uses concatMap() per partition
  fixture: reactor-flat-map-acknowledges-out-of-order
  advice: Use concatMap(), per partition after groupBy()
  edits:
    - file: Billing.java
      old: '.flatMap('
      new: |-
        .groupBy(order -> order.receiverOffset().topicPartition())
                .flatMap(partition -> partition.concatMap(
    - {file: Billing.java, old: 'acknowledge()))', new: 'acknowledge())))'}

- name: orders only the results
  fixture: reactor-flat-map-acknowledges-out-of-order
  advice: Use concatMap(), per partition after groupBy()
  stays: true
  edits:
    - {file: Billing.java, old: '.flatMap(', new: '.flatMapSequential('}

- name: defers commits
  fixture: reactor-flat-map-acknowledges-out-of-order
  advice: 'Use concatMap(), per partition after groupBy() if needed'
  edits:
    - {file: KafkaConfiguration.java, old: 'options.subscription', new: 'options.maxDeferredCommits(100).subscription'}

- name: drops the options that defer commits
  fixture: reactor-flat-map-acknowledges-out-of-order
  advice: 'Use concatMap(), per partition after groupBy() if needed'
  stays: true
  edits:
    - file: KafkaConfiguration.java
      old: 'return new Reactive'
      new: |-
        options.maxDeferredCommits(100);
            return new Reactive
