package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.engine.query.ArgumentOrigins;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes a method that reads an entry of a store, sets some of its fields, and puts it back
 * under its own id. A retry finds the same entry, unless the method looks at a field that it sets.
 *
 * @param put the call that stores the entry
 * @param entry the variable that holds it
 */
record PutBacks(TypedExpression put, MethodSymbol method, LocalSymbol entry, TypeSymbol type) {
  private static final Set<String> READS = Set.of("values", "entries", "entrySet", "multiGet");

  /** The steps from all entries to one that a retry takes in the same way. */
  private static final Set<String> SELECTING =
      Set.of("stream", "filter", "findFirst", "toList", "orElse", "orElseThrow", "get", "values");

  /** Returns whether a call is such a put. */
  static boolean include(Invocation call) {
    return new ArgumentOrigins(call.frame())
        .at(call.site())
        .flatMap(PutBacks::of)
        .filter(it -> it.hasOwnKey() && it.isReadFromStore() && it.staysSelected())
        .isPresent();
  }

  /** The entry is often a lambda's parameter, so its type is read from that of the store. */
  private static Optional<PutBacks> of(TypedExpression put) {
    Optional<LocalSymbol> entry =
        put.arguments().reduce((_, later) -> later).flatMap(TypedExpression::local);
    Optional<TypeSymbol> type =
        entry
            .flatMap(local -> local.type().symbol())
            .or(() ->
                startOf(put)
                    .flatMap(store -> store.type().arguments().stream().reduce((_, later) -> later))
                    .flatMap(JavaType::symbol));
    return put.method()
        .flatMap(method ->
            entry.flatMap(local -> type.map(known -> new PutBacks(put, method, local, known))));
  }

  private boolean hasOwnKey() {
    List<TypedExpression> arguments = put.arguments().toList();
    if (arguments.size() < 2) {
      return false;
    }
    TypedExpression key = arguments.get(arguments.size() - 2);
    return key.expression().arguments().isEmpty()
        && key.receiver().filter(this::isEntry).isPresent()
        && !key.calleesOn(type).isEmpty();
  }

  private boolean isEntry(TypedExpression code) {
    return code.names(entry.declaration());
  }

  private boolean isReadFromStore() {
    Stream<TypedExpression> ofLambda =
        method
            .partsOf(Expression.Call.class)
            .filter(call -> call.expression().arguments().stream().anyMatch(this::declaresEntry))
            .flatMap(call -> call.receiver().stream());
    return entry.assignments().isNone()
        && Stream.of(entry.iterable().stream(), entry.initializer().stream(), ofLambda)
            .flatMap(sources -> sources)
            .anyMatch(this::readsStore);
  }

  private boolean declaresEntry(Expression argument) {
    return argument instanceof Expression.Lambda lambda
        && lambda.parameters().contains(entry.declaration());
  }

  private boolean readsStore(TypedExpression chain) {
    String step = chain.expression().methodName().orElse("");
    return chain
        .receiver()
        .filter(before ->
            (READS.contains(step)
                    && startOf(before).equals(startOf(put))
                    && startOf(put).isPresent())
                || (SELECTING.contains(step) && readsStore(before)))
        .isPresent();
  }

  private static Optional<VariableSymbol> startOf(TypedExpression chain) {
    return chain.receiver().isPresent() ? startOf(chain.receiver().get()) : chain.variable();
  }

  /** Returns whether the code up to the put only sets fields of the entry, and reads others. */
  private boolean staysSelected() {
    List<TypedExpression> before =
        method
            .partsOf(Expression.class)
            .filter(code ->
                code.expression().site().compareTo(put.expression().site()) < 0
                    || put.expression().site().contains(code.expression().site()))
            .filter(code -> !code.expression().site().contains(put.expression().site()))
            .toList();
    List<MethodSymbol> members =
        before.stream()
            .filter(code -> code.expression().methodName().isPresent())
            .flatMap(code -> code.calleesOn(type).stream())
            .toList();
    Set<String> changed =
        members.stream()
            .flatMap(member -> member.find(Expression.class))
            .flatMap(code -> code.assigned().flatMap(Expression::lastName).stream())
            .collect(Collectors.toSet());
    return before.stream().noneMatch(code -> mayLookAt(changed, code))
        && members.stream().allMatch(member -> isAccessor(member, changed));
  }

  /** Returns whether code names one of the fields, or lets other code see an entry. */
  private boolean mayLookAt(Set<String> fields, TypedExpression code) {
    return (code.expression() instanceof Expression.Select field
            && (fields.contains(field.name()) || isEntry(code.part(field.scope()))))
        || (code.expression() instanceof Expression.MethodReference
            && code.calleesOn(type).isEmpty())
        || (code.receiver().filter(this::isEntry).isPresent() && code.calleesOn(type).isEmpty())
        || code.arguments()
            .flatMap(argument -> argument.variable().stream())
            .anyMatch(given ->
                given.declaration().type().isInferred()
                    || given.type().symbol().equals(Optional.of(type))
                    || given.type().simpleName().equals("Predicate"));
  }

  /** Returns whether a member only stores its parameters, or reads none of the changed fields. */
  private static boolean isAccessor(MethodSymbol member, Set<String> changed) {
    List<Expression.Assignment> stores = member.find(Expression.Assignment.class).toList();
    return member.find(Expression.Call.class).findAny().isEmpty()
        && member.find(Expression.Unary.class).findAny().isEmpty()
        && (stores.isEmpty()
            ? member
                .find(Expression.class)
                .flatMap(code -> code.lastName().stream())
                .noneMatch(changed::contains)
            : member.returnType().is("void")
                && stores.stream()
                    .allMatch(store ->
                        store.operator().equals("=") && member.part(store.value()).isParameter()));
  }
}
