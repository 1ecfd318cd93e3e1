- name: creates the producer once
  fixture: scheduled-job
  advice: initTransactions() once, then reuse it
  edits:
    - file: MillReport.java
      old: |-
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config())) {  // expect: producer-per-transaction
              producer.initTransactions();
      new: 'synchronized (producer) {'
    - file: MillReport.java
      old: '@Scheduled('
      new: |-
        private final KafkaProducer<String, String> producer = new KafkaProducer<>(config());

          MillReport() {
            producer.initTransactions();
          }

          @Scheduled(
