package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.delivery.DeadLetterTemplates.Template;
import dev.eoslint.analyzer.dialect.spring.delivery.RecoveryCode.Recoverer;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Precondition.Need;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says how one listener container can keep its failed records. */
final class RecoveryFixes {
  private static final KafkaVersion DEFAULT_ERROR_HANDLER = new KafkaVersion(2, 8, 0);

  /** The proofs run no pasted code on an older release, which therefore gets only words. */
  private static final KafkaVersion OLDEST_WITH_PROVEN_CODE = new KafkaVersion(2, 8, 0);

  private static final String COMMITS = ", so the container's transaction commits.";

  /**
   * A processor never recovers one record of a batch. With {@code batchRecoverAfterRollback} and
   * {@code commitRecovered} it gives up on all of them, and skips a poll in an outage.
   */
  private static final String RETRY_BATCH =
      ", so that the batch rolls back and is retried. In the listener, send a record that can never succeed to a dead-letter topic, or it blocks its partition.";

  private final Optional<KafkaVersion> version;
  private final ListenerContainer container;
  private final ErrorHandlers.Found handlers;
  private final List<Template> templates;
  private final Optional<Site> factory;
  private final Recoverer recoverer;

  /**
   * Creates the advice for a container that has these handlers.
   *
   * @param version the release of Spring Kafka; an unknown one is taken to be recent
   */
  RecoveryFixes(
      Optional<KafkaVersion> version,
      ListenerContainer container,
      ErrorHandlers.Found handlers,
      List<Template> templates,
      Execution at) {
    this.version = version;
    this.container = container;
    this.handlers = handlers;
    this.templates = templates;
    this.factory = container.ownFactory(at);
    if (handlers.described().filter(it -> it.means() == FailureHandler.RECOVERER).isEmpty()) {
      this.recoverer = Recoverer.NEW;
    } else if (handlers.library(at).flatMap(it -> DeadLetters.of(it, at)).isPresent()) {
      this.recoverer = Recoverer.OWN_PUBLISHER;
    } else {
      this.recoverer = Recoverer.OWN_FUNCTION;
    }
  }

  /** Returns the words for the container's listener. */
  Wording wording() {
    Explanation replace =
        deadLetters("Replace" + currentHandler() + " with", "Remove" + currentHandler());
    return SpringWording.LISTENER
        .with(
            Mistake.SWALLOWED_FAILURE,
            rethrow(/* abort= */ false)
                .withWhy(
                    "The container moves on to the next record, whether or not this one was acknowledged."))
        .with(
            Mistake.SWALLOWED_FAILURE_IN_TRANSACTION,
            rethrow(/* abort= */ true).withMessage("Listener swallows a failure" + COMMITS))
        .with(
            Mistake.HANDLED_FAILURE_IN_TRANSACTION,
            replace.withMessage("Error handler takes the failed record" + COMMITS))
        .with(
            Mistake.RETRY_TOPIC_IN_TRANSACTION,
            replace.withMessage("A retry topic takes the failed record" + COMMITS))
        .with(Mistake.DROPPED_RECORD, replace);
  }

  /** Returns the fix for a container that leaves some or all failures to the default handling. */
  Explanation addHandler() {
    return deadLetters(
        container.configuredByBoot() ? "Declare" : "Give the container factory",
        "Turn batchRecoverAfterRollback off");
  }

  /** Returns the fix for a processor that does not commit the offset of a recovered record. */
  Explanation commitRecovered(Site processor) {
    String caveat = " With commitRecovered instead, an outage of the brokers can skip records.";
    if (isBefore(RecoveryCode.RECOVERER_GETS_CONSUMER)) {
      return Explanation.ofFix(
          "Upgrade Spring Kafka to 2.9 or later, and let the recoverer send the offset in the dead letter's transaction."
              + caveat);
    }
    String fix = "Let the recoverer send the offset in the dead letter's transaction." + caveat;
    Recoverer own = recoverer == Recoverer.NEW ? Recoverer.OWN_FUNCTION : recoverer;
    Set<String> taken = variablesAround(processor);
    return Explanation.ofFix(fix)
        .offering(
            templates.stream()
                .filter(template -> !template.ofManager())
                .map(template ->
                    CandidateFix.inJava(
                        fix,
                        new RecoveryCode(version, template, /* asBean= */ false, taken)
                            .recoverer(own),
                        List.of(template.connects())))
                .toList());
  }

  /**
   * Returns the fix for a swallowed failure. It also covers the handler that then gets the
   * exception, which would otherwise be the next finding. It has no code, since the author may mean
   * to go on.
   *
   * @param abort whether the failure has to roll back the listener's sends
   */
  private Explanation rethrow(boolean abort) {
    boolean unfit =
        handlers
            .described()
            .filter(it -> !keepsRecord(it) || (abort && !it.afterRollback()))
            .isPresent();
    String end = abort ? "." : ", and do not acknowledge.";
    if (handlers.any() && !unfit) {
      return Explanation.ofFix("Rethrow to the container's error handling" + end);
    } else if (container.transactional() && container.takesSingleRecords() == Answer.FAILS) {
      return Explanation.ofFix(
          "Rethrow so that the batch is retried, %sand send a record that can never succeed to a dead-letter topic."
              .formatted(unfit ? "remove" + currentHandler() + ", " : ""));
    }
    boolean tooOld = !container.transactional() && isBefore(DEFAULT_ERROR_HANDLER);
    return Explanation.ofFix(
        "Rethrow to %s with a back-off and dead letters%s%s"
            .formatted(
                tooOld ? "an error handler" : handlerName(),
                unfit ? ", in place of" + currentHandler() : "",
                end));
  }

  static boolean keepsRecord(Delivery.ErrorHandler handler) {
    return handler.means() == FailureHandler.RECOVERER
        || handler.means() == FailureHandler.RETRY_TOPIC;
  }

  private String currentHandler() {
    if (handlers.usesRetryTopics()) {
      return " the retry topics";
    }
    return handlers.described().filter(Delivery.ErrorHandler::afterRollback).isPresent()
        ? " the processor"
        : " the error handler";
  }

  /**
   * Returns the candidates that end {@code action} with the handler that fits this container.
   *
   * @param forBatch what to do instead if a transaction holds a whole batch
   */
  private Explanation deadLetters(String action, String forBatch) {
    String fix =
        "%s %s that has a back-off and a DeadLetterPublishingRecoverer."
            .formatted(action, handlerName());
    if (!container.transactional() && isBefore(DEFAULT_ERROR_HANDLER)) {
      return Explanation.ofFix("Upgrade Spring Kafka to 2.8 or later. " + fix);
    }
    boolean isNew = recoverer == Recoverer.NEW;
    String text =
        isNew
            ? fix
            : fix
                + " Keep your recoverer and back-off, and send any failure event from the recoverer.";
    if (container.transactional()) {
      Need single = Precondition.SINGLE_RECORDS.is(container.takesSingleRecords());
      List<CandidateFix> candidates = new ArrayList<>();
      for (Template template :
          isBefore(OLDEST_WITH_PROVEN_CODE) ? List.<Template>of() : templates) {
        candidates.add(
            CandidateFix.inJava(
                text,
                codeWith(template).processor(recoverer),
                isNew
                    ? List.of(single, template.connects(), template.serializes())
                    : List.of(single, template.connects())));
      }
      String template = " Give it a transactional template that can serialize the input.";
      candidates.add(CandidateFix.inWords(isNew ? fix + template : text, List.of(single)));
      return Explanation.ofFix(forBatch + RETRY_BATCH).offering(candidates);
    } else if (!isNew) {
      return Explanation.ofFix(text);
    }
    return Explanation.ofFix(fix + " Give it a template with the input's brokers and serializers.")
        .offering(
            templates.stream()
                .map(template ->
                    CandidateFix.inJava(
                        fix,
                        codeWith(template).errorHandler(container.batches()),
                        List.of(template.connects(), template.serializes())))
                .toList());
  }

  private RecoveryCode codeWith(Template template) {
    boolean asBean = container.configuredByBoot();
    return new RecoveryCode(
        version,
        template,
        asBean,
        asBean ? Set.of() : factory.map(this::variablesAround).orElseGet(Set::of));
  }

  /** Returns the names of the variables of the method that holds {@code site}. */
  private Set<String> variablesAround(Site site) {
    JavaProject project = container.method().owner().project();
    return project.sources().file(site.file()).stream()
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(type -> Syntax.declaredAround(site, type).stream())
        .flatMap(method -> method.locals().stream())
        .map(local -> local.declaration().name())
        .collect(Collectors.toSet());
  }

  private String handlerName() {
    boolean transactional = container.transactional();
    if (!container.configuredByBoot()) {
      return transactional ? "a DefaultAfterRollbackProcessor" : "a DefaultErrorHandler";
    }
    // Boot ignores a processor with other type arguments.
    return transactional
        ? "a DefaultAfterRollbackProcessor<Object, Object> bean"
        : "a DefaultErrorHandler bean";
  }

  private boolean isBefore(KafkaVersion release) {
    return version.filter(known -> known.compareTo(release) < 0).isPresent();
  }
}
