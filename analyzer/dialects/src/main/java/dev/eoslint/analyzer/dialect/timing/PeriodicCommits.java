package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.dialect.kafka.transaction.ProtocolRecord;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds transactions that a timer commits no sooner than they time out, as in {@code
 * scheduleAtFixedRate(this::commitAndBegin, 2, 2, MINUTES)}.
 */
final class PeriodicCommits implements CallObserver {
  private static final Set<String> REPEATING =
      Set.of("scheduleAtFixedRate", "scheduleWithFixedDelay");
  private static final String TIMEOUT = "transaction.timeout.ms";
  private static final String DEFAULT_TIMEOUT = "60000";

  private final FactCollector facts;

  /** The timer whose task is being executed. A task runs within the call that schedules it. */
  private Optional<Task> running = Optional.empty();

  /** The timers whose task begins a transaction itself before it commits one. */
  private final Set<Site> selfContained = new TreeSet<>();

  /** The most frequent timer of each producer, by its creation. */
  private final Map<Site, Commit> commits = new LinkedHashMap<>();

  /** The producers that other code may commit in time. */
  private final Set<Site> committedOtherwise = new TreeSet<>();

  private record Period(Site site, long milliseconds) {}

  private record Task(Period period, int execution, int detachments) {}

  private record Commit(Period period, ClientFact producer) {}

  PeriodicCommits(FactCollector facts) {
    this.facts = facts;
  }

  @Override
  public void observe(Invocation call) {
    int detachments = call.frame().detachments();
    if (running.isPresent()
        && (running.get().execution() != facts.execution()
            || running.get().detachments() > detachments)) {
      running = Optional.empty();
    }
    if (call.method().equals("beginTransaction")) {
      periodAround(call)
          .filter(
              period -> commits.values().stream().noneMatch(each -> each.period().equals(period)))
          .ifPresent(period -> selfContained.add(period.site()));
    } else if (call.method().equals("commitTransaction")) {
      call.receivers().stream()
          .flatMap(id -> facts.client(id).stream())
          .forEach(producer -> commit(producer, call));
    } else if (REPEATING.contains(call.method()) || call.calls("java.util.Timer", "schedule")) {
      running =
          scheduledPeriod(call)
              .map(time ->
                  new Task(new Period(call.site(), time), facts.execution(), detachments + 1));
    }
  }

  private void commit(ClientFact producer, Invocation call) {
    Optional<Period> period = periodAround(call);
    Frame frame = call.frame();
    if (period.isEmpty()) {
      // A count is not reached when few records come, and a plain commit is that of the shutdown.
      boolean rare =
          frame.conditions().stream().anyMatch(call.engine()::isCount)
              || (frame.loops().isEmpty() && !ProtocolRecord.followsBegin(call));
      if (!rare) {
        committedOtherwise.add(producer.creation());
      }
    } else if (!selfContained.contains(period.get().site())) {
      commits.merge(
          producer.creation(),
          new Commit(period.get(), producer),
          (one, other) ->
              other.period().milliseconds() < one.period().milliseconds() ? other : one);
    }
  }

  private Optional<Period> periodAround(Invocation call) {
    return running
        .map(Task::period)
        .or(() ->
            call.frame().entered().stream().findFirst().flatMap(root -> annotated(root, call)));
  }

  /** An executor takes a unit last, and {@code Timer} and Spring's scheduler the period. */
  private static Optional<Long> scheduledPeriod(Invocation call) {
    int count = call.arguments().size();
    if (count == 4) {
      return Milliseconds.of(call.argumentOrOpaque(2), call.argumentOrOpaque(3));
    }
    return call.lastArgument()
        .filter(any -> count == 3 || REPEATING.contains(call.method()))
        .flatMap(period -> Milliseconds.of(period, call.state()));
  }

  private static Optional<Period> annotated(MethodSymbol method, Invocation call) {
    Function<Expression, AbstractValue> value = code -> call.evaluate(code, method.owner());
    return method.declaration().annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("Scheduled"))
        .findFirst()
        .flatMap(scheduled ->
            Stream.of("fixedRate", "fixedDelay", "fixedRateString", "fixedDelayString")
                .flatMap(member -> scheduled.member(member).stream())
                .findFirst()
                .map(value)
                .flatMap(amount ->
                    Milliseconds.of(
                        amount,
                        scheduled
                            .member("timeUnit")
                            .map(value)
                            .orElseGet(
                                () -> AbstractValue.known("MILLISECONDS", scheduled.site()))))
                .map(time -> new Period(scheduled.site(), time)));
  }

  /** Adds the hazards, once all commits are known. */
  void finish() {
    for (Commit commit : commits.values()) {
      long period = commit.period().milliseconds();
      timeoutOf(commit.producer())
          .filter(timeout -> period >= timeout)
          .filter(any -> !committedOtherwise.contains(commit.producer().creation()))
          .map(timeout -> late(commit.period(), timeout))
          .ifPresent(facts::addHazard);
    }
  }

  private static Optional<Long> timeoutOf(ClientFact producer) {
    ClientConfig config = producer.configs().get(0);
    return config
        .lastSetting(TIMEOUT)
        .map(Setting::value)
        .or(() -> Optional.of(Value.known(DEFAULT_TIMEOUT)).filter(any -> config.complete()))
        .flatMap(Value::text)
        .filter(text -> Numerals.hasDigits(text, 15))
        .map(Long::valueOf);
  }

  private static DeliveryHazard late(Period period, long timeout) {
    return new DeliveryHazard.LateCommit(
        period.site(),
        Explanation.of(
            "A timer commits every %s ms, but the transactions time out after %s ms."
                .formatted(period.milliseconds(), timeout),
            "The broker aborts a transaction before its commit, and the records in it are lost.",
            "Commit every %s ms or more often.".formatted(timeout / 2)));
  }
}
