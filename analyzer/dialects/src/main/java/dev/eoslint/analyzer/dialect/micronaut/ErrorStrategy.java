package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What becomes of a record whose listener throws.
 *
 * <p>Source: {@code resolveWithErrorStrategy} of {@code ConsumerStateSingle} and {@code
 * ConsumerStateBatch}.
 *
 * @param site the strategy, or the annotation that lacks one
 */
record ErrorStrategy(Outcome outcome, Site site) {

  /** With the default delay of a second, this many attempts last for more than a day. */
  private static final long PRACTICALLY_ENDLESS = 100_000;

  /** Later releases have more, which can stop the consumer or name a dead-letter topic. */
  private static final Set<String> MEMBERS = ApiTables.names("error-strategy-members");

  /** What Micronaut does. */
  enum Outcome {
    /** It logs the record and drops it with the rest of the poll on its partition. */
    SKIPS_REST_OF_POLL,
    /** A handler may keep the record, but the rest of the poll on its partition is dropped. */
    HANDLES_AND_SKIPS_REST_OF_POLL,
    /** It logs the record and goes on with the next. */
    SKIPS_RECORD,
    /** Its version applies no strategy to a batch, which is dropped. */
    SKIPS_BATCH,
    RETRIES_THEN_SKIPS,
    RETRIES_WITHOUT_END,
    /** Code of the application or an unknown value decides. */
    UNKNOWN
  }

  /**
   * Returns the strategy of {@code listener}.
   *
   * @param pollsOneRecord whether a poll has no other record than the one that fails
   */
  static ErrorStrategy of(
      Listener listener, ModuleContext module, boolean pollsOneRecord, Execution at) {
    Optional<Members> strategy =
        listener.annotation().get("errorStrategy").flatMap(Members::nested);
    String name = strategy.flatMap(each -> each.constant("value")).orElse("NONE");
    List<MethodSymbol> handlers = handlers(listener, module.project());
    boolean batch = listener.annotation().isTrue("batch", at);
    Site site = listener.siteOf("errorStrategy");
    if (strategy.filter(written -> !MEMBERS.containsAll(written.names())).isPresent()) {
      return new ErrorStrategy(Outcome.UNKNOWN, site);
    } else if (listener.controlsConsumer()
        && CalledNames.in(listener.bean().declaration()).stream()
            .anyMatch(Guess.STOPPING_OR_REWINDING_METHOD::matches)) {
      return new ErrorStrategy(Outcome.UNKNOWN, site);
    } else if (handlers.stream().anyMatch(handler -> !onlyLogs(handler))) {
      boolean dropsOthers =
          name.equals("NONE")
              && !batch
              && !pollsOneRecord
              && handlers.stream().noneMatch(ErrorStrategy::mayStopOrRewind);
      return new ErrorStrategy(
          dropsOthers ? Outcome.HANDLES_AND_SKIPS_REST_OF_POLL : Outcome.UNKNOWN, site);
    } else if (Members.of(MicronautTypes.RETRYABLE, listener.method(), listener.bean()).isPresent()
        && !name.startsWith("RETRY")) {
      return new ErrorStrategy(Outcome.RETRIES_THEN_SKIPS, site);
    } else if (batch && MicronautVersion.isBefore(5, 2, module)) {
      return new ErrorStrategy(Outcome.SKIPS_BATCH, site);
    }
    return new ErrorStrategy(
        switch (name) {
          case "NONE" -> pollsOneRecord ? Outcome.SKIPS_RECORD : Outcome.SKIPS_REST_OF_POLL;
          case "RESUME_AT_NEXT_RECORD" -> Outcome.SKIPS_RECORD;
          case "RETRY_ON_ERROR", "RETRY_EXPONENTIALLY_ON_ERROR" ->
              ofRetries(strategy.orElseThrow(), module, at);
          default -> Outcome.UNKNOWN;
        },
        site);
  }

  private static Outcome ofRetries(Members strategy, ModuleContext module, Execution at) {
    OptionalLong count =
        strategy.constant("retryCount").equals(Optional.of("MAX_VALUE"))
            ? OptionalLong.of(Integer.MAX_VALUE)
            : strategy
                .text(at, "retryCount", "retryCountValue")
                .map(text -> text.number(module.configurations().springEnvironment()))
                .orElseGet(() -> OptionalLong.of(1));
    if (count.isEmpty()) {
      return Outcome.UNKNOWN;
    } else if (count.getAsLong() <= 0) {
      return Outcome.SKIPS_RECORD;
    }
    return count.getAsLong() >= PRACTICALLY_ENDLESS && strategy.get("exceptionTypes").isEmpty()
        ? Outcome.RETRIES_WITHOUT_END
        : Outcome.RETRIES_THEN_SKIPS;
  }

  /** A listener that is a handler gets its own failures; the others go to the handler bean. */
  private static List<MethodSymbol> handlers(Listener listener, JavaProject project) {
    Stream<TypeSymbol> types =
        isHandler(listener.bean())
            ? Stream.of(listener.bean())
            : Stream.of(MicronautTypes.EXCEPTION_HANDLER, MicronautTypes.DEFAULT_EXCEPTION_HANDLER)
                .flatMap(name -> Annotated.typesMentioning(name, project).stream())
                .filter(type -> isHandler(type) && Listener.of(type).isEmpty());
    return types.flatMap(type -> type.methods("handle", 1).stream()).toList();
  }

  private static boolean isHandler(TypeSymbol type) {
    return type.superTypeNames().contains(MicronautTypes.EXCEPTION_HANDLER)
        || type.superTypeNames().contains(MicronautTypes.DEFAULT_EXCEPTION_HANDLER);
  }

  private static boolean onlyLogs(MethodSymbol handler) {
    return handler
        .declaration()
        .body()
        .filter(body -> InertCode.is(body, handler.owner()))
        .isPresent();
  }

  /** A handler that takes the consumer or all records of the poll may do anything with them. */
  private static boolean mayStopOrRewind(MethodSymbol handler) {
    return CalledNames.in(handler.owner().declaration()).stream()
        .anyMatch(name ->
            Guess.STOPPING_OR_REWINDING_METHOD.matches(name)
                || name.equals("getKafkaConsumer")
                || name.equals("getConsumerRecords"));
  }

  /** Returns the words for a strategy that loses records. */
  Optional<Explanation> explanation() {
    String outage = "An outage of a database or service loses the records that fail during it.";
    String retry =
        "Set %s, and add %s.".formatted(MicronautWording.RETRY, MicronautWording.DEAD_LETTERS);
    String rest =
        "Micronaut does not seek back, so the next commit also passes records that the listener never saw.";
    return switch (outcome) {
      case SKIPS_REST_OF_POLL ->
          Optional.of(
              Explanation.of(
                  "Without an error strategy, a failed record is skipped together with the rest of its poll.",
                  rest,
                  retry));
      case HANDLES_AND_SKIPS_REST_OF_POLL ->
          Optional.of(
              Explanation.of(
                  "Without an error strategy, the records that follow a failed one in its poll are skipped.",
                  rest,
                  "Set errorStrategy = @ErrorStrategy(RESUME_AT_NEXT_RECORD), or one that retries."));
      case SKIPS_RECORD ->
          Optional.of(
              Explanation.of(
                  "The error strategy only logs a failed record, so the record is skipped.",
                  outage,
                  retry));
      case SKIPS_BATCH ->
          Optional.of(
              Explanation.of(
                  "A failed batch is skipped: before Micronaut Kafka 5.2, error strategies do not apply to batches.",
                  outage,
                  "Upgrade and set %s, or seek back in a KafkaListenerExceptionHandler."
                      .formatted(MicronautWording.RETRY)));
      case RETRIES_THEN_SKIPS ->
          Optional.of(
              Explanation.of(
                  "The error strategy skips a record whose retries are used up.",
                  outage,
                  "Add %s.".formatted(MicronautWording.DEAD_LETTERS)));
      case RETRIES_WITHOUT_END, UNKNOWN -> Optional.empty();
    };
  }
}
