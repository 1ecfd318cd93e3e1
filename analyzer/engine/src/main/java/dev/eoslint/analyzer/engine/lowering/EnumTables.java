package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Translates lookups in constant sets and maps of enum constants, such as {@code EnumSet.of(NEW,
 * PAID).contains(status)}, together with their content. The model checker can then evaluate exactly
 * which status may follow which.
 */
record EnumTables(Session session) {
  private static final Set<String> LOOKUPS = LibraryHints.words("contains get getOrDefault");
  private static final Set<String> TYPES = LibraryHints.words("Set EnumSet List Arrays Map");

  /** Returns the receiver of {@code call}, with its content if the call looks into such a table. */
  Op withContent(Op receiver, Expression.Call call, Scope scope) {
    if (!LOOKUPS.contains(call.name())) {
      return receiver;
    }
    Optional<Op> content =
        receiver instanceof Op.Field field
            ? Optional.ofNullable(session.fields.get(field.slot()))
                .filter(it -> it.declaration().isFinal())
                .flatMap(this::contentOf)
            : call.scope().flatMap(written -> table(written, scope));
    return content
        .<Op>map(known ->
            OpTrees.call(
                call.site(), LibraryTypes.ENUM_TABLE, "of", null, List.of(receiver, known)))
        .orElse(receiver);
  }

  /**
   * Returns the read of a field, as a lookup if each constant of an enum passes a boolean for it.
   */
  Op flag(Op.Field read, TypeSymbol.FieldSymbol field) {
    TypeDeclaration type = field.owner().declaration();
    if (type.enumConstants().isEmpty() || !field.declaration().isFinal()) {
      return read;
    }
    int index = parameterOf(field);
    List<Op> entries = new ArrayList<>();
    for (TypeDeclaration.EnumConstant constant : type.enumConstants()) {
      if (index < 0
          || index >= constant.arguments().size()
          || !(constant.arguments().get(index) instanceof Expression.Literal value)
          || value.kind() != Expression.LiteralKind.BOOLEAN) {
        return read;
      }
      entries.add(new Op.Constant(constant.name()));
      entries.add(new Op.Constant(Boolean.valueOf(value.text())));
    }
    Site site = field.declaration().site();
    Op content = OpTrees.call(site, "java.util.Map", "of", null, entries);
    Op table =
        OpTrees.call(
            site,
            LibraryTypes.ENUM_TABLE,
            "of",
            null,
            List.of(new Op.Unknown(read.slot().name(), List.of()), content));
    return OpTrees.call(site, "java.util.Map", "get", table, List.of(read.owner()));
  }

  /** Returns which parameter of the only constructor is stored in a field, or -1. */
  private static int parameterOf(TypeSymbol.FieldSymbol field) {
    List<Method> constructors =
        field.owner().declaration().methods().stream().filter(Method::isConstructor).toList();
    return FieldUses.of(field).stream()
        .filter(any -> constructors.size() == 1)
        .flatMap(use -> use.value().flatMap(Expression::simpleName).stream())
        .findFirst()
        .map(name ->
            constructors.get(0).parameters().stream().map(Variable::name).toList().indexOf(name))
        .orElse(-1);
  }

  private Optional<Op> contentOf(TypeSymbol.FieldSymbol field) {
    return field
        .declaration()
        .initialiser()
        .flatMap(value -> table(value, Scope.of(field.owner(), List.of())))
        .filter(any ->
            FieldUses.of(field).stream().noneMatch(use -> LibraryMethod.CHANGES.has(use.action())));
  }

  private Optional<Op> table(Expression written, Scope scope) {
    if (!(written instanceof Expression.Call call)
        || !call.name().matches("of|noneOf|asList|unmodifiable\\w+")) {
      return Optional.empty();
    } else if (call.name().startsWith("unmodifiable")) {
      return call.arguments().stream().findFirst().flatMap(inner -> table(inner, scope));
    }
    List<Expression> given = call.name().equals("noneOf") ? List.of() : call.arguments();
    List<Op> parts = given.stream().flatMap(each -> part(each, scope).stream()).toList();
    return call.scope()
        .flatMap(Expression::lastName)
        .filter(type -> TYPES.contains(type) && parts.size() == given.size())
        .map(type ->
            OpTrees.call(
                call.site(),
                type.equals("Map") ? "java.util.Map" : "java.util.List",
                "of",
                null,
                parts));
  }

  private Optional<Op> part(Expression written, Scope scope) {
    return written instanceof Expression.Name || written instanceof Expression.Select
        ? Optional.of(session.expressions.lower(written, scope))
            .filter(Op.Constant.class::isInstance)
        : table(written, scope);
  }
}
