package dev.eoslint.analyzer.engine.dispatch;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/** Tells of which class of the project an abstract value is at run time. */
public final class ObjectClasses {

  private ObjectClasses() {}

  /**
   * Returns the exact class of an object of the heap. One that a container or an unseen caller has
   * made may be of a subclass.
   */
  public static Optional<TypeSymbol> ofInstance(AbstractValue value, State state) {
    return state
        .object(value, Instance.class)
        .filter(object -> object.creation().isPresent() || isLeaf(object.type()))
        .map(Instance::type);
  }

  /**
   * Returns the exact class of a value that is not {@code null}, also if only its type is known.
   */
  public static Optional<TypeSymbol> of(AbstractValue value, State state) {
    return ofInstance(value, state).or(() -> declared(value).filter(ObjectClasses::isLeaf));
  }

  /** Returns false only if a cast of {@code value} to {@code type} certainly fails. */
  public static boolean mayBe(AbstractValue value, TypeSymbol type, State state) {
    if (value instanceof AbstractValue.Choice) {
      return value.alternatives().stream()
          .anyMatch(each -> !(each instanceof AbstractValue.Null) && mayBe(each, type, state));
    }
    Optional<TypeSymbol> known =
        state.object(value, Instance.class).map(Instance::type).or(() -> declared(value));
    if (known.isEmpty() || isOrExtends(known.get(), type) || mayInheritUnseen(known.get(), type)) {
      return true;
    }
    return of(value, state).isEmpty()
        && (known.get().isInterface() || type.isInterface() || isOrExtends(type, known.get()));
  }

  private static boolean isOrExtends(TypeSymbol type, TypeSymbol ancestor) {
    return type.qualifiedName().equals(ancestor.qualifiedName())
        || type.superTypeNames().contains(ancestor.qualifiedName());
  }

  /** Returns whether a parent without source may extend {@code ancestor}, which is from a jar. */
  private static boolean mayInheritUnseen(TypeSymbol type, TypeSymbol ancestor) {
    return ancestor.declaration().site().library().isPresent()
        && type.allSuperTypes().anyMatch(parent -> parent.symbol().isEmpty());
  }

  private static Optional<TypeSymbol> declared(AbstractValue value) {
    return value.typeIfOpaque().filter(type -> type.arrayDepth() == 0).flatMap(JavaType::symbol);
  }

  private static boolean isLeaf(TypeSymbol type) {
    return type.declaration().kind() == TypeDeclaration.Kind.RECORD
        || (type.isConcreteClass() && type.project().subtypesOf(type).findAny().isEmpty());
  }
}
