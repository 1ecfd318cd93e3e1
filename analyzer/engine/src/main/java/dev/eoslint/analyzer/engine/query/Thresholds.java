package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the {@code if} conditions that the interpreter has met, and tells which of them compare
 * a count or an elapsed time with a limit, as {@code batch.size() >= 100} does. Library models use
 * the limit to estimate, for example, how large or long a transaction gets.
 */
public final class Thresholds {

  private static final Set<String> FEW = Set.of("0", "1");

  private final Map<Site, Optional<Limit>> limits = new HashMap<>();
  private final Map<Site, Asked> asked = new HashMap<>();
  private final Map<Site, Optional<Limit>> times = new HashMap<>();

  /** An {@code if} with its enclosing type. Its condition is analyzed only on demand. */
  private record Asked(Statement.If decision, TypeSymbol type) {}

  /**
   * The number that a count has to reach, or the time that has to pass.
   *
   * @param unit the unit of the number if it is a time
   * @param type the class that contains the condition
   * @param branch the code that runs once the limit is reached
   * @param loops the loops over the whole collection whose size is tested
   */
  public record Limit(
      Expression number, Optional<TimeUnit> unit, TypeSymbol type, Site branch, Set<Site> loops) {

    public Limit {
      loops = Set.copyOf(loops);
    }

    /** Returns whether {@code call}, reached through {@code path}, runs only at the limit. */
    public boolean decidesOn(Site call, List<CallStep> path) {
      return branch.contains(call) || path.stream().map(CallStep::site).anyMatch(branch::contains);
    }
  }

  /** Remembers the condition of {@code decision}, which is written in {@code type}. */
  public void note(Statement.If decision, TypeSymbol type) {
    Expression condition = decision.condition();
    asked.put(condition.site(), new Asked(decision, type));
  }

  private static Limit limit(Expression number, Statement.If decision, TypeSymbol type) {
    return new Limit(
        number,
        Optional.empty(),
        type,
        decision.whenTrue().site(),
        SizeThresholdLoops.loops(decision.condition(), type));
  }

  public boolean isCount(Site condition) {
    return limit(condition).isPresent();
  }

  /** Returns the number that a count has to reach for {@code condition} to hold. */
  public Optional<Limit> limit(Site condition) {
    return limits.computeIfAbsent(condition, site -> reaching(site).flatMap(Thresholds::count));
  }

  private static Optional<Limit> count(Asked asked) {
    return CountThresholds.limit(asked.decision().condition(), asked.type())
        .map(number -> limit(number, asked.decision(), asked.type()));
  }

  /** Returns the time that has to pass for {@code condition} to hold. */
  public Optional<Limit> time(Site condition) {
    return times.computeIfAbsent(
        condition, site -> Optional.ofNullable(asked.get(site)).flatMap(Thresholds::time));
  }

  private static Optional<Limit> time(Asked asked) {
    Statement.If decision = asked.decision();
    return TimeThresholds.limit(decision.condition(), asked.type())
        .map(span ->
            new Limit(
                span.length(),
                Optional.of(span.unit()),
                asked.type(),
                decision.whenTrue().site(),
                Set.of()));
  }

  public boolean contains(Site condition) {
    return reaching(condition).isPresent();
  }

  private Optional<Asked> reaching(Site condition) {
    return Optional.ofNullable(asked.get(condition))
        .filter(each -> reaches(each.decision().condition()));
  }

  /**
   * Returns whether the condition looks like a threshold, such as {@code size >= limit} or {@code
   * count % 100 == 0}. Other comparisons with 0 or 1 do not count: {@code size > 0} only tests for
   * emptiness, and does not wait for a batch to fill.
   */
  private static boolean reaches(Expression condition) {
    if (condition instanceof Expression.Unary unary && unary.operator().equals("!")) {
      return reaches(unary.operand());
    }
    return condition instanceof Expression.Binary binary && reaches(binary);
  }

  private static boolean reaches(Expression.Binary binary) {
    return switch (binary.operator()) {
      case "&&", "||" -> reaches(binary.left()) || reaches(binary.right());
      case "==" ->
          isRemainder(binary.left())
              || (isNumber(binary.right()) && !isFew(binary.left()) && !isFew(binary.right()));
      case "<", "<=", ">", ">=" -> !isFew(binary.left()) && !isFew(binary.right());
      default -> false;
    };
  }

  private static boolean isRemainder(Expression side) {
    return side instanceof Expression.Binary binary && binary.operator().equals("%");
  }

  private static boolean isNumber(Expression side) {
    return side instanceof Expression.Literal literal
        && (literal.kind() == Expression.LiteralKind.INT
            || literal.kind() == Expression.LiteralKind.LONG);
  }

  private static boolean isFew(Expression side) {
    return side instanceof Expression.Literal literal && FEW.contains(literal.text());
  }
}
