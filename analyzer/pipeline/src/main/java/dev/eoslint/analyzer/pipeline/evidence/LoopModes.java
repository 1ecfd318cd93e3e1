package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
  private final Set<String> changing = new HashSet<>();

  private LoopModes(FlowCode code, PollLoop loop, Site site) {
    commits =
        code.events(event -> event.calls("sendOffsetsToTransaction") || loop.isCommit(event))
            .toList();
    work =
        code.events(event -> PollLoop.isOnRecords(event) || event.what() instanceof Event.Unseen)
            .toList();
    List<Method> toCommits =
        commits.stream()
            .flatMap(commit -> commit.frame().entered().stream().skip(loop.path().size()))
            .distinct()
            .map(MethodSymbol::declaration)
            .toList();
    statements =
        toCommits.stream()
            .flatMap(
                method ->
                    TreeWalk.find(Statement.class, method)
                        .filter(it -> !method.site().contains(site) || site.contains(it.site())))
            .toList();
    toCommits.stream()
        .filter(method -> !method.site().contains(site))
        .flatMap(method -> method.parameters().stream())
        .filter(parameter -> !isFlag(parameter))
        .forEach(parameter -> changing.add(parameter.name()));
    statements.forEach(this::noteChanges);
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
            .anyMatch(
                commit ->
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

  private void noteChanges(Statement statement) {
    if (statement instanceof Statement.LocalVariables locals) {
      locals.variables().stream()
          .filter(it -> !isFlag(it) || it.initialiser().filter(this::isSteady).isEmpty())
          .forEach(variable -> changing.add(variable.name()));
    } else if (statement instanceof Statement.Loop loop) {
      loop.element().ifPresent(element -> changing.add(element.name()));
    } else if (statement instanceof Statement.ExpressionStatement it) {
      Syntax.partsOf(it.expression()).forEach(this::noteChanges);
    }
  }

  private void noteChanges(Expression code) {
    code.assigned().flatMap(Expression::variableName).ifPresent(changing::add);
    if (code instanceof Expression.Lambda lambda) {
      lambda.parameters().forEach(parameter -> changing.add(parameter.name()));
    }
  }

  private static boolean isFlag(Variable variable) {
    return variable.type().simpleName().equalsIgnoreCase("boolean");
  }

  private boolean isSteady(Expression condition) {
    return Syntax.partsOf(condition).stream()
        .noneMatch(
            part ->
                part.variableName().filter(changing::contains).isPresent()
                    || (part instanceof Expression.Unary step && step.assigns())
                    || (part instanceof Expression.Call call
                        && call.arguments().isEmpty()
                        && Guess.CHANGING_GETTER.matches(call.name())));
  }
}
