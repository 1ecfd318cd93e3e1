package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Summary.Act;
import dev.eoslint.analyzer.pipeline.suspect.Summary.Escape;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of the suspect pass that handles {@code try} statements. It matches the failures of
 * sends and writes with their {@code catch} blocks, and judges whether each block swallows the
 * failure, or rethrows, retries or keeps the record.
 */
final class CatchBlocks {

  private static final String SQL_FAILURE = "SQLException";

  private final SuspectPass pass;
  private final Deque<Statement.Loop> loops = new ArrayDeque<>();
  private Optional<Site> pollLoop = Optional.empty();

  CatchBlocks(SuspectPass pass) {
    this.pass = pass;
  }

  void inPollLoop(Statement loop) {
    pollLoop = Optional.of(loop.site());
  }

  void within(Statement.Loop loop, Runnable body) {
    loops.push(loop);
    body.run();
    loops.pop();
  }

  void walk(Statement.Try attempt, Scope scope) {
    Scope guarded = scope.apart();
    attempt.resources().forEach(resource -> pass.statements.walk(resource, guarded));
    pass.statements.walk(attempt.body(), guarded);
    Summary body = guarded.summary();
    attempt.resources().stream()
        .flatMap(resource -> TreeWalk.find(Variable.class, resource))
        .forEach(each -> Futures.close(guarded.local(each.name()), body));
    List<Escape> open = new ArrayList<>(body.escapes.values());
    body.escapes.clear();
    if (!attempt.handlers().isEmpty()) {
      body.acts.remove(Act.THROWS);
    }
    scope.summary().addPart(body);
    scope.summary().commits.addAll(body.commits);
    for (Statement.Catch handler : attempt.handlers()) {
      List<JavaType> types = handler.types().stream().map(scope.type()::resolve).toList();
      List<Escape> caught = open.stream().filter(each -> catches(types, each, scope)).toList();
      open.removeAll(caught);
      List<Escape> skipped = caught.isEmpty() ? beforeWork(types, body) : List.of();
      SuspectCandidate candidate =
          handle(attempt, handler, caught.isEmpty() ? skipped : caught, body, scope);
      if (!skipped.isEmpty()) {
        // Many methods repeat such a handler around one helper, and only the search sees the call.
        candidate.markRemote();
      }
    }
    open.forEach(each -> scope.summary().fails(each.work(), each.wrapper()));
    attempt.finallyBlock().ifPresent(last -> pass.statements.perhaps(List.of(last), scope));
  }

  /**
   * Returns the work that a failure to connect or to read skips, although inner handlers take the
   * failures of the work itself. The compiler only allows a handler of {@code SQLException} if such
   * a call is left.
   */
  private static List<Escape> beforeWork(List<JavaType> caught, Summary body) {
    return body.work.values().stream()
        .filter(body::hasHandled)
        .filter(work -> work.meaning().failures().contains(SQL_FAILURE))
        .filter(any -> caught.stream().anyMatch(type -> type.simpleName().equals(SQL_FAILURE)))
        .map(work -> new Escape(work, Optional.empty()))
        .toList();
  }

  static boolean catches(List<JavaType> types, Escape failure, Scope scope) {
    return types.stream()
        .anyMatch(type ->
            Failures.isAny(type.simpleName())
                || failure
                    .wrapper()
                    .map(wrapper -> isA(wrapper, type))
                    .orElseGet(() -> canThrow(failure.work(), type.name(), scope)));
  }

  private static boolean canThrow(Work work, String caught, Scope scope) {
    List<String> listed = work.meaning().failures();
    return (Failures.canThrow(work.client(), listed, caught)
            || Failures.isOfClient(work.client(), !listed.isEmpty(), caught, scope.type()))
        && Failures.isDeclared(caught, work.client(), work.meaning().name(), scope.type());
  }

  private static boolean isA(JavaType exception, JavaType caught) {
    return exception.name().equals(caught.name())
        || exception.symbol().filter(it -> it.superTypeNames().contains(caught.name())).isPresent();
  }

  private SuspectCandidate handle(
      Statement.Try attempt,
      Statement.Catch handler,
      List<Escape> caught,
      Summary body,
      Scope scope) {
    Scope inside = scope.ofHandler();
    inside
        .locals()
        .put(handler.variable(), Operand.of(Operand.Trait.FAILURE).with(Operand.Trait.OUTCOME));
    pass.handling(() -> pass.statements.walk(handler.body(), inside));
    Summary reaction = inside.summary();
    String name =
        handler.types().stream().map(TypeName::simpleName).collect(Collectors.joining(" | "));
    SuspectCandidate candidate =
        pass.add(
            new SuspectCandidate(
                    Suspect.Kind.HANDLER,
                    handler.site(),
                    "catch (%s)".formatted(name),
                    scope.path(),
                    caught.stream().map(Escape::work).toList())
                .as(Suspect.Form.CATCH_BLOCK));
    Statement.Catch last = attempt.handlers().get(attempt.handlers().size() - 1);
    if (last.types().stream().map(TypeName::simpleName).anyMatch(Failures::isAny)) {
      candidate.precedes(last.site());
    }
    if (reaction.does(Act.THROWS)) {
      caught.forEach(each -> scope.summary().fails(each.work(), reaction.thrown.or(each::wrapper)));
    } else if (caught.isEmpty() && body.does(Act.RETAINS)) {
      candidate.exempt(Exemption.STAYS_IN_BUFFER);
    }
    judge(candidate, body.work.values(), reaction);
    if (candidate.exemption().equals(Optional.of(Exemption.BAD_RECORD))) {
      Guesser guesser = pass.known.guesserAt(handler.site());
      for (TypeName type : handler.types()) {
        Failures.blameOf(type.simpleName())
            .ifPresent(guess -> guesser.note(guess, type.simpleName()));
      }
    }
    Optional<Exemption> byControlFlow = byControlFlow(attempt, handler, body, scope.type());
    byControlFlow.ifPresent(candidate::exempt);
    if (byControlFlow.or(() -> exemptionOf(reaction)).isEmpty()
        && handler.types().stream().map(TypeName::simpleName).anyMatch(Failures::isOutage)) {
      candidate.tolerates(attempt.site());
    }
    if (candidate.exemption().isEmpty() && scope.answers() && changesResult(attempt, handler)) {
      candidate.exempt(Exemption.TELLS_CALLER);
      scope.summary().answers.add(candidate);
    }
    // What only a handler does is not the work of every record.
    reaction.work.clear();
    reaction.acts.remove(Act.RECORDS);
    if (leavesOutcome(attempt, handler, inside, scope)
        || reaction.result.is(Operand.Trait.OUTCOME)) {
      reaction.outcomes.add(candidate);
    }
    scope.summary().addPart(reaction);
    return candidate;
  }

  /** Gives the code after a handler the variables in which that has set an outcome, if any. */
  private static boolean leavesOutcome(
      Statement.Try attempt, Statement.Catch handler, Scope inside, Scope after) {
    if (attempt.finallyBlock().isEmpty() && jumps(handler.body())) {
      return false;
    }
    List<String> set =
        after.locals().keySet().stream()
            .filter(name -> inside.local(name).is(Operand.Trait.OUTCOME))
            .toList();
    set.forEach(name -> after.locals().put(name, after.local(name).with(Operand.Trait.OUTCOME)));
    return !set.isEmpty();
  }

  /** Exempts a catch block or a recovery operator around {@code guarded}, if it loses no record. */
  static void judge(SuspectCandidate handler, Collection<Work> guarded, Summary reaction) {
    if (handler.work().isEmpty() && !reaction.does(Act.THROWS)) {
      handler.exempt(guarded.isEmpty() ? Exemption.NO_WORK : Exemption.BAD_RECORD);
    }
    exemptionOf(reaction).ifPresent(handler::exempt);
  }

  private static Optional<Exemption> exemptionOf(Summary reaction) {
    if (reaction.does(Act.THROWS)) {
      return Optional.of(Exemption.RETHROWS);
    } else if (reaction.does(Act.EXITS)) {
      return Optional.of(Exemption.ENDS_PROCESS);
    } else if (reaction.does(Act.RETRIES)) {
      return Optional.of(Exemption.RETRIES);
    } else if (reaction.does(Act.KEEPS)) {
      return Optional.of(Exemption.KEEPS_RECORD);
    }
    return Optional.of(Exemption.REPORTS_FAILURE).filter(any -> reaction.does(Act.SIGNALS));
  }

  private Optional<Exemption> byControlFlow(
      Statement.Try attempt, Statement.Catch handler, Summary body, TypeSymbol in) {
    Optional<Statement.Loop> loop =
        Optional.ofNullable(loops.peek()).filter(it -> it.site().contains(attempt.site()));
    boolean inPollLoop = pollLoop.equals(loop.map(Statement.Loop::site));
    if (pollLoop.filter(it -> it.contains(attempt.site())).isPresent()
        && (holds(handler.body(), Statement.Return.class)
            || (inPollLoop && holds(handler.body(), Statement.Break.class)))) {
      return Optional.of(Exemption.ENDS_LOOP);
    }
    boolean setsFlag = setsFlag(attempt.body()) || setsFlag(handler.body());
    // The next round of a poll loop or a drain takes other records.
    boolean repeats =
        !inPollLoop
            && !body.does(Act.EMPTIES)
            && loop.filter(it -> it.kind() != Statement.LoopKind.FOR_EACH).isPresent();
    if (repeats
        && (setsFlag
            || loop.filter(it -> decidesEnd(attempt.body(), it, in)).isPresent()
            || holds(attempt.body(), Statement.Break.class)
            || holds(attempt.body(), Statement.Return.class))) {
      return Optional.of(Exemption.RETRIES);
    }
    return Optional.of(Exemption.REPORTS_FAILURE).filter(any -> setsFlag);
  }

  /**
   * As in {@code stored = true} at the end of the block, or {@code failed = true} in its handler.
   */
  private static boolean setsFlag(Statement.Block block) {
    return block.statements().stream()
        .anyMatch(each ->
            each instanceof Statement.ExpressionStatement only
                && only.expression() instanceof Expression.Assignment assignment
                && assignment.value() instanceof Expression.Literal literal
                && literal.kind() == Expression.LiteralKind.BOOLEAN);
  }

  /**
   * Returns whether a block sets what its loop tests, as {@code done = true} does in {@code while
   * (!done)}.
   */
  private static boolean decidesEnd(Statement.Block block, Statement.Loop loop, TypeSymbol in) {
    return loop.condition().stream()
        .flatMap(test -> Syntax.partsOf(test).stream())
        .flatMap(part ->
            part instanceof Expression.Unary not
                ? StepBack.toValues(new TypedExpression(not.operand(), in)).stream()
                : Stream.empty())
        .anyMatch(value ->
            value.expression() instanceof Expression.Literal flag
                && block.site().contains(flag.site()));
  }

  private static boolean changesResult(Statement.Try attempt, Statement.Catch handler) {
    return Stream.of(attempt.body(), handler.body())
        .flatMap(block -> TreeWalk.find(Statement.class, block))
        .anyMatch(each ->
            (each instanceof Statement.Return exit && exit.value().isPresent())
                || (each instanceof Statement.ExpressionStatement only
                    && only.expression() instanceof Expression.Assignment));
  }

  private static boolean jumps(Statement code) {
    return Stream.of(Statement.Return.class, Statement.Continue.class, Statement.Break.class)
        .anyMatch(form -> holds(code, form));
  }

  static boolean holds(Statement code, Class<? extends Statement> form) {
    return TreeWalk.find(form, code).findAny().isPresent();
  }
}
