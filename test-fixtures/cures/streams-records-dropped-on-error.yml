- name: removes the handler
  fixture: class-name-with-exactly-once
  advice: 'Use a handler that writes to a dead-letter topic'
  edits:
    - file: MeterStreamsConfiguration.java
      old: "settings.put(\n        StreamsConfig.DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,\n        LogAndContinueExceptionHandler.class.getName());"
      new: ''

- name: writes to a dead-letter topic
  fixture: class-name-with-exactly-once
  advice: writes to a dead-letter topic
  edits:
    - file: MeterStreamsConfiguration.java
      old: 'LogAndContinueExceptionHandler.class.getName());'
      new: "RecoveringDeserializationExceptionHandler.class);\n    settings.put(RecoveringDeserializationExceptionHandler.KSTREAM_DESERIALIZATION_RECOVERER, new DeadLetterPublishingRecoverer(kafka));"
    - file: MeterStreamsConfiguration.java
      old: 'String servers'
      new: 'String servers, KafkaTemplate<byte[], byte[]> kafka'
    - file: MeterStreamsConfiguration.java
      old: 'import java.util.HashMap;'
      new: "import java.util.HashMap;\nimport org.springframework.kafka.streams.RecoveringDeserializationExceptionHandler;\nimport org.springframework.kafka.listener.DeadLetterPublishingRecoverer;\nimport org.springframework.kafka.core.KafkaTemplate;"

- name: uses a recoverer that only prints
  fixture: class-name-with-exactly-once
  advice: writes to a dead-letter topic
  stays: true
  edits:
    - file: MeterStreamsConfiguration.java
      old: 'LogAndContinueExceptionHandler.class.getName());'
      new: "RecoveringDeserializationExceptionHandler.class);\n    settings.put(RecoveringDeserializationExceptionHandler.KSTREAM_DESERIALIZATION_RECOVERER, (ConsumerRecordRecoverer) (record, failure) -> System.err.println(failure));"
    - file: MeterStreamsConfiguration.java
      old: 'import java.util.HashMap;'
      new: "import java.util.HashMap;\nimport org.springframework.kafka.streams.RecoveringDeserializationExceptionHandler;\nimport org.springframework.kafka.listener.ConsumerRecordRecoverer;"

- name: upgrades Kafka Streams
  fixture: ../../../delivery/error-handler-skips/streams-dead-letter-key-before-4-2
  advice: Upgrade to Kafka Streams 4.2
  edits:
    - {file: pom.xml, old: '4.1.1', new: '4.2.0'}

- name: upgrades only the clients
  fixture: ../../../delivery/error-handler-skips/streams-dead-letter-key-before-4-2
  advice: Upgrade to Kafka Streams 4.2
  stays: true
  edits:
    - file: pom.xml
      old: '<dependencies>'
      new: '<dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.2.0</version></dependency>'

- name: replaces the recoverer
  fixture: ../../../delivery/error-handler-skips/streams-recovering-handler-logs
  advice: Use a DeadLetterPublishingRecoverer
  edits:
    - file: Sorter.java
      old: '(ConsumerRecordRecoverer) (record, failure) -> System.err.println(failure)'
      new: 'new DeadLetterPublishingRecoverer(new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", "kafka:9092"), new ByteArraySerializer(), new ByteArraySerializer())))'
    - file: Sorter.java
      old: 'listener.ConsumerRecordRecoverer;'
      new: "listener.DeadLetterPublishingRecoverer;\nimport java.util.Map;\nimport org.apache.kafka.common.serialization.ByteArraySerializer;\nimport org.springframework.kafka.core.*;"
