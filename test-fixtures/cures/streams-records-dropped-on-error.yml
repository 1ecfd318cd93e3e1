- name: removes the handler
  fixture: class-name-with-exactly-once
  advice: or remove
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
