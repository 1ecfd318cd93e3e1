package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Notes what a Guice module binds to constants and instances, as attributes of one object.
 *
 * <p>Sources: {@code Binder}, {@code AbstractModule} and {@code Names} of Guice.
 */
final class GuiceBinder implements LibrarySemantics {
  static final String MODULE = "com.google.inject.Module";
  static final String ABSTRACT_MODULE = "com.google.inject.AbstractModule";

  /** The name of the object that takes the bindings of the module that runs. */
  static final String BINDINGS = "bindings of Guice";

  /** Guice converts a constant to the type that is asked for, so all are of one kind. */
  static final String CONSTANT = "constant";

  static final String MAP = "map";

  private static final String BINDER = "com.google.inject.Binder";
  private static final String NAMES = "com.google.inject.name.Names";
  private static final String BUILDER = "com.google.inject.binder.AnnotatedBindingBuilder";
  private static final String TYPE = "bound type";
  private static final String QUALIFIER = "qualifier";

  /** Returns the name of the attribute for a binding. */
  static String key(String kind, String qualifier) {
    return kind + " " + qualifier;
  }

  @Override
  public boolean concerns(String type, String method) {
    return knowsType(type) || type.equals(BUILDER);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return Set.of(MODULE, ABSTRACT_MODULE, BINDER, NAMES).contains(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    AbstractValue first = call.argumentOrOpaque(0);
    return switch (call.method()) {
      case "named" -> Optional.of(first);
      case "binder" -> Optional.of(AbstractValue.ofType(JavaType.library(BINDER)));
      case "bind", "bindConstant" ->
          Optional.of(
              call.newObject(
                  BUILDER, Map.of(TYPE, first, QUALIFIER, AbstractValue.known("", call.site()))));
      case "annotatedWith" ->
          call.receiverAttribute(TYPE)
              .map(type -> call.newObject(BUILDER, Map.of(TYPE, type, QUALIFIER, first)));
      case "to", "toInstance" -> {
        bindTarget(first, call);
        yield Optional.empty();
      }
      case "bindProperties" -> {
        ConfigMap.of(call.argumentOrOpaque(1), call.state()).ifPresent(map -> bindAll(map, call));
        yield Optional.of(AbstractValue.opaque());
      }
      default -> Optional.empty();
    };
  }

  private static void bindTarget(AbstractValue target, Invocation call) {
    Optional<String> type = call.receiverAttribute(TYPE).flatMap(AbstractValue::text);
    // bind(Mailer.class).to(HttpMailer.class) names a class, and no value.
    if (type.isPresent() && call.method().equals("to")) {
      return;
    }
    String kind =
        call.state().objects(target, ConfigMap.class).isEmpty()
            ? type.filter(name -> !LibraryName.PLAIN_PROPERTY_TYPE.matches(name)).orElse(CONSTANT)
            : MAP;
    call.receiverAttribute(QUALIFIER)
        .flatMap(AbstractValue::text)
        .ifPresent(qualifier -> bind(key(kind, qualifier), target, call));
  }

  private static void bindAll(ConfigMap map, Invocation call) {
    map.entries()
        .forEach((name, entry) ->
            bind(
                key(CONSTANT, name),
                entry.conditional() ? AbstractValue.opaque() : entry.value(),
                call));
  }

  private static void bind(String key, AbstractValue value, Invocation call) {
    call.state().singleton(BINDINGS).ifPresent(id -> call.state().setAttribute(id, key, value));
  }
}
