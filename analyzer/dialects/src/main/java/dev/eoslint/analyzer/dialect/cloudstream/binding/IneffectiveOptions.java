package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the binder's own options that promise something about delivery and have no effect. */
public final class IneffectiveOptions {
  private static final List<String> USERS_OF_BOOT_CLIENTS =
      List.of(
          "KafkaTemplate",
          "KafkaOperations",
          "KafkaListener",
          "ProducerFactory",
          "ConsumerFactory");

  private final Binders binders;
  private final StrayProperties strays;
  private final Map<Site, DeliveryHazard> found = new LinkedHashMap<>();

  public IneffectiveOptions(Binders binders, StrayProperties strays) {
    this.binders = binders;
    this.strays = strays;
  }

  /** Returns one hazard for each place. */
  public List<DeliveryHazard> found() {
    return List.copyOf(found.values());
  }

  public void checkOutput(BindingView view) {
    misplaced("producer.sync", "true"::equalsIgnoreCase, "sends do not wait for the broker", view);
    checkBootPrefix(view);
  }

  public void checkInput(BindingView view) {
    misplaced(
        "consumer.enable-dlq",
        "true"::equalsIgnoreCase,
        "a record that keeps failing is dropped",
        view);
    checkAckMode(view);
    checkBootPrefix(view);
    checkGroup(view);
    checkFailureHandling(view);
  }

  private void checkGroup(BindingView view) {
    if (isAnonymous(view)) {
      groupsElsewhere(view)
          .forEach(group ->
              add(
                  group,
                  "the binding joins a new, anonymous group at each start",
                  "The binder takes the group from the binding. An anonymous group keeps no offsets across restarts, so it skips or repeats records.",
                  "Set %s instead.".formatted(view.commonKey("group"))));
    }
  }

  private void checkFailureHandling(BindingView view) {
    if (view.common("error-handler-definition").isPresent() && !binders.isBefore(4, 1, 0)) {
      deadLetters(view)
          .ifPresent(enabled ->
              add(
                  enabled,
                  "failed records do not reach the dead-letter topic",
                  "The function in error-handler-definition replaces the binder's own handler.",
                  "Remove error-handler-definition."));
    }
    if (BindingView.is(view.common("consumer.batch-mode"), "true") && binders.isBefore(4, 0, 0)) {
      deadLetters(view)
          .ifPresent(enabled ->
              add(
                  enabled,
                  "the binding reads in batches",
                  "The binder sends a failed batch to the dead-letter topic only since 4.0.2.",
                  "Upgrade the binder to 4.0.2 or later."));
    }
    if (view.transactionIdPrefix().isPresent() && binders.isBefore(4, 2, 1)) {
      view.application().under(view.commonKey("consumer.retryable-exceptions")).stream()
          .limit(1)
          .forEach(first ->
              add(
                  first.withKey("retryable-exceptions"),
                  "every exception is retried",
                  "Before version 4.2.1, a transactional binder retries without this list.",
                  "Upgrade the Kafka binder to 4.2.1 or later."));
    }
  }

  /** Reports the dead-letter topic of a reactive function, whose errors the binder never sees. */
  public void checkReactiveInput(BindingView view) {
    deadLetters(view)
        .filter(enabled ->
            !SpringNames.same(enabled.key(), BindingView.KAFKA + ".default.consumer.enable-dlq"))
        .ifPresent(enabled ->
            add(
                enabled,
                "the function is reactive",
                "The binder's retries and dead-letter topic apply only to imperative functions.",
                "Take one record instead of a Flux."));
  }

  /** Reports the message binder's transactions in an application that has only topologies. */
  public void checkTopology(BindingView view) {
    view.transactionIdPrefix()
        .filter(prefix -> binders.hasOnlyStreamsBinder())
        .ifPresent(prefix ->
            add(
                prefix,
                "the topology does not use transactions",
                "Kafka Streams has transactions of its own, and its binder does not read this prefix.",
                "Remove it, and set %s.streams.binder.configuration.processing.guarantee to exactly_once_v2 (exactly_once before Kafka 3.0)."
                    .formatted(BindingView.KAFKA)));
  }

  /** Returns whether the binding has no consumer group. */
  public static boolean isAnonymous(BindingView view) {
    return view.common("group").isEmpty()
        && view.kafka("consumer.configuration.group.id").isEmpty();
  }

  private static Optional<SpringProperty> deadLetters(BindingView view) {
    return view.kafka("consumer.enable-dlq")
        .filter(set -> BindingView.is(Optional.of(set), "true"));
  }

  private Stream<SpringProperty> groupsElsewhere(BindingView view) {
    Stream<String> ofBinder =
        Stream.of("configuration", "consumer-properties")
            .map(map -> BindingView.KAFKA + ".binder." + map + ".group.id");
    return Stream.of(
            strays.like("group", view),
            ofBinder.flatMap(key -> view.binder().find(key).stream()),
            ofBoot("spring.kafka.consumer.group-id", view).stream())
        .flatMap(Function.identity());
  }

  private void checkAckMode(BindingView view) {
    if (AckMode.of(view, binders).filter(mode -> !mode.isManual()).isEmpty()) {
      return;
    }
    String outcome = "offsets are committed without waiting for acknowledge()";
    String fix = "Set %s to MANUAL instead.".formatted(view.kafkaKey("consumer.ack-mode"));
    misplaced("consumer.ack-mode", LibraryName.MANUAL_ACK_MODE::matches, outcome, view);
    if (view.kafka("consumer.ack-mode").isPresent()) {
      return;
    }
    if (AckMode.of(view, binders).filter(mode -> mode.name().equals("BATCH")).isPresent()) {
      misplaced(
          "consumer.ack-mode",
          LibraryName.AUTOMATIC_ACK_MODE::matches,
          "offsets are committed once for each poll",
          view);
    }
    ofBoot(AckMode.OF_BOOT, view)
        .filter(mode -> matches(mode, LibraryName.MANUAL_ACK_MODE::matches))
        .ifPresent(mode ->
            add(mode, outcome, "The Kafka binder reads this property only since 4.3.1.", fix));
    if (binders.isBefore(4, 2, 0)) {
      misplaced("consumer.auto-commit-offset", "false"::equalsIgnoreCase, outcome, view);
    } else {
      strays
          .like("auto-commit-offset", view)
          .filter(old -> matches(old, "false"::equalsIgnoreCase))
          .forEach(old -> add(old, outcome, "The Kafka binder dropped this property in 4.2.", fix));
    }
  }

  private void checkBootPrefix(BindingView view) {
    ofBoot(BootSettings.PREFIX, view)
        .filter(prefix -> view.binder().find(BindingView.PREFIX).isEmpty())
        .filter(prefix -> view.kafka("consumer.transaction-manager").isEmpty())
        .filter(prefix -> view.kafka("producer.transaction-manager").isEmpty())
        .ifPresent(prefix ->
            add(
                prefix,
                "the bindings are not transactional",
                "The Kafka binder builds its own producers and does not read Spring Boot's prefix.",
                "Set %s instead. Consumers then need isolation.level=read_committed."
                    .formatted(view.inBinder(BindingView.PREFIX))));
  }

  /** Returns a property of Spring Boot's own clients, if the application does not use those. */
  private Optional<SpringProperty> ofBoot(String key, BindingView view) {
    return view.binder()
        .find(key)
        .filter(property -> USERS_OF_BOOT_CLIENTS.stream().noneMatch(binders.code()::mentions));
  }

  private void misplaced(
      String option, Predicate<String> wanted, String outcome, BindingView view) {
    if (view.kafka(option).isEmpty()) {
      strays
          .like(option, view)
          .filter(stray -> matches(stray, wanted))
          .forEach(stray ->
              add(
                  stray,
                  outcome,
                  "The Kafka binder does not read %s.".formatted(stray.key()),
                  "Move it to %s.".formatted(view.kafkaKey(option))));
    }
  }

  private static boolean matches(SpringProperty property, Predicate<String> wanted) {
    return BindingView.text(property).filter(wanted).isPresent();
  }

  private void add(SpringProperty property, String outcome, String why, String fix) {
    String option = property.key().replaceFirst(".*\\.(?!id$)", "");
    if (binders.isComplete()) {
      found.putIfAbsent(
          property.site(),
          new DeliveryHazard.IneffectiveSetting(
              property.site(),
              Explanation.of("This %s has no effect: %s.".formatted(option, outcome), why, fix),
              matches(property, LibraryName.AUTOMATIC_ACK_MODE::matches)
                  && LibraryName.ACK_MODE_OPTION.matches(option)));
    }
  }
}
