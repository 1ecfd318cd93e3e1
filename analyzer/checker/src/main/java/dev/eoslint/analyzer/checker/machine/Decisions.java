package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Picks the outcome of a condition that a simulated run cannot compute, as the scenario's {@link
 * BranchChoices} say. It records the choice, so that the model checker can try the other branch in
 * a later run. Conditions of start-up code take their usual outcome, and so do those on the content
 * of the other records, unless the scenario makes all records alike.
 */
final class Decisions {
  /**
   * The smallest constant that counts as a batch size. Smaller ones tend to limit attempts or
   * threads.
   */
  private static final int SMALLEST_LIMIT = 10;

  private final Machine machine;
  private final Map<Long, Boolean> usual = new HashMap<>();
  private final Map<Long, Boolean> latest = new HashMap<>();
  private final Map<Data, Boolean> answers = new HashMap<>();
  private final Map<Long, Site> permits = new HashMap<>();

  Decisions(Machine machine) {
    this.machine = machine;
  }

  /** Returns the truth of {@code value}; {@code null} if it is not known. */
  static @Nullable Boolean known(Val value) {
    if (value instanceof Data data) {
      return data.is(Data.YES | Data.NO) ? data.is(Data.YES) : null;
    }
    return !value.equals(Val.FALSE) && !value.equals(Val.NULL);
  }

  /**
   * Returns the truth of {@code value}, also where this run has chosen it for the same data of a
   * record; {@code null} if it is not known.
   */
  @Nullable Boolean settled(Val value) {
    Boolean known = known(value);
    if (known != null || !(value instanceof Data data)) {
      return known;
    }
    Boolean taken = answers.get(data.without(Data.NEGATED));
    return taken == null ? null : taken != data.is(Data.NEGATED);
  }

  /** Notes a condition of which both arms have run, so that its throw has ended nothing. */
  void noteUntriedThrow(Data condition) {
    machine.run.untriedThrows.add(Run.Question.of(condition));
  }

  boolean decide(Val condition, Site site, boolean usualOutcome) {
    Boolean known = known(condition);
    if (known != null) {
      return known;
    }
    Data data = (Data) condition;
    if (!machine.run.shows(Run.Trait.POLLS) && !data.is(Data.SIGNAL)) {
      // Start-up code is not searched: the usual way is the one that leads to the poll.
      return usualOutcome;
    }
    boolean negated = data.is(Data.NEGATED);
    boolean taken = usual.computeIfAbsent(data.symbol(), symbol -> usualOutcome != negated);
    Site permit = permits.get(data.symbol());
    int records = machine.thread.records;
    if (permit != null && records != 0 && !machine.scenario.input().routes(records)) {
      // The other records get the permit, so that their commit can pass the refused one.
      taken = true;
    } else if (!data.is(Data.SIGNAL)) {
      taken = chosen(data, site, taken);
    }
    if (data.is(Data.CHANGED)) {
      machine.log(RunEvent.Kind.FOUND, site, machine.recordsOf(data), RunEvent.Detail.GUESSED);
      taken = !taken;
    }
    if (permit != null && !taken) {
      machine.log(RunEvent.Kind.REFUSED, permit, records);
    }
    latest.put(data.symbol(), taken);
    if (data.records() != 0 && !data.is(Data.LOAD | Data.SIGNAL)) {
      answers.put(data.without(Data.NEGATED), taken);
    }
    if (data.is(Data.STALE | Data.CHANGED)) {
      machine.run.askedOfStaleData.add(data.symbol());
    }
    return taken != negated;
  }

  /** Whether a lock or permit is granted depends on the load, even if its key is the record's. */
  Data permit(Site request) {
    Data granted = Data.at(request).with(Data.LOAD);
    permits.put(granted.symbol(), request);
    return granted;
  }

  /**
   * Returns whether the code has tested the answer {@code symbol}, and it was last taken for yes.
   */
  boolean wasYes(long symbol) {
    return latest.getOrDefault(symbol, false);
  }

  /** A few records stand for a whole poll, which may or may not exceed a limit below its size. */
  Val limit(Val limit, Site site) {
    boolean exceedable =
        limit instanceof Val.Num number
            && number.origin() == Val.Origin.CONSTANT
            && number.value() >= SMALLEST_LIMIT
            && number.value() < machine.program.largestPoll()
            && machine.program.container().isEmpty()
            && machine.thread.records == 0
            && machine.run.struck.isEmpty();
    return exceedable && decide(Data.at(site).with(Data.LOAD), site, false)
        ? Val.Num.constant(1)
        : limit;
  }

  private boolean chosen(Data data, Site site, boolean usualOutcome) {
    Choice.Kind kind = kindOf(data);
    Scenario scenario = machine.scenario;
    if (kind == Choice.Kind.LOAD && (scenario.restart() || machine.consumer.isPastFirstPoll())) {
      machine.run.askedWhenSteady.add(data.symbol());
      Choice steady = scenario.route().steady().get(data.symbol());
      return steady == null ? usualOutcome : steady.taken();
    } else if (kind == Choice.Kind.CONTENT && !scenario.input().routes(machine.recordsOf(data))) {
      return usualOutcome;
    }
    Choice given = scenario.route().choices().get(data.symbol());
    boolean taken = given == null ? usualOutcome : given.taken();
    machine.run.choices.putIfAbsent(data.symbol(), new Choice(data.symbol(), kind, site, taken));
    if (machine.thread.handlers > 0) {
      machine.run.askedInHandlers.add(data.symbol());
    }
    return taken;
  }

  private static Choice.Kind kindOf(Data data) {
    if (data.is(Data.OPAQUE)
        || (data.is(Data.BULK)
            && !data.is(Data.ANSWER | Data.LOAD | Data.CHANGED)
            && (data.fields() & Data.WHOLE) != 0)) {
      return Choice.Kind.OPAQUE;
    } else if (data.records() != 0) {
      return Choice.Kind.CONTENT;
    }
    return data.is(Data.LOAD) ? Choice.Kind.LOAD : Choice.Kind.OPAQUE;
  }
}
