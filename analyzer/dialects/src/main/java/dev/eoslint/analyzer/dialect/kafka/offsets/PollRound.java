package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.engine.query.CallStack.Enclosing;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The code that runs with each poll: the innermost loop that repeats it, or else its method, and
 * the methods that those call.
 */
final class PollRound {
  private record Part(Statement code, TypeSymbol in) {}

  private final OffsetOrigins origins;
  private final Set<Site> toPoll = new HashSet<>();
  private final List<Part> parts = new ArrayList<>();

  private PollRound(OffsetOrigins origins) {
    this.origins = origins;
  }

  /** Takes the statements around the poll, innermost first. */
  static PollRound of(List<Enclosing> around, OffsetOrigins origins) {
    PollRound round = new PollRound(origins);
    around.forEach(level -> round.toPoll.add(level.statement().site()));
    MethodSymbol polling = around.get(0).method();
    round.add(
        around.stream()
            .filter(PollRound::repeatsPoll)
            .findFirst()
            .map(loop -> new Part(loop.statement(), loop.method().owner()))
            .orElseGet(
                () -> new Part(polling.declaration().body().orElseThrow(), polling.owner())));
    return round;
  }

  /** A for-each loop takes the records of one poll, or polls once for each partition. */
  private static boolean repeatsPoll(Enclosing level) {
    return level.statement() instanceof Statement.Loop loop && loop.iterable().isEmpty();
  }

  private void add(Part part) {
    if (parts.stream().noneMatch(known -> known.code().site().equals(part.code().site()))) {
      parts.add(part);
      TreeWalk.find(Expression.Call.class, part.code())
          .flatMap(call -> bodiesOf(call, part))
          .forEach(this::add);
    }
  }

  private Stream<Part> bodiesOf(Expression.Call call, Part around) {
    return origins
        .slices()
        .targetsOf(new TypedExpression(call, around.in()))
        .flatMap(method ->
            method.declaration().body().map(body -> new Part(body, method.owner())).stream());
  }

  Stream<Expression.Call> calls() {
    return parts.stream().flatMap(part -> TreeWalk.find(Expression.Call.class, part.code()));
  }

  /** Returns the calls that are also made in a round without records and without a failure. */
  Stream<TypedExpression> callsOfEachRound() {
    List<TypedExpression> found = new ArrayList<>();
    collect(parts.get(0), found, new HashSet<>());
    return found.stream();
  }

  private void collect(Part part, List<TypedExpression> found, Set<Site> seen) {
    if (!seen.add(part.code().site())) {
      return;
    }
    List<Part> inner = new ArrayList<>();
    if (part.code() instanceof Statement.ExpressionStatement statement
        && statement.expression() instanceof Expression.Call call) {
      found.add(new TypedExpression(call, part.in()));
      bodiesOf(call, part).forEach(inner::add);
      if (call.name().equals("forEach") && !isOverRecords(call.scope(), part)) {
        call.arguments().stream()
            .flatMap(each ->
                each instanceof Expression.Lambda it ? Stream.of(it.body()) : Stream.empty())
            .forEach(body -> inner.add(new Part(body, part.in())));
      }
    }
    certainParts(part).forEach(each -> inner.add(new Part(each, part.in())));
    // The method that polls may be called anywhere in an expression.
    if (toPoll.contains(part.code().site())) {
      parts.stream().filter(body -> toPoll.contains(body.code().site())).forEach(inner::add);
    }
    inner.forEach(each -> collect(each, found, seen));
  }

  private List<Statement> certainParts(Part part) {
    Statement code = part.code();
    if (code instanceof Statement.Block block) {
      // What follows a guard such as "if (records.isEmpty()) continue;" needs more than the poll.
      List<Statement> reached = new ArrayList<>();
      boolean leadsToPoll = toPoll.contains(block.site());
      for (Statement each : block.statements()) {
        reached.add(each);
        leadsToPoll &= !toPoll.contains(each.site());
        if (!leadsToPoll && mayLeave(each)) {
          break;
        }
      }
      return reached;
    } else if (code instanceof Statement.Loop loop) {
      return isOverRecords(loop.iterable(), part) ? List.of() : List.of(loop.body());
    } else if (code instanceof Statement.If decision) {
      return Stream.concat(Stream.of(decision.whenTrue()), decision.whenFalse().stream())
          .filter(branch -> toPoll.contains(branch.site()))
          .toList();
    }
    return Syntax.enteredBy(code).stream().toList();
  }

  private static boolean mayLeave(Statement code) {
    return code instanceof Statement.If
        && TreeWalk.find(Statement.class, code)
            .anyMatch(
                each -> each instanceof Statement.Continue || each instanceof Statement.Return);
  }

  private boolean isOverRecords(Optional<Expression> elements, Part part) {
    return elements
        .filter(each -> origins.hasRecords(new TypedExpression(each, part.in())))
        .isPresent();
  }

  /** Returns whether a poll without records can end the loop, at once or after a few of them. */
  boolean endsOnEmptyPoll() {
    return parts.stream()
        .anyMatch(part ->
            TreeWalk.find(Statement.class, part.code())
                .anyMatch(each -> reactsToEmptyPoll(each, part.in())));
  }

  private boolean reactsToEmptyPoll(Statement code, TypeSymbol in) {
    if (code instanceof Statement.Loop loop) {
      return loop.condition().filter(test -> countsRecords(test, in)).isPresent();
    }
    return code instanceof Statement.If decision
        && countsRecords(decision.condition(), in)
        && (isTrueWithRecords(decision.condition())
                ? decision.whenFalse()
                : Optional.of(decision.whenTrue()))
            .filter(PollRound::leavesOrCounts)
            .isPresent();
  }

  private boolean countsRecords(Expression test, TypeSymbol in) {
    return origins.slices().of(new TypedExpression(test, in)).stream()
        .anyMatch(each ->
            each.expression() instanceof Expression.Call call
                && Set.of("count", "isEmpty").contains(call.name())
                && call.scope()
                    .filter(it -> origins.isPollResult(new TypedExpression(it, each.in())))
                    .isPresent());
  }

  private static boolean isTrueWithRecords(Expression test) {
    return test instanceof Expression.Unary
        || (test instanceof Expression.Binary count
            && Set.of(">", "!=").contains(count.operator()));
  }

  private static boolean leavesOrCounts(Statement branch) {
    return TreeWalk.find(Expression.class, branch).anyMatch(each -> each.assigned().isPresent())
        || TreeWalk.find(Statement.class, branch)
            .anyMatch(each ->
                each instanceof Statement.Break
                    || each instanceof Statement.Return
                    || each instanceof Statement.Throw);
  }
}
