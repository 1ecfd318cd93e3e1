package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the statements of one method or function that run after an opening call and before a
 * closing one.
 */
public final class Regions {
  private final Predicate<Expression.Call> opens;
  private final Predicate<Expression.Call> closes;
  private final Map<Start, List<Statement>> found = new LinkedHashMap<>();

  /**
   * What opens a region.
   *
   * @param opener the statement with the call
   * @param onAllWays whether each way to its statements passes that call
   */
  public record Start(Expression.Call call, Site opener, boolean onAllWays) {
    private Start onSomeWays() {
      return new Start(call, opener, false);
    }
  }

  private Regions(Predicate<Expression.Call> opens, Predicate<Expression.Call> closes) {
    this.opens = opens;
    this.closes = closes;
  }

  /** Takes the region that is open from the start of {@code body}, if one is. */
  public static Map<Start, List<Statement>> in(
      Statement body,
      Optional<Start> open,
      Predicate<Expression.Call> opens,
      Predicate<Expression.Call> closes) {
    Regions regions = new Regions(opens, closes);
    regions.walk(body, open);
    return regions.found;
  }

  /** Returns what is open after {@code code}. */
  private Optional<Start> walk(Statement code, Optional<Start> open) {
    if (code instanceof Statement.Block block) {
      return walkAll(block.statements(), open);
    } else if (code instanceof Statement.Try attempt) {
      // A failure ends the region, as it dooms a transaction.
      attempt.handlers().forEach(handler -> walk(handler.body(), Optional.empty()));
      Optional<Start> after = walk(attempt.body(), walkAll(attempt.resources(), open));
      return attempt.finallyBlock().map(last -> walk(last, after)).orElse(after);
    } else if (TreeWalk.find(Expression.Call.class, code).noneMatch(opens.or(closes))) {
      open.ifPresent(start -> statementsAfter(start).add(code));
      return open;
    } else if (code instanceof Statement.If decision) {
      return ofBranches(decision, open);
    } else if (code instanceof Statement.Loop loop) {
      return walk(loop.body(), open).flatMap(any -> open);
    } else if (code instanceof Statement.Synchronized guarded) {
      return walk(guarded.body(), open);
    } else if (code instanceof Statement.Labeled labeled) {
      return walk(labeled.body(), open);
    } else if (code instanceof Statement.ExpressionStatement alone
        && alone.expression() instanceof Expression.Switch choice) {
      choice.cases().forEach(each -> walkAll(each.body(), open));
      return Optional.empty();
    }
    Optional<Start> begun =
        callsIn(code).filter(opens).findFirst().map(call -> new Start(call, code.site(), true));
    begun.ifPresent(start -> found.putIfAbsent(start, new ArrayList<>()));
    return begun;
  }

  private Optional<Start> walkAll(List<Statement> statements, Optional<Start> before) {
    Optional<Start> open = before;
    for (Statement statement : statements) {
      open = walk(statement, open);
    }
    return open;
  }

  private Optional<Start> ofBranches(Statement.If decision, Optional<Start> open) {
    // In "if (charge()) commit(); else abort();", nothing follows the end.
    if (TreeWalk.find(Expression.Call.class, decision)
        .allMatch(call -> decision.condition().site().contains(call.site()) != closes.test(call))) {
      open.ifPresent(start -> statementsAfter(start).add(decision));
    }
    Optional<Start> one = walk(decision.whenTrue(), open);
    Optional<Start> other = decision.whenFalse().map(branch -> walk(branch, open)).orElse(open);
    if (leaves(decision.whenTrue())) {
      return other;
    } else if (one.equals(other) || decision.whenFalse().filter(Regions::leaves).isPresent()) {
      return one;
    }
    return one.or(() -> other)
        .filter(any -> open.isEmpty() || (one.isPresent() && other.isPresent()))
        .map(Start::onSomeWays);
  }

  private static boolean leaves(Statement branch) {
    return branch instanceof Statement.Block block
        ? block.statements().stream().anyMatch(Regions::leaves)
        : branch.isJump() && !(branch instanceof Statement.Yield);
  }

  private List<Statement> statementsAfter(Start start) {
    return found.computeIfAbsent(start, first -> new ArrayList<>());
  }

  private static Stream<Expression.Call> callsIn(Statement code) {
    Predicate<Site> later = Syntax.inFunctionOf(code);
    return TreeWalk.find(Expression.Call.class, code).filter(call -> !later.test(call.site()));
  }

  /** Returns the code of a lambda or an anonymous class. */
  public static Stream<Statement> bodiesOf(Expression function) {
    if (function instanceof Expression.Creation creation) {
      return creation.body().stream()
          .flatMap(body -> body.methods().stream())
          .flatMap(method -> method.body().stream());
    }
    return function instanceof Expression.Lambda lambda ? Stream.of(lambda.body()) : Stream.empty();
  }
}
