package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.checker.machine.Visit;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the inbox calls that get an id which the same record has already stored, so that their work
 * never runs.
 *
 * @param runs the calls of databases in each run without faults
 */
record RepeatedIds(FlowCode code, List<List<Visit>> runs, FactCollector facts) {

  /** Checks a call against the earlier ones of its listener, and against itself in a loop. */
  void check(InboxId id, List<InboxId> all) {
    for (InboxId earlier : all) {
      if (!earlier.call().way().equals(id.call().way()) && earlier.isLike(id)) {
        if (runs.stream().anyMatch(run -> repeats(earlier, id, run))) {
          report(earlier.call(), id.call(), !mayExclude(earlier.call(), id.call()));
        } else if (id.call().frame().handlesException()
            && earlier.call().precedes(id.call())
            && !isInFailedBlock(earlier.call(), id.call())) {
          report(earlier.call(), id.call(), /* proven= */ false);
        }
      }
    }
    if (runs.stream().anyMatch(run -> repeatsInLoop(id, run))) {
      checkLoop(id.call());
    }
  }

  /** Returns whether a run makes the second call after the first one, and with its id. */
  private static boolean repeats(InboxId first, InboxId second, List<Visit> run) {
    // To the search, a format and a concatenation give different texts.
    boolean spelledOtherwise = first.isFixed() && second.isFixed() && haveSameValues(first, second);
    for (Visit one : first.visitsIn(run)) {
      for (Visit other : second.visitsIn(run)) {
        Data id = one.operands();
        if (one.delivery() == other.delivery()
            && run.indexOf(one) < run.indexOf(other)
            && (id.equals(other.operands())
                || (spelledOtherwise && id.records() == other.operands().records()))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean haveSameValues(InboxId first, InboxId second) {
    return first.parts().stream()
        .filter(IdPart::varies)
        .allMatch(part -> second.parts().stream().anyMatch(part::isSameAs));
  }

  /** Returns whether the first call is in a block whose failure leads to the second. */
  private static boolean isInFailedBlock(Occurrence first, Occurrence second) {
    return CallStack.around(second.site(), second.frame()).stream()
        .anyMatch(around ->
            around.statement() instanceof Statement.Try attempt
                && !attempt.body().site().contains(around.call())
                && first.isWithin(attempt.body().site()));
  }

  /**
   * Returns whether each call has a condition of its own on the same value, as with two tests of a
   * record's type. The search takes such conditions to be independent.
   */
  private static boolean mayExclude(Occurrence first, Occurrence second) {
    List<String> tested = subjects(first, second).toList();
    return subjects(second, first).anyMatch(tested::contains);
  }

  /** Returns the variables and properties in the conditions that only {@code call} is under. */
  private static Stream<String> subjects(Occurrence call, Occurrence other) {
    return call.frame().conditions().stream()
        .filter(condition -> !other.frame().conditions().contains(condition))
        .flatMap(condition ->
            call.frame().entered().stream()
                .flatMap(method -> method.find(Expression.class))
                .filter(part -> condition.contains(part.site())))
        .flatMap(RepeatedIds::operandsOf)
        .filter(operand -> operand.arguments().isEmpty())
        .flatMap(operand -> operand.lastName().or(operand::methodName).stream());
  }

  /** Returns what an expression compares. A call without arguments is a test itself. */
  private static Stream<Expression> operandsOf(Expression test) {
    if (test instanceof Expression.Call call) {
      return call.arguments().isEmpty()
          ? Stream.of(call)
          : Stream.concat(call.scope().stream(), call.arguments().stream());
    } else if (test instanceof Expression.InstanceOf check) {
      return Stream.of(check.operand());
    }
    return test instanceof Expression.Binary both
        ? Stream.of(both.left(), both.right())
        : Stream.empty();
  }

  /** Returns whether a run shows that the iterations of a loop around the call have one id. */
  private static boolean repeatsInLoop(InboxId id, List<Visit> run) {
    Frame frame = id.call().frame();
    List<Visit> visits = id.visitsIn(run);
    if (visits.isEmpty() || frame.loops().isEmpty()) {
      return false;
    }
    Visit first = visits.get(0);
    List<Data> ids =
        visits.stream()
            .filter(visit -> visit.delivery() == first.delivery())
            .map(Visit::operands)
            .filter(operands -> operands.records() == first.operands().records())
            .toList();
    if (ids.size() > 1) {
      return ids.stream().distinct().count() < ids.size();
    }
    // One iteration of the search stands for all.
    boolean repeats =
        !frame.repetitions().isEmpty()
            || frame.iterations().stream().anyMatch(loop -> !loop.sources().isEmpty());
    return first.inLoopOverParts()
        ? first.ignoresElement() && id.parts().stream().noneMatch(IdPart::mayBeCounter)
        : repeats && id.isFixed();
  }

  /** Reports a loop, unless it only retries the call. One that can end early may make it once. */
  private void checkLoop(Occurrence call) {
    List<CallStack.Enclosing> around = CallStack.around(call.site(), call.frame());
    Optional<Statement> loop =
        around.stream()
            .map(CallStack.Enclosing::statement)
            .filter(Statement.Loop.class::isInstance)
            .findFirst();
    boolean retries =
        call.frame().iterations().isEmpty()
            && around.stream()
                .takeWhile(each -> !(each.statement() instanceof Statement.Loop))
                .anyMatch(each -> each.recoveringHandlers().findAny().isPresent());
    if (!retries) {
      report(call, call, loop.filter(Syntax::mayEndEarly).isEmpty());
    }
  }

  /** Adds the loss of the second call's work, or a doubt if that is not proven. */
  private void report(Occurrence first, Occurrence second, boolean proven) {
    // The calls of a shared helper differ in where it is called.
    int depth = 0;
    List<Site> firstWay = first.way();
    List<Site> secondWay = second.way();
    boolean shared = first.site().equals(second.site());
    while (depth < Math.min(firstWay.size(), secondWay.size()) - 1
        && firstWay.get(depth).equals(secondWay.get(depth))) {
      depth++;
    }
    Site site = shared ? secondWay.get(depth) : second.site();
    Site other = shared ? firstWay.get(depth) : first.site();
    if (!proven) {
      InboxIds.doubt(
          code,
          site,
          "The same record may have stored the id of this inbox call already, and then its work is skipped.",
          "Give each call its own step, or move the writes into one call.");
      return;
    }
    Counterexample story =
        new Counterexample(
            List.of(
                new Counterexample.Step(
                    Counterexample.Kind.ACTION, other, "the first call stores the id"),
                new Counterexample.Step(
                    Counterexample.Kind.HARM, site, "the next call finds it and skips its work")));
    facts.addHazard(
        new ProvenHarm(
            site,
            ProvenHarm.Kind.SHARED_INBOX_ID,
            other,
            site,
            "",
            second.frame().path().subList(0, shared ? depth : secondWay.size() - 1),
            story));
    code.flow()
        .note(
            Grounds.broken(
                Grounds.Harm.LOSS,
                site,
                "The record has already stored the id of this inbox call, so its work is skipped."));
  }
}
