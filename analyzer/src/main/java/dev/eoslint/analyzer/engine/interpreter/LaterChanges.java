package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Set;

/** Forgets what is not for ever, because methods of an object change it after construction. */
record LaterChanges(FieldChanges fieldChanges, List<LibrarySemantics> semantics) {

  private static final Set<String> FILLED_LATER = Set.of("String", "Map", "Properties", "Optional");

  /**
   * Forgets what construction made of the fields that some method of {@code type} changes.
   *
   * @param settings whether a framework calls the setters, so that an initial text is a default
   */
  void forget(TypeSymbol type, AbstractValue self, State state, boolean settings) {
    for (FieldSymbol field : fields(type)) {
      state
          .object(self, Instance.class)
          .map(instance -> instance.fields().get(field.declaration().name()))
          .filter(value -> !(settings && value instanceof AbstractValue.Scalar))
          .ifPresent(value -> forget(field, value, self, state));
    }
  }

  private void forget(FieldSymbol field, AbstractValue value, AbstractValue self, State state) {
    if (state.objects(value, ConfigMap.class).stream().anyMatch(map -> mayChange(field, map))) {
      value.references().forEach(id -> overwrite(id, state));
    }
    boolean replaceable =
        value instanceof AbstractValue.Scalar
            || isEnumConstant(value, state)
            || (value instanceof AbstractValue.Null
                && FILLED_LATER.contains(field.declaration().type().simpleName()))
            || isPlainLibraryObject(value, state);
    // A flag that its class never sets is there for other code or a deserializer to set.
    boolean unset = value.equals(AbstractValue.known("false", field.declaration().site()));
    if (unset || (replaceable && fieldChanges.isAssignedLater(field))) {
      Fields.write(
          self, field.declaration().name(), AbstractValue.derivedFrom(value.sources()), state);
    }
  }

  /** A map that construction leaves empty is there for a getter's caller or a subclass to fill. */
  private boolean mayChange(FieldSymbol field, ConfigMap map) {
    return map.entries().isEmpty()
        || fieldChanges.isFilledLater(field)
        || fieldChanges.isAssignedLater(field);
  }

  private static boolean isEnumConstant(AbstractValue value, State state) {
    return state.object(value, Instance.class).flatMap(Instance::constant).isPresent();
  }

  private static List<FieldSymbol> fields(TypeSymbol type) {
    return type.lineage().stream()
        .flatMap(each -> FieldChanges.instanceFields(each).stream())
        .toList();
  }

  private static void overwrite(int id, State state) {
    state.object(id, ConfigMap.class).ifPresent(map -> state.update(id, map.overwritten()));
  }

  /** An object of a library that need not be told apart from others. */
  private boolean isPlainLibraryObject(AbstractValue value, State state) {
    return state
        .object(value, LibraryObject.class)
        .filter(
            object ->
                semantics.stream().noneMatch(each -> each.symbolic(object.type()).isPresent()))
        .isPresent();
  }

  /** Until code runs on another thread, the methods of its object can change any flag or state. */
  void forgetFlags(AbstractValue object, State state) {
    for (Instance instance : state.objects(object, Instance.class)) {
      for (FieldSymbol field : fields(instance.type())) {
        String name = field.declaration().name();
        AbstractValue value = instance.fields().getOrDefault(name, AbstractValue.opaque());
        boolean flag =
            field.declaration().type().name().equals("boolean")
                && value instanceof AbstractValue.Scalar;
        if ((flag || isEnumConstant(value, state)) && fieldChanges.isAssignedLater(field)) {
          Fields.write(object, name, AbstractValue.opaque(), state);
        }
      }
    }
  }
}
