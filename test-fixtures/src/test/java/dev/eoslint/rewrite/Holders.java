package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.stmt.TryStmt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Keeps a value somewhere else: in a field, behind a lazy getter or in a supplier. */
final class Holders {
  private static final String SUPPLIER = "java.util.function.Supplier";

  private static final String LAZY =
      """
      final class Lazy<T> implements java.util.function.Supplier<T> {
        private final java.util.function.Supplier<T> source;
        private T value;
        Lazy(java.util.function.Supplier<T> source) {
          this.source = source;
        }
        @Override
        public synchronized T get() {
          if (value == null) {
            value = source.get();
          }
          return value;
        }
      }
      """;

  private Holders() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "local to field",
            fixture ->
                Variable.locals(fixture)
                    .filter(local -> canBeField(local, fixture))
                    .map(Holders::field)),
        new Rewrite(
            "lazy getter",
            fixture ->
                deferrable(fixture)
                    .filter(any -> fixture.methods("obtain").findAny().isEmpty())
                    .filter(each ->
                        each.whole() instanceof FieldDeclaration && each.initializer().isPresent())
                    .map(Holders::lazyGetter)),
        new Rewrite(
            "plain supplier",
            fixture -> wrappable(fixture).flatMap(variable -> plainSupplier(variable).stream())),
        new Rewrite(
            "memoizing supplier",
            fixture ->
                deferrable(fixture)
                    .map(each -> memoized(each, "new Lazy<>").addType(each.file(), "Lazy", LAZY))),
        new Rewrite(
            "Suppliers.memoize",
            fixture ->
                deferrable(fixture)
                    .map(each -> memoized(each, "com.google.common.base.Suppliers.memoize"))));
  }

  /**
   * Two runs of the method at once would share the field, so it must be one that runs once. Any
   * caller can start a static method other than {@code main}.
   */
  private static boolean canBeField(Variable local, Fixture fixture) {
    Node member = Syntax.parent(Syntax.parent(local.whole()));
    boolean runsOnce =
        member instanceof ConstructorDeclaration
            || (member instanceof MethodDeclaration method
                && (method.getNameAsString().equals("main")
                    || method.isAnnotationPresent("PostConstruct")
                    || (method.isAnnotationPresent("Bean") && !fixture.mentions("@Scope"))
                    || (method.getNameAsString().equals("run")
                        && !method.isStatic()
                        && !fixture.mentions("Thread\\(|Executor|Async|@Scheduled|parallel"))));
    return runsOnce
        && Local.canBeNamed(local.type())
        && local.initializer().filter(value -> !value.isArrayInitializerExpr()).isPresent()
        && Syntax.declared(local.file().unit()).filter(local.name()::equals).count() == 1
        && local.uses().stream().noneMatch(use -> Syntax.parent(use) instanceof TryStmt);
  }

  private static Change field(Variable local) {
    boolean isStatic =
        Syntax.member(local.whole()).orElseThrow() instanceof MethodDeclaration method
            && method.isStatic();
    return local
        .change()
        .replace(local.whole(), local.file().source(local.declaration()) + ";")
        .declare(
            "private %s%s %s;"
                .formatted(
                    isStatic ? "static " : "", local.file().source(local.type()), local.name()));
  }

  private static Stream<Variable> wrappable(Fixture fixture) {
    return Stream.concat(
            Variable.locals(fixture),
            Variable.fields(fixture)
                .filter(field -> ((FieldDeclaration) field.whole()).getAnnotations().isEmpty()))
        .filter(variable -> variable.canBeWrapped() && variable.onlyValue().isPresent());
  }

  private static Stream<Variable> deferrable(Fixture fixture) {
    return wrappable(fixture)
        .filter(variable -> canWait(variable.onlyValue().orElseThrow(), fixture));
  }

  /**
   * Returns whether {@code value} can be computed at its first use instead: it only makes an object
   * or a string, from inputs that do not change.
   */
  private static boolean canWait(Expression value, Fixture fixture) {
    Node member = Syntax.member(value).orElseThrow();
    boolean inputsStay =
        value.findAll(NameExpr.class).stream()
            .map(NameExpr::getNameAsString)
            .filter(name -> Character.isLowerCase(name.charAt(0)))
            .allMatch(name ->
                !Syntax.assigns(member.findCompilationUnit().orElseThrow(), name)
                    && Syntax.uses(name, member).stream()
                        .noneMatch(use ->
                            use.getBegin().orElseThrow().isAfter(value.getEnd().orElseThrow())));
    return inputsStay
        && (value.isObjectCreationExpr() || value.isMethodCallExpr() || Syntax.isString(value))
        && onlyBuilds(value, fixture, new TreeSet<>());
  }

  private static boolean onlyBuilds(Node code, Fixture fixture, Set<String> seen) {
    Stream<Node> constructors =
        code.findAll(ObjectCreationExpr.class).stream()
            .map(creation -> creation.getType().getNameAsString())
            .filter(seen::add)
            .flatMap(type ->
                fixture.<ClassOrInterfaceDeclaration, Node>find(
                    ClassOrInterfaceDeclaration.class,
                    (file, each) ->
                        each.getNameAsString().equals(type)
                            ? Optional.of(each)
                            : Optional.empty()));
    return constructors.allMatch(type -> onlyBuilds(type, fixture, seen))
        && code.findAll(ObjectCreationExpr.class).stream()
            .noneMatch(
                creation -> creation.getType().getNameAsString().matches("File\\w+|Date|Socket"))
        && code.findAll(MethodCallExpr.class).stream()
            .allMatch(call -> {
              String name = call.getNameAsString();
              return call.getScope().isPresent()
                  ? name.matches(
                          "of|ofEntries|entry|getenv|getProperty|newHttpClient|create|getName")
                      || (name.matches("put|putAll|setProperty")
                          && seen.stream().anyMatch(each -> each.endsWith("()")))
                  : fixture.methods(name).findAny().isPresent()
                      && (!seen.add(name + "()")
                          || fixture
                              .methods(name)
                              .allMatch(method ->
                                  method.getThrownExceptions().isEmpty()
                                      && onlyBuilds(method, fixture, seen)));
            });
  }

  private static Change lazyGetter(Variable field) {
    String modifiers = ((FieldDeclaration) field.whole()).isStatic() ? "private static" : "private";
    Change change =
        field
            .change()
            .replace(
                field.whole(),
                """
                %1$s %2$s %3$s;
                %1$s synchronized %2$s obtain() {
                  if (%3$s == null) {
                    %3$s = %4$s;
                  }
                  return %3$s;
                }\
                """
                    .formatted(
                        modifiers,
                        field.file().source(field.type()),
                        field.name(),
                        field.file().source(field.initializer().orElseThrow())));
    field.reads().forEach(read -> change.replace(read, "obtain()"));
    return change;
  }

  /** The supplier hands out a constant, a parameter, or an object that is made where it was. */
  private static Optional<Change> plainSupplier(Variable variable) {
    Expression value = variable.onlyValue().orElseThrow();
    String code = variable.file().source(value);
    Change change = variable.wrapped(SUPPLIER, ".get()");
    if (value.isStringLiteralExpr()) {
      return Optional.of(change.replace(value, "() -> " + code));
    }
    String declaration =
        "%s supplied1 = %s;\n".formatted(variable.file().source(variable.type()), code);
    change.replace(value, "() -> supplied1");
    return Syntax.startedBy(value).map(statement -> change.before(statement, declaration));
  }

  private static Change memoized(Variable variable, String memoizer) {
    Expression value = variable.onlyValue().orElseThrow();
    return variable
        .wrapped(SUPPLIER, ".get()")
        .replace(value, "%s(() -> %s)".formatted(memoizer, variable.file().source(value)));
  }
}
