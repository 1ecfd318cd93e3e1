package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.spring.delivery.DeadLetterTemplates.Template;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.FreeNames;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the handlers that send dead letters. {@code PastedHandlersTest} of the Spring proofs runs
 * them.
 *
 * @param version the release of Spring Kafka; an unknown one is taken to be recent
 * @param asBean whether the code is a bean, and not statements of a method that the user has
 * @param taken the variables of that method
 */
record RecoveryCode(
    Optional<KafkaVersion> version, Template template, boolean asBean, Set<String> taken) {

  /** Since this release, a processor gives its recoverer the consumer for every exception. */
  static final KafkaVersion RECOVERER_GETS_CONSUMER = new KafkaVersion(2, 9, 0);

  private static final KafkaVersion LOWER_CASE_SUFFIX = new KafkaVersion(3, 3, 0);
  private static final String BACK_OFF = "new FixedBackOff(5_000, 12)";

  /** What takes a failed record. One that exists is kept, since it may send to other topics. */
  enum Recoverer {
    NEW,
    /** The user's {@code DeadLetterPublishingRecoverer}, which asks the consumer for partitions. */
    OWN_PUBLISHER,
    OWN_FUNCTION
  }

  /** Returns a {@code DefaultErrorHandler}. */
  String errorHandler(boolean batches) {
    String handler = "new DefaultErrorHandler(\n    %s, %s)".formatted(newRecoverer(), BACK_OFF);
    return needsTopic()
        + (batches
            ? "// Throw BatchListenerFailedException for the bad record, or the whole batch goes there\n"
            : "")
        + (asBean
            ? bean("DefaultErrorHandler retryThenDeadLetter", "return %s;".formatted(handler))
            : whichTemplate() + "<factory>.setCommonErrorHandler(%s);".formatted(handler));
  }

  /** Returns a {@code DefaultAfterRollbackProcessor}. */
  String processor(Recoverer kind) {
    String recoverer =
        isBefore(RECOVERER_GETS_CONSUMER)
            ? "ConsumerRecordRecoverer %s = %s;\n".formatted(free("recoverer"), sourceOf(kind))
            : sendingOffset(kind);
    String processor =
        "new DefaultAfterRollbackProcessor<>(%s, %s)".formatted(free("recoverer"), BACK_OFF);
    return (kind == Recoverer.NEW ? needsTopic() : "")
        + (asBean
            ? bean(
                "AfterRollbackProcessor<Object, Object> afterRollback",
                "%sreturn %s;".formatted(recoverer, processor))
            : whichTemplate()
                + "%s<factory>.setAfterRollbackProcessor(\n    %s);"
                    .formatted(recoverer, processor));
  }

  /** Returns the recoverer for a processor that exists. */
  String recoverer(Recoverer kind) {
    return whichTemplate()
        + sendingOffset(kind)
        + "// Give the processor '%s' in place of yours".formatted(free("recoverer"));
  }

  /**
   * Returns a recoverer that commits the dead letter and the offset together. {@code
   * commitRecovered} does that too, but makes the container skip its poll if it cannot begin a
   * transaction.
   */
  private String sendingOffset(Recoverer kind) {
    boolean function = kind == Recoverer.OWN_FUNCTION;
    String code =
        """
        TYPE $deadLetters = SOURCE;
        ConsumerAwareRecordRecoverer $recoverer = ($failed, $consumer, $cause) ->
            TEMPLATE.executeInTransaction($tx -> {
              $deadLetters.accept(ARGUMENTS);
              var $partition = new TopicPartition($failed.topic(), $failed.partition());
              var $offsets = Map.of($partition, new OffsetAndMetadata($failed.offset() + 1));
              $tx.sendOffsetsToTransaction($offsets, $consumer.groupMetadata());
              return null;
            });
        """
            .replace("TYPE", function ? "BiConsumer<ConsumerRecord<?, ?>, Exception>" : "var")
            .replace("ARGUMENTS", function ? "$failed, $cause" : "$failed, $consumer, $cause")
            .replace("SOURCE", sourceOf(kind))
            .replace("TEMPLATE", templateName());
    for (String name :
        "deadLetters recoverer failed consumer cause tx partition offsets".split(" ", 0)) {
      code = code.replace("$" + name, free(name));
    }
    return code;
  }

  private String free(String name) {
    return FreeNames.choose(taken::contains, name);
  }

  private String sourceOf(Recoverer kind) {
    return kind == Recoverer.NEW ? newRecoverer() : "<your recoverer>";
  }

  private String newRecoverer() {
    return "new DeadLetterPublishingRecoverer(%s)".formatted(templateName());
  }

  private String templateName() {
    return asBean ? "kafka" : "<template>";
  }

  private String bean(String typeAndName, String body) {
    if (template.ofManager()) {
      return "@Bean %s(\n    KafkaAwareTransactionManager<Object, Object> manager) {\n%s}"
          .formatted(
              typeAndName,
              ("var kafka = new KafkaTemplate<>(manager.getProducerFactory());\n" + body)
                  .indent(2));
    }
    return "@Bean %s(%sKafkaTemplate<?, ?> kafka) {\n%s}"
        .formatted(
            typeAndName,
            template.qualifier().map(name -> "\n    @Qualifier(\"" + name + "\") ").orElse(""),
            body.indent(2));
  }

  private String whichTemplate() {
    return template
        .qualifier()
        .map("// The template is the bean @Qualifier(\"%s\") KafkaTemplate<?, ?>\n"::formatted)
        .orElse("");
  }

  /** Returns a comment on the topic, whose absence shows only at the first dead letter. */
  private String needsTopic() {
    return "// Needs: a topic named as the input plus \"%s\"\n"
        .formatted(isBefore(LOWER_CASE_SUFFIX) ? ".DLT" : "-dlt");
  }

  private boolean isBefore(KafkaVersion release) {
    return version.filter(known -> known.compareTo(release) < 0).isPresent();
  }
}
