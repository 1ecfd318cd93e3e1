package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the code in the project that assigns or mutates a field after its object is constructed.
 * From these writes it classifies the field, for example as never reassigned, set once, lazily
 * initialized or a counter, which tells the interpreter whether a known value still holds.
 */
public final class FieldWrites {
  private final FieldChanges changes;
  private final Map<FieldSymbol, List<Use>> uses = new HashMap<>();
  private final Map<FieldSymbol, Boolean> inUse = new HashMap<>();
  private final Map<FieldSymbol, Boolean> counters = new HashMap<>();

  private final Map<FieldSymbol, Boolean> lazy = new HashMap<>();
  private final Map<MethodSymbol, Boolean> lazyGetters = new HashMap<>();

  public FieldWrites(FieldChanges changes) {
    this.changes = changes;
  }

  /** An expression in the body of a method, or in the initial value of a field. */
  private record Use(
      Expression expression, Statement code, TypeSymbol in, Optional<Method> method) {}

  /** Returns whether {@code field} starts at a constant, and all code only steps it. */
  public boolean isCounter(FieldSymbol field) {
    return counters.computeIfAbsent(
        field,
        asked ->
            Counters.isCounter(asked)
                && assignments(asked)
                    .allMatch(use -> use.in().file().equals(asked.owner().file())));
  }

  /**
   * Returns whether {@code field} is {@code null} until it gets its only value: one statement
   * assigns it, a constant or at the start of the program.
   */
  public boolean isSetOnce(FieldSymbol field) {
    if (field.declaration().initialiser().isPresent()
        || !field.declaration().annotations().isEmpty()
        || !StaticAssignments.blocksUsing(field).isEmpty()) {
      return false;
    }
    List<Use> writes = assignments(field).toList();
    return writes.size() == 1
        && writes.get(0).expression() instanceof Expression.Assignment write
        && write.operator().equals("=")
        && (write.value() instanceof Expression.Literal || runsOnce(writes.get(0)));
  }

  private static boolean runsOnce(Use use) {
    return use.method()
            .filter(method -> method.isStatic() && method.name().equals("main"))
            .isPresent()
        && !isInFunction(use.expression(), use.code())
        && TreeWalk.find(Statement.Loop.class, use.code())
            .noneMatch(loop -> loop.site().contains(use.expression().site()));
  }

  /** Returns whether any code but that of construction assigns {@code field}. */
  public boolean isAssigned(FieldSymbol field) {
    return assignments(field).findAny().isPresent();
  }

  /**
   * Returns whether {@code field} is assigned once its object can have an alias. Setters that only
   * fill a new object do not count.
   */
  public boolean isAssignedInUse(FieldSymbol field) {
    return inUse.computeIfAbsent(
        field,
        asked ->
            assignments(asked)
                .anyMatch(use ->
                    !fillsNewObject(use.expression().assigned().orElseThrow(), use)
                        && !isOnlyUsedToFill(use)));
  }

  /** Returns whether {@code field} may get another value after its first. */
  public boolean isReplacedInUse(FieldSymbol field) {
    return isAssignedInUse(field)
        && !isLazy(field)
        && !assignments(field).allMatch(this::isInConstructorHelper);
  }

  /**
   * Returns whether an assignment is in a private method that only runs while its object is made.
   */
  private boolean isInConstructorHelper(Use assignment) {
    return !isInFunction(assignment.expression(), assignment.code())
        && isOwn(assignment.expression().assigned().orElseThrow(), assignment)
        && assignment
            .method()
            .filter(
                method -> method.modifiers().contains("private") && method.annotations().isEmpty())
            .filter(helper ->
                find(
                        assignment.in(),
                        helper.name(),
                        helper.modifiers(),
                        call -> call.mayCall(new MethodSymbol(assignment.in(), helper)))
                    .findAny()
                    .isEmpty())
            .isPresent();
  }

  /**
   * Returns the expressions that the code of its class gives to {@code field} later; an empty one
   * for other code.
   */
  public List<Optional<Expression>> laterValues(FieldSymbol field) {
    return assignments(field)
        .map(use ->
            use.expression() instanceof Expression.Assignment assignment
                    && use.in().equals(field.owner())
                ? Optional.of(assignment.value())
                : Optional.<Expression>empty())
        .toList();
  }

  /**
   * Returns whether only a {@linkplain LazyGetters lazy getter} sets {@code field}. Whichever call
   * comes first computes the same value, so the field is as good as final.
   */
  public boolean isLazy(FieldSymbol field) {
    return !isFinal(field)
        && lazy.computeIfAbsent(
            field,
            asked ->
                field
                    .owner()
                    .declaredMethods(
                        method -> method.parameters().isEmpty() && method.body().isPresent())
                    .anyMatch(getter -> isOnlyWriter(getter, field)));
  }

  /** Returns whether {@code method} is the getter of {@linkplain #isLazy lazy} fields. */
  public boolean isLazyGetter(MethodSymbol method) {
    return method.declaration().parameters().isEmpty()
        && lazyGetters.computeIfAbsent(
            method, getter -> LazyGetters.fieldsSetBy(getter).stream().anyMatch(this::isLazy));
  }

  /** Code that resets one of the getter's fields makes it compute all of them again. */
  private boolean isOnlyWriter(MethodSymbol getter, FieldSymbol field) {
    List<FieldSymbol> set = LazyGetters.fieldsSetBy(getter);
    return set.contains(field)
        && set.stream()
            .allMatch(each ->
                each.declaration().annotations().isEmpty()
                    && assignments(each)
                        .allMatch(
                            use -> getter.declaration().site().contains(use.expression().site())));
  }

  /**
   * Returns whether code changes the collection, array or builder in {@code field}, other than its
   * lazy getter.
   */
  public boolean isMutated(FieldSymbol field) {
    return usesOf(field).stream()
        .filter(use ->
            !isLazy(field)
                || use.method()
                    .filter(method -> isOnlyWriter(new MethodSymbol(use.in(), method), field))
                    .isEmpty())
        .anyMatch(use -> mutated(use.expression()).isPresent());
  }

  private static Optional<Expression> mutated(Expression expression) {
    return expression instanceof Expression.Call call
        ? call.scope()
            .filter(any -> LibraryMethod.CHANGES.has(call.name()) || call.name().equals("append"))
        : expression
            .assigned()
            .map(target ->
                target instanceof Expression.ArrayAccess element ? element.array() : null);
  }

  private Stream<Use> assignments(FieldSymbol field) {
    return isFinal(field)
        ? Stream.empty()
        : usesOf(field).stream()
            .filter(use ->
                use.expression().assigned().isPresent() && mutated(use.expression()).isEmpty());
  }

  public static boolean isFinal(FieldSymbol field) {
    return field.declaration().isFinal()
        || field.owner().declaration().kind() == TypeDeclaration.Kind.RECORD;
  }

  private List<Use> usesOf(FieldSymbol field) {
    Variable declared = field.declaration();
    return uses.computeIfAbsent(
        field,
        asked ->
            find(
                    field.owner(),
                    declared.name(),
                    declared.modifiers(),
                    each ->
                        mutated(each.expression())
                            .map(each::part)
                            .or(each::assigned)
                            .filter(target -> target.mayName(field))
                            .isPresent())
                .toList());
  }

  /** Returns the expressions outside of construction that use a member of {@code owner}. */
  private Stream<Use> find(
      TypeSymbol owner, String member, Set<String> modifiers, Predicate<TypedExpression> isUse) {
    Stream<TypeSymbol> types =
        owner.filesThatMayUse(member, modifiers).stream()
            .flatMap(file -> owner.project().typesIn(file).stream());
    return (owner.source().isEmpty() ? Stream.concat(Stream.of(owner), types) : types)
        .flatMap(FieldWrites::usesIn)
        .filter(
            use -> isUse.test(new TypedExpression(use.expression(), use.in())) && !constructs(use));
  }

  private static Stream<Use> usesIn(TypeSymbol type) {
    return Stream.concat(
        type.declaration().initialValues().flatMap(code -> partsOf(code, type, Optional.empty())),
        type.declaration().methods().stream()
            .filter(method -> method.body().isPresent())
            .flatMap(method -> partsOf(method.body().orElseThrow(), type, Optional.of(method))));
  }

  private static Stream<Use> partsOf(Statement code, TypeSymbol in, Optional<Method> method) {
    return TreeWalk.find(Expression.class, code).map(part -> new Use(part, code, in, method));
  }

  /** A constructor can also change another object than its own, or leave a callback behind. */
  private boolean constructs(Use use) {
    Expression target = use.expression().assigned().orElse(use.expression());
    return use.method()
            .map(method ->
                changes.isStarting(method) || (method.isConstructor() && isOwn(target, use)))
            .orElse(true)
        && (!isInFunction(use.expression(), use.code()) || isOnlyInForEach(use));
  }

  /** {@code beans.forEach(bean -> byType.put(bean.type(), bean))} is a loop, and no callback. */
  private static boolean isOnlyInForEach(Use use) {
    Expression part = use.expression();
    return part.assigned().isEmpty()
        && TreeWalk.find(Expression.Call.class, use.code())
            .filter(loop -> loop.name().equals("forEach") && !isInFunction(loop, use.code()))
            .flatMap(loop -> loop.arguments().stream())
            .anyMatch(action ->
                action instanceof Expression.Lambda round
                    && round.site().contains(part.site())
                    && !isInFunction(part, round.body()));
  }

  private static boolean isOwn(Expression part, Use use) {
    return part.variableName()
        .map(any ->
            new TypedExpression(part, use.in())
                .field()
                .filter(field ->
                    !field.declaration().isStatic() && use.in().lineage().contains(field.owner()))
                .isPresent())
        .orElseGet(() ->
            CallStack.isOnSelf(part)
                || TreeParts.of(part).stream()
                    .findFirst()
                    .filter(holder -> isOwn(holder, use))
                    .isPresent());
  }

  private static boolean isInFunction(Expression part, Statement code) {
    return Syntax.inFunctionOf(code).test(part.site());
  }

  private boolean isOnlyUsedToFill(Use assignment) {
    return assignment
        .method()
        .filter(method ->
            method.name().startsWith("set")
                && method.annotations().isEmpty()
                && assignment.expression().assigned().flatMap(Expression::variableName).isPresent())
        .filter(setter ->
            find(
                    assignment.in(),
                    setter.name(),
                    setter.modifiers(),
                    call -> call.mayCall(new MethodSymbol(assignment.in(), setter)))
                .allMatch(call -> fillsNewObject(call.expression(), call)))
        .isPresent();
  }

  /**
   * Returns whether only the methods that a container calls on startup set or fill {@code field}.
   */
  public boolean isSetByContainer(FieldSymbol field) {
    return changes.isChangedOnStartup(field) && !isAssignedInUse(field);
  }

  /**
   * Returns the method such as {@code static void load()} that alone gives {@code field} a value.
   */
  public Optional<MethodSymbol> loaderOf(FieldSymbol field) {
    return field
        .owner()
        .declaredMethods(method ->
            field.declaration().initialiser().isEmpty()
                && method.isStatic()
                && method.parameters().isEmpty()
                && method.returnType().name().equals("void")
                && FieldChanges.assigns(new MethodSymbol(field.owner(), method), field))
        .filter(loader ->
            assignments(field)
                .allMatch(use -> loader.declaration().site().contains(use.expression().site())))
        .findFirst();
  }

  /**
   * Returns whether {@code member} is taken from a new local object that nothing else has got yet.
   */
  private static boolean fillsNewObject(Expression member, Use use) {
    Optional<Variable> local =
        receiverOf(member)
            .flatMap(holder -> new TypedExpression(holder, use.in()).local())
            .map(LocalSymbol::declaration)
            .filter(each ->
                each.initialiser().filter(Expression.Creation.class::isInstance).isPresent());
    if (local.isEmpty()
        || isInFunction(member, use.code())
        || TreeWalk.find(Statement.Loop.class, use.code())
            .anyMatch(loop ->
                loop.site().contains(member.site()) && !loop.site().contains(local.get().site()))) {
      return false;
    }
    Set<Site> receivers =
        TreeWalk.find(Expression.class, use.code())
            .flatMap(each -> receiverOf(each).stream())
            .map(Expression::site)
            .collect(Collectors.toSet());
    return TreeWalk.find(Expression.Name.class, use.code())
        .filter(each ->
            each.site().compareTo(member.site()) < 0
                && new TypedExpression(each, use.in()).names(local.get()))
        .allMatch(each -> receivers.contains(each.site()) && !isInFunction(each, use.code()));
  }

  private static Optional<Expression> receiverOf(Expression member) {
    return member instanceof Expression.Call call
        ? call.scope()
        : member instanceof Expression.Select select
            ? Optional.of(select.scope())
            : Optional.empty();
  }
}
