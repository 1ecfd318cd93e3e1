package dev.eoslint.benchmarks.calls;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.javaparser.Position;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.LambdaExpr;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Accounts for the writes and requests that the transactional listeners of a tree reach. */
final class TreeSweep {
  /** No field of a map says that a listener is transactional, but its evidence does. */
  private static final Pattern IN_TRANSACTION =
      Pattern.compile("(commits|sends) the offsets? (in|to) (its Kafka|the) transaction");

  /** What accounts for an effect, from the best to the worst. */
  enum Account {
    ROW,
    COVERED,
    LISTED,
    UNEXPLAINED
  }

  /**
   * A write or request.
   *
   * @param description its call, and the methods that lead to it
   */
  record Effect(Account account, String description) {}

  private final Sources sources;
  private final Modules modules;
  private final Map<String, List<CallableDeclaration<?>>> listenersByModule = new TreeMap<>();

  TreeSweep(Path tree, Sources sources, JsonNode map) throws IOException {
    this.sources = sources;
    this.modules = new Modules(tree, sources);
    map.path("pipelines")
        .valueStream()
        .filter(TreeSweep::isTransactionalListener)
        .flatMap(pipeline -> methodOf(pipeline).stream())
        .forEach(method ->
            listenersByModule
                .computeIfAbsent(Modules.of(sources.fileOf(method)), first -> new ArrayList<>())
                .add(method));
  }

  private static boolean isTransactionalListener(JsonNode pipeline) {
    return pipeline.path("kind").asText().equals("listener")
        && pipeline
            .path("evidence")
            .valueStream()
            .anyMatch(each -> IN_TRANSACTION.matcher(each.path("text").asText()).find());
  }

  int listeners() {
    return listenersByModule.values().stream().mapToInt(List::size).sum();
  }

  /**
   * Returns the effects by their places.
   *
   * @param listed whether there is a reason for a method, as {@code Type.method}, or for one of its
   *     effects, as {@code Type.method > Client.method}
   */
  Map<String, Effect> effects(JsonNode report, Predicate<String> listed) {
    Rows rows = new Rows(report, sources);
    Predicate<Node> covered = node -> isCovered(node, rows);
    Predicate<Walk.Reached> lacksRow = each -> !rows.include(each.call().syntax());
    Map<String, Effect> effects = new TreeMap<>();
    listenersByModule.forEach((module, listeners) -> {
      Walk walk = new Walk(new Hierarchy(sources, modules.deployedWith(module)));
      walk.from(listeners, node -> false)
          .forEach(each -> add(each, lacksRow.test(each) ? Account.COVERED : Account.ROW, effects));
      walk.from(listeners, covered).stream()
          .filter(lacksRow)
          .forEach(each -> add(each, Account.LISTED, effects));
      walk.from(listeners, covered.or(node -> isListed(node, listed))).stream()
          .filter(lacksRow)
          .filter(each -> !listed.test(describe(each, each.path().size() - 1)))
          .forEach(each -> add(each, Account.UNEXPLAINED, effects));
    });
    return effects;
  }

  /** Names the path to an effect, without its first {@code skipped} methods. */
  private static String describe(Walk.Reached effect, int skipped) {
    return effect.path().stream()
        .skip(skipped)
        .map(TreeSweep::nameOf)
        .collect(Collectors.joining(" > ", "", " > " + effect.call().name()));
  }

  private static boolean isListed(Node node, Predicate<String> listed) {
    return node instanceof CallableDeclaration<?> method && listed.test(nameOf(method));
  }

  private static boolean isCovered(Node node, Rows rows) {
    if (node instanceof CallableDeclaration<?> method) {
      return rows.cover(method.getName()) || method.getAnnotations().stream().anyMatch(rows::cover);
    }
    // A row on a call also speaks for the lambdas that it gets.
    return rows.cover(node)
        || node.stream(Node.TreeTraversal.PARENTS)
            .filter(LambdaExpr.class::isInstance)
            .anyMatch(
                lambda -> rows.cover(lambda) || rows.cover(lambda.getParentNode().orElseThrow()));
  }

  /** Keeps the worst account that any module gives an effect. */
  private void add(Walk.Reached reached, Account account, Map<String, Effect> effects) {
    Node call = reached.call().syntax();
    Position begin = call.getBegin().orElseThrow();
    effects.merge(
        "%s:%d:%d".formatted(sources.fileOf(call), begin.line, begin.column),
        new Effect(account, describe(reached, 0)),
        (one, other) -> one.account().compareTo(other.account()) >= 0 ? one : other);
  }

  private Optional<MethodDeclaration> methodOf(JsonNode pipeline) {
    return sources
        .unit(pipeline.at("/location/path").asText())
        .flatMap(unit ->
            unit.findFirst(
                MethodDeclaration.class,
                method -> method.getRange().orElseThrow().contains(Rows.startOf(pipeline))));
  }

  private static String nameOf(CallableDeclaration<?> method) {
    return Hierarchy.typesAround(method).findFirst().orElseThrow().getNameAsString()
        + "."
        + method.getNameAsString();
  }
}
