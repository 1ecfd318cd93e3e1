package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a mode of a poll loop that processes records and commits nothing itself, so that only
 * auto-commit stores its offsets. A mode is chosen by a condition that is the same in every
 * iteration, as in {@code if (transactional) {...} else {...}}.
 */
final class LoopModes {

  private record Choice(Expression condition, List<List<Statement>> branches) {}

  private final List<Event> commits;
  private final List<Event> work;
  private final List<Statement> statements;
  private final List<MethodSymbol> methods;
  private final Site loop;

  private LoopModes(FlowCode code, PollLoop loop, Site site) {
    this.loop = site;
    commits =
        code.events(event -> event.calls("sendOffsetsToTransaction") || loop.isCommit(event))
            .toList();
    work =
        code.events(event -> PollLoop.isOnRecords(event) || event.what() instanceof Event.Unseen)
            .toList();
    methods =
        commits.stream()
            .flatMap(commit -> commit.frame().entered().stream().skip(loop.path().size()))
            .distinct()
            .toList();
    statements =
        methods.stream()
            .flatMap(method -> method.find(Statement.class))
            .filter(each -> isRepeated(each.site()))
            .toList();
  }

  /** Returns the condition that chooses such a mode, in a loop that commits in another one. */
  static Optional<Site> withoutCommit(FlowCode code, PollLoop loop) {
    return loop.site().flatMap(site -> new LoopModes(code, loop, site).find());
  }

  private Optional<Site> find() {
    List<Choice> modes =
        statements.stream()
            .flatMap(LoopModes::choice)
            .filter(it -> isSteady(it.condition()))
            .toList();
    return modes.stream()
        .filter(mode -> leavesEarly(mode) || skipsCommit(mode, modes))
        .map(mode -> mode.condition().site())
        .findFirst();
  }

  /** A branch goes on to the next round, after work and before the commit. */
  private boolean leavesEarly(Choice mode) {
    return mode.branches().stream()
        .filter(branch -> commits.stream().noneMatch(commit -> holds(branch, commit)))
        .filter(branch -> !branch.isEmpty() && jumps(branch.get(branch.size() - 1)))
        .anyMatch(branch -> work.stream().anyMatch(event -> holds(branch, event)));
  }

  private boolean skipsCommit(Choice mode, List<Choice> modes) {
    List<List<Statement>> committing =
        mode.branches().stream()
            .filter(branch -> commits.stream().anyMatch(commit -> holds(branch, commit)))
            .toList();
    boolean someDoesNot =
        mode.branches().stream()
            .filter(branch -> branch.isEmpty() || !fails(branch.get(branch.size() - 1)))
            .anyMatch(branch -> commits.stream().noneMatch(commit -> holds(branch, commit)));
    // A commit of the consumer under another condition is taken for that of the other mode.
    boolean committedElsewhere =
        commits.stream()
            .filter(commit -> committing.stream().noneMatch(branch -> holds(branch, commit)))
            .anyMatch(commit ->
                !commit.calls("sendOffsetsToTransaction")
                    || modes.stream()
                        .flatMap(other -> other.branches().stream())
                        .noneMatch(branch -> holds(branch, commit)));
    return !committing.isEmpty()
        && someDoesNot
        && !committedElsewhere
        && work.stream().anyMatch(it -> committing.stream().noneMatch(branch -> holds(branch, it)));
  }

  private static Stream<Choice> choice(Statement statement) {
    if (statement instanceof Statement.If decision) {
      return Stream.of(
          new Choice(
              decision.condition(),
              List.of(List.of(decision.whenTrue()), decision.whenFalse().stream().toList())));
    }
    return statement instanceof Statement.ExpressionStatement it
            && it.expression() instanceof Expression.Switch cases
        ? Stream.of(
            new Choice(
                cases.selector(),
                cases.cases().stream()
                    .map(Expression.Case::body)
                    .filter(body -> !body.isEmpty())
                    .toList()))
        : Stream.empty();
  }

  private static boolean holds(List<Statement> branch, Event event) {
    return branch.stream().anyMatch(statement -> event.isWithin(statement.site()));
  }

  private static boolean jumps(Statement branch) {
    return lastOf(branch) instanceof Statement.Continue
        || lastOf(branch) instanceof Statement.Return;
  }

  private static boolean fails(Statement branch) {
    return lastOf(branch) instanceof Statement.Throw;
  }

  private static Statement lastOf(Statement code) {
    return code instanceof Statement.Block block && !block.statements().isEmpty()
        ? lastOf(block.statements().get(block.statements().size() - 1))
        : code;
  }

  /**
   * Returns whether code stands in the loop, or in a method that it calls on the way to a commit.
   */
  private boolean isRepeated(Site code) {
    return loop.contains(code)
        || methods.stream()
            .map(method -> method.declaration().site())
            .anyMatch(method -> method.contains(code) && !method.contains(loop));
  }

  /**
   * Returns whether a variable can differ between rounds. Of those that each round declares anew,
   * only a flag may not.
   */
  private boolean changes(VariableSymbol variable, Site use) {
    Variable declared = variable.declaration();
    if (variable.assignments().stream().anyMatch(each -> isRepeated(each.expression().site()))) {
      return true;
    }
    return variable instanceof LocalSymbol local
        && isRepeated(declared.site())
        && !(declared.type().simpleName().equalsIgnoreCase("boolean")
            && (local.index() >= 0
                || declared
                    .initialiser()
                    .filter(value -> !value.site().contains(use) && isSteady(value))
                    .isPresent()));
  }

  private Optional<VariableSymbol> variableOf(Expression code) {
    return methods.stream()
        .filter(method ->
            code.variableName().isPresent() && method.declaration().site().contains(code.site()))
        .findFirst()
        .flatMap(method -> method.part(code).variable());
  }

  private boolean isSteady(Expression condition) {
    return Syntax.partsOf(condition).stream()
        .noneMatch(part ->
            variableOf(part).filter(variable -> changes(variable, part.site())).isPresent()
                || (part instanceof Expression.Unary step && step.assigns())
                || (part instanceof Expression.Call call
                    && call.arguments().isEmpty()
                    && Guess.CHANGING_GETTER.matches(call.name())));
  }
}
