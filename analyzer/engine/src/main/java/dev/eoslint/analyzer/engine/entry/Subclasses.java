package dev.eoslint.analyzer.engine.entry;

import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the receiver classes for an entry point that an abstract class declares. If a few
 * concrete subclasses initialize its fields, as with {@code super(new KafkaProducer<>(settings))},
 * the method is interpreted once on each. Otherwise it runs on the abstract class itself.
 */
public final class Subclasses {
  /** Each one is a run of its own. With more, the abstract class stands for them all. */
  private static final int MOST = 4;

  private Subclasses() {}

  /**
   * Returns the subclasses of {@code type} if they fill its fields, as with {@code super(new
   * KafkaProducer<>(settings))}, and otherwise {@code type} itself.
   */
  public static List<TypeSymbol> orItself(TypeSymbol type) {
    if (type.isInterface()
        || type.isConcreteClass()
        || FieldChanges.instanceFields(type).isEmpty()) {
      return List.of(type);
    }
    List<TypeSymbol> heirs =
        type.project()
            .subtypesOf(type)
            .filter(each -> each.isConcreteClass() && !each.isLocal())
            .limit(MOST + 1L)
            .toList();
    return heirs.size() <= MOST && heirs.stream().anyMatch(heir -> fills(heir, type))
        ? heirs
        : List.of(type);
  }

  private static boolean fills(TypeSymbol heir, TypeSymbol base) {
    return heir.find(Statement.ConstructorCall.class)
            .anyMatch(call -> call.toSuper() && !call.arguments().isEmpty())
        || heir.find(Expression.Assignment.class)
            .flatMap(
                assignment -> new TypedExpression(assignment.target(), heir).ownField().stream())
            .anyMatch(field -> base.lineage().contains(field.owner()))
        || heir.declaredMethods(Method::isConstructor)
            .flatMap(constructor -> constructor.partsOf(Expression.Call.class))
            .anyMatch(call -> isOnInherited(call, base));
  }

  /**
   * Returns whether a call is one of the base class or is made on its field, as {@code
   * configure(id)} and {@code settings.put(key, id)} are.
   */
  private static boolean isOnInherited(TypedExpression call, TypeSymbol base) {
    return Stream.concat(
            call.ownCallees().stream().map(MethodSymbol::owner),
            call.receiver().flatMap(TypedExpression::ownField).map(FieldSymbol::owner).stream())
        .anyMatch(base.lineage()::contains);
  }
}
