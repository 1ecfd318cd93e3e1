package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the dead branches of a Kafka pipeline: regions with calls that the interpreter never ran,
 * because a condition or {@code switch} selector always had the same outcome. Each comes with a
 * {@link SkipReason}.
 */
public final class SkippedCode {

  /** A guard such as {@code requireEnabled()} throws itself, or through a helper or two. */
  private static final int DEEPEST_GUARD = 3;

  /**
   * Code with calls, none of which ran.
   *
   * @param owner the class that it is written in
   */
  public record Region(Site site, TypeSymbol owner, SkipReason reason) {}

  private final PipelineLog log;
  private final TypeSymbol owner;
  private final List<Region> regions = new ArrayList<>();

  private SkippedCode(PipelineLog log, TypeSymbol owner) {
    this.log = log;
    this.owner = owner;
  }

  /** Returns the regions in the order of their sites. */
  public static List<Region> in(PipelineLog log) {
    Map<Site, Region> all = new TreeMap<>();
    log.placesOfDecisions()
        .forEach((type, places) -> {
          SkippedCode search = new SkippedCode(log, type);
          search.searchAround(places);
          // An anonymous class is searched on its own and as part of the code around it.
          search.regions.forEach(it ->
              all.merge(
                  it.site(),
                  it,
                  (one, other) ->
                      one.owner().declaration().site().contains(other.owner().declaration().site())
                          ? one
                          : other));
        });
    return List.copyOf(all.values());
  }

  /** The other methods are left alone, since a body may be parsed only when it is asked for. */
  private void searchAround(Set<Site> places) {
    TypeDeclaration type = owner.declaration();
    TreeWalk walk = new TreeWalk(this::see, this::see);
    type.fields().forEach(field -> field.initialiser().ifPresent(walk::visit));
    type.methods().stream()
        .filter(
            method -> !method.isGenerated() && places.stream().anyMatch(method.site()::contains))
        .forEach(method -> method.body().ifPresent(walk::visit));
  }

  private void see(Statement code) {
    if (code instanceof Statement.Block block) {
      seeGuards(block.statements());
    } else if (code instanceof Statement.If choice) {
      skippedIf(choice.condition(), false, choice.whenTrue());
      choice.whenFalse().ifPresent(arm -> skippedIf(choice.condition(), true, arm));
    } else if (code instanceof Statement.Loop loop) {
      loop.condition().ifPresent(condition -> skippedIf(condition, false, loop.body()));
    }
  }

  private void see(Expression code) {
    if (code instanceof Expression.Conditional choice) {
      skippedIf(choice.condition(), false, asStatement(choice.whenTrue()));
      skippedIf(choice.condition(), true, asStatement(choice.whenFalse()));
    } else if (code instanceof Expression.Binary binary && binary.isLogical()) {
      skippedIf(binary.left(), binary.operator().equals("||"), asStatement(binary.right()));
    } else if (code instanceof Expression.Switch choice) {
      for (Expression.Case each : choice.cases()) {
        if (isExcluded(each) && neverRan(each.body())) {
          add(each.body(), SkipReason.ofSwitch(choice.selector(), log));
        }
        seeGuards(each.body());
      }
    }
  }

  private boolean isExcluded(Expression.Case each) {
    return log.outcome(each.site()).equals(Optional.of(false));
  }

  private static Statement asStatement(Expression code) {
    return new Statement.ExpressionStatement(code.site(), code);
  }

  private void skippedIf(Expression condition, boolean outcome, Statement code) {
    if (log.outcome(condition.site()).equals(Optional.of(outcome)) && neverRan(List.of(code))) {
      add(List.of(code), SkipReason.ofCondition(condition, log));
    }
  }

  /** Adds the statements after one that a decided condition always leaves the block from. */
  private void seeGuards(List<Statement> block) {
    int end = block.size();
    while (end > 0 && !ran(block.get(end - 1))) {
      end--;
    }
    List<Statement> rest = block.subList(end, block.size());
    if (end > 0 && neverRan(rest)) {
      guardIn(block.get(end - 1), 0).ifPresent(reason -> add(rest, reason));
    }
  }

  private Optional<SkipReason> guardIn(Statement code, int depth) {
    // The return of a called method skips nothing of its caller, but it may skip a throw.
    Optional<SkipReason> own =
        TreeWalk.find(Statement.class, code)
                .noneMatch(it -> depth == 0 ? it.isJump() : it instanceof Statement.Throw)
            ? Optional.empty()
            : decisionIn(code);
    if (own.isPresent() || depth == DEEPEST_GUARD) {
      return own;
    }
    return TreeWalk.find(Expression.Call.class, code)
        .flatMap(call -> log.visits(call.site()))
        .flatMap(visit -> visit.entered().stream())
        .flatMap(callee -> callee.method().stream())
        .distinct()
        .flatMap(method -> method.declaration().body().stream())
        .flatMap(body -> guardIn(body, depth + 1).stream())
        .findFirst();
  }

  /** Of several decided jumps, the last one that ran is the one that was taken. */
  private Optional<SkipReason> decisionIn(Statement code) {
    return TreeWalk.find(Statement.If.class, code)
        .filter(choice -> log.outcome(choice.condition().site()).isPresent())
        .filter(choice -> TreeWalk.find(Statement.class, choice).anyMatch(Statement::isJump))
        .reduce((earlier, later) -> later)
        .map(choice -> SkipReason.ofCondition(choice.condition(), log))
        .or(() ->
            TreeWalk.find(Expression.Switch.class, code)
                .filter(choice ->
                    choice.cases().stream().anyMatch(this::isExcluded)
                        || !log.constants(choice.selector().site(), choice.selector().site())
                            .isEmpty())
                .findFirst()
                .map(choice -> SkipReason.ofSwitch(choice.selector(), log)));
  }

  private boolean ran(Statement code) {
    return TreeWalk.find(Expression.class, code).map(Expression::site).anyMatch(log::reaches);
  }

  /** A case can be fallen into, and the body of a do loop runs before its condition. */
  private boolean neverRan(List<Statement> code) {
    return code.stream().noneMatch(this::ran)
        && code.stream()
            .anyMatch(each -> TreeWalk.find(Expression.Call.class, each).findAny().isPresent());
  }

  private void add(List<Statement> code, SkipReason reason) {
    Site first = code.stream().map(Statement::site).min(Site::compareTo).orElseThrow();
    Site last = code.get(code.size() - 1).site();
    regions.add(new Region(first.through(last), owner, reason));
  }
}
