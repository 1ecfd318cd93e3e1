package dev.eoslint.oracle.generator;

/** The Kafka clients of a poll loop, and the code that both kinds of loop share. */
final class Clients {

  static final String EACH_RECORD = "for (ConsumerRecord<String, String> record : $) {\n$\n}";
  static final String PARTITION = "new TopicPartition(record.topic(), record.partition())";
  static final String SEEK_TO_POLL =
      """
      for (TopicPartition polled : records.partitions()) {
      consumer.seek(polled, records.records(polled).get(0).offset());
      }\
      """;

  private Clients() {}

  static void consumer(ClassDraft owner, boolean autoCommit) {
    owner.create(
        "KafkaConsumer<String, String>", "consumer", "new KafkaConsumer<>(consumerSettings())");
    owner.method(
        Code.of(
            """
            private static Properties consumerSettings() {
            Properties props = new Properties();
            props.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
            props.put(ConsumerConfig.GROUP_ID_CONFIG, "billing");
            props.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "$");
            props.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
            props.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
            props.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
            props.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
            return props;
            }\
            """,
            autoCommit));
  }

  static void producer(ClassDraft owner, boolean transactional) {
    owner.create(
        "KafkaProducer<String, String>", "producer", "new KafkaProducer<>(producerSettings())");
    String id =
        "props.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, \"billing-\" + System.getenv(\"POD_NAME\"));";
    owner.method(
        Code.of(
            """
            private static Properties producerSettings() {
            Properties props = new Properties();
            props.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
            $
            props.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
            props.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
            return props;
            }\
            """,
            transactional ? id : ""));
  }

  /** Adds a method that seeks to the committed offsets, and returns its call. */
  static String rewind(ClassDraft owner) {
    owner.method(
        Code.of(
            """
            private void rewind() {
            Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
            for (TopicPartition partition : consumer.assignment()) {
            OffsetAndMetadata offset = committed.get(partition);
            if (offset == null) {
            consumer.seekToBeginning(List.of(partition));
            } else {
            consumer.seek(partition, offset.offset());
            }
            }
            }\
            """));
    return "rewind();";
  }

  /** Returns the offset after a record, or by a slip its own. */
  static String offsetAfter(String record, Dice dice) {
    String increment = dice.slips("offset-not-incremented") ? "" : " + 1";
    return "new OffsetAndMetadata(" + record + ".offset()" + increment + ")";
  }

  /** Returns a loop over the partitions of a poll, which names their records and the last one. */
  static Code eachPartition(Code body) {
    return Code.of(
        """
        for (TopicPartition partition : records.partitions()) {
        List<ConsumerRecord<String, String>> slice = records.records(partition);
        ConsumerRecord<String, String> last = slice.get(slice.size() - 1);
        $
        }\
        """,
        body);
  }

  /** Adds the method {@code run}, which polls for ever and then closes the clients. */
  static void run(ClassDraft owner, Code start, Code afterPoll, Code consumerEnd) {
    Code end =
        Code.of(
            "$\n$\n$",
            owner.has("executor") ? "executor.shutdown();" : "",
            owner.has("producer") ? "producer.close();" : "",
            consumerEnd);
    Code loop =
        Code.of(
            """
            while (true) {
            ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
            $
            }\
            """,
            afterPoll);
    Code body = start.then(loop);
    owner.method(
        Code.of(
            "public void run() throws Exception {\n$\n}",
            end.text().isBlank() ? body : Code.of("try {\n$\n} finally {\n$\n}", body, end)));
  }
}
