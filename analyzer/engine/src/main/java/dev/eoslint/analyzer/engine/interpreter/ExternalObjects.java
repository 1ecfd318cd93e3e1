package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates a separate heap object for each instance of a project class that unknown code returns,
 * such as an element of a pool or the content of a request.
 *
 * <p>There may be many of one class, so two of them must not be treated as the same object. That
 * only matters, and is only done, for classes that hold an object which a library model tracks,
 * such as a producer.
 */
final class ExternalObjects {

  /** Fields lead to most classes of a project; after so many, only files that matter are read. */
  private static final int MOST_TYPES = 4;

  private final List<LibrarySemantics> semantics;
  private final Map<TypeSymbol, Boolean> holding = new HashMap<>();

  ExternalObjects(List<LibrarySemantics> semantics) {
    this.semantics = semantics;
  }

  /**
   * Returns a heap object for {@code value}, if unknown code returned it and it must be kept
   * distinct from others of its type.
   *
   * @param value a value whose type nothing but {@code declared} tells
   */
  Optional<HeapObject> object(Opaque value, JavaType declared) {
    boolean handedOut =
        value.type().isEmpty() && value.sources().isEmpty() && value.reply().isEmpty();
    if (!handedOut) {
      return Optional.empty();
    }
    return declared
        .symbol()
        .filter(type -> type.isConcreteClass() && holdsWhatIsToldApart(type))
        .map(Instance::handedOut);
  }

  /**
   * Returns a heap object for {@code value} in a field of {@code owner}, if unknown code returned
   * {@code owner} and the value must be kept distinct from others of its type.
   */
  Optional<HeapObject> field(AbstractValue owner, Opaque value, JavaType declared, State state) {
    return state
        .object(owner, Instance.class)
        .filter(Instance::isHandedOut)
        .flatMap(instance -> object(value, declared));
  }

  private boolean holdsWhatIsToldApart(TypeSymbol type) {
    Boolean known = holding.get(type);
    if (known == null) {
      known = holdsWhatIsToldApart(type, new HashSet<>());
      holding.put(type, known);
    }
    return known;
  }

  private boolean holdsWhatIsToldApart(TypeSymbol type, Set<TypeSymbol> seen) {
    return seen.add(type)
        && type.lineage().stream().anyMatch(each -> isToldApart(each) || hasField(each, seen));
  }

  private boolean isToldApart(TypeSymbol type) {
    return type.superTypes().stream().anyMatch(this::isToldApart);
  }

  private boolean isToldApart(JavaType type) {
    return semantics.stream().anyMatch(each -> each.symbolic(type).isPresent())
        && type.symbol().isEmpty();
  }

  private boolean hasField(TypeSymbol type, Set<TypeSymbol> seen) {
    List<JavaType> fields =
        type.declaration().fields().stream()
            .filter(field -> !field.isStatic())
            .map(field -> FixedSuppliers.typeBehind(new TypeSymbol.FieldSymbol(type, field)))
            .toList();
    return fields.stream().anyMatch(this::isToldApart)
        || fields.stream()
            .filter(field -> seen.size() < MOST_TYPES || matters(field, type))
            .flatMap(field -> field.symbol().stream())
            .anyMatch(each -> holdsWhatIsToldApart(each, seen));
  }

  private static boolean matters(JavaType field, TypeSymbol in) {
    return in.project().sources().javaFilesNamed(field.simpleName()).stream()
        .anyMatch(SourceFile::matters);
  }
}
