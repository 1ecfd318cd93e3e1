package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.type.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Kafka settings that code lists in one place: in a run of {@code put} calls, or in {@code Map.of}.
 *
 * @param first the first statement of the run, or the call of {@code Map.of}
 * @param map the variable that a run fills
 */
record Settings(JavaFile file, Node first, Node last, Optional<Variable> map, List<Entry> entries) {

  record Entry(String key, String value, boolean hasConstantKey, boolean isString) {}

  static Stream<Settings> in(Fixture fixture) {
    return Stream.concat(
            Variable.locals(fixture).flatMap(Settings::runs),
            fixture.find(MethodCallExpr.class, Settings::listed))
        .filter(Settings::hasDistinctKeys);
  }

  private static Stream<Settings> runs(Variable map) {
    if (!map.type()
        .asString()
        .matches("(java.util.)?(Properties|(Hash)?Map<String, ?(Object|String)>)")) {
      return Stream.empty();
    }
    List<Settings> runs = new ArrayList<>();
    List<Statement> rest = Syntax.after((Statement) map.whole());
    while (!rest.isEmpty()) {
      List<Statement> run = rest.stream().takeWhile(each -> put(each, map).isPresent()).toList();
      if (!run.isEmpty()) {
        List<Entry> entries = run.stream().map(each -> put(each, map).orElseThrow()).toList();
        runs.add(
            new Settings(
                map.file(), run.get(0), run.get(run.size() - 1), Optional.of(map), entries));
      }
      rest = rest.subList(Math.max(1, run.size()), rest.size());
    }
    return runs.stream();
  }

  private static Optional<Entry> put(Statement statement, Variable map) {
    return statement instanceof ExpressionStmt simple
            && simple.getExpression() instanceof MethodCallExpr call
            && call.getNameAsString().matches("put|setProperty")
            && call.getScope()
                .filter(scope -> scope.toString().equals(map.name().asString()))
                .isPresent()
            && Syntax.uses(map.name().asString(), call).size() == 1
        ? entry(
            map.file(),
            call.getArgument(0),
            call.getArgument(1),
            call.getNameAsString().equals("setProperty"))
        : Optional.empty();
  }

  private static Optional<Settings> listed(JavaFile file, MethodCallExpr call) {
    if (!call.getNameAsString().equals("of")
        || call.getScope().filter(scope -> scope.toString().matches("(java.util.)?Map")).isEmpty()
        || call.getArguments().isEmpty()
        || Syntax.member(call).isEmpty()) {
      return Optional.empty();
    }
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i + 1 < call.getArguments().size(); i += 2) {
      entry(file, call.getArgument(i), call.getArgument(i + 1), false).ifPresent(entries::add);
    }
    return entries.size() * 2 == call.getArguments().size()
        ? Optional.of(new Settings(file, call, call, Optional.empty(), entries))
        : Optional.empty();
  }

  private static Optional<Entry> entry(
      JavaFile file, Expression key, Expression value, boolean isString) {
    boolean constant = key.isStringLiteralExpr() || Syntax.isKeyConstant(key);
    String code = file.source(key);
    return (code.matches("\"([a-z0-9]+(\\.[a-z0-9]+)+|acks|retries)\"")
                || Syntax.isKeyConstant(key)
                || code.startsWith("Texts."))
            && !value.isNullLiteralExpr()
        ? Optional.of(
            new Entry(code, file.source(value), constant, isString || Syntax.isString(value)))
        : Optional.empty();
  }

  /** A later {@code put} replaces a value, while {@code Map.of} rejects the repeated key. */
  private boolean hasDistinctKeys() {
    return entries.stream()
            .map(entry ->
                entry.key().replaceAll("^\\w+\\.|_CONFIG$|[\\W_]", "").toLowerCase(Locale.ROOT))
            .distinct()
            .count()
        == entries.size();
  }

  /** Returns the type of the map's values. */
  String valueType() {
    Optional<Type> declared =
        map.map(Variable::type)
            .or(() ->
                Syntax.around(first, VariableDeclarator.class).map(VariableDeclarator::getType))
            .or(() ->
                Syntax.around(first, MethodDeclaration.class).map(MethodDeclaration::getType));
    return declared.filter(type -> type.asString().endsWith("Map<String,String>")).isPresent()
        ? "String"
        : "Object";
  }

  /** Formats each entry with its key and its value. */
  String each(String format, String separator) {
    return entries.stream()
        .map(entry -> format.formatted(entry.key(), entry.value()))
        .collect(Collectors.joining(separator));
  }

  /** Returns a part of the entries. */
  Settings slice(int from, int to) {
    return new Settings(file, first, last, map, entries.subList(from, to));
  }

  /** Takes the entries from an expression whose value is a map of them. */
  Change from(String expression) {
    return new Change(file, first)
        .replace(
            first,
            last,
            map.map(variable -> variable.name() + ".putAll(" + expression + ");")
                .orElse(expression));
  }

  /**
   * Adds the entries with statements.
   *
   * @param statements gets the name of the map to fill
   * @param local a name for a new map, in case {@code Map.of} has no variable
   */
  Optional<Change> filledBy(UnaryOperator<String> statements, String local) {
    Change change = new Change(file, first);
    if (map.isPresent()) {
      // A lambda can only use a variable that keeps its value.
      return map.filter(variable -> variable.writes().isEmpty())
          .map(variable ->
              change.replace(first, last, statements.apply(variable.name().asString())));
    }
    String declaration =
        "java.util.Map<String, %s> %s = new java.util.HashMap<>();\n".formatted(valueType(), local);
    return Syntax.startedBy(first)
        .map(statement ->
            change
                .replace(first, local)
                .before(statement, declaration + statements.apply(local) + "\n"));
  }

  /** Returns the creation of the map, if the run follows it directly and it is still empty. */
  Optional<ObjectCreationExpr> creation() {
    return map.filter(
            variable -> Syntax.isSame(Syntax.after((Statement) variable.whole()).get(0), first))
        .flatMap(Variable::initializer)
        .flatMap(Expression::toObjectCreationExpr)
        .filter(creation ->
            creation.getArguments().isEmpty() && creation.getAnonymousClassBody().isEmpty());
  }
}
