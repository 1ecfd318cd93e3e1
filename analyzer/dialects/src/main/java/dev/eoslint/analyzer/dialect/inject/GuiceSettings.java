package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Injects the constants, maps and settings objects that the Guice modules of the project bind. If
 * several modules bind a key, it has any of their values.
 */
final class GuiceSettings implements FrameworkModel {
  private static final Set<String> MAPS = Set.of("java.util.Map", "java.util.Properties");

  private final JavaProject project;
  private final Map<MethodSymbol, Map<String, AbstractValue>> bound = new LinkedHashMap<>();
  private @Nullable List<MethodSymbol> modules;
  private boolean running;

  GuiceSettings(JavaProject project) {
    this.project = project;
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    if (running || !isInjected(variable, owner) || modules().isEmpty()) {
      return Optional.empty();
    }
    Execution at = new Execution(state, frame, engine).atStartup();
    String qualifier = qualifierOf(variable, owner);
    return Providers.inject(
        variable.type(),
        owner,
        state,
        wanted -> boundTo(GuiceBinder.key(kindOf(owner.resolve(wanted)), qualifier), at));
  }

  private static boolean isInjected(Variable variable, TypeSymbol owner) {
    return variable.annotations().stream().anyMatch(each -> each.simpleName().equals("Inject"))
        || owner.declaration().methods().stream()
            .filter(method -> method.hasAnnotation("Inject") || method.hasAnnotation("Provides"))
            .anyMatch(method -> method.parameters().contains(variable));
  }

  private static String kindOf(JavaType type) {
    if (MAPS.contains(type.name())) {
      return GuiceBinder.MAP;
    }
    return LibraryName.PLAIN_PROPERTY_TYPE.matches(type.name())
        ? GuiceBinder.CONSTANT
        : type.name();
  }

  /** Returns the name in {@code @Named}, the class of another qualifier, or the empty text. */
  private static String qualifierOf(Variable variable, TypeSymbol owner) {
    return variable.annotations().stream()
        .filter(each -> !LibraryName.NON_QUALIFYING_ANNOTATION.matches(each.simpleName()))
        .findFirst()
        .map(each ->
            AnnotationValue.of(each, "value", owner)
                .flatMap(AnnotationValue::text)
                .or(() -> owner.resolveName(each.name()).map(JavaType::name))
                .orElseGet(each::name))
        .orElse("");
  }

  private Optional<AbstractValue> boundTo(String key, Execution at) {
    List<AbstractValue> values = new ArrayList<>();
    for (MethodSymbol module : modules()) {
      AbstractValue known = bound.computeIfAbsent(module, first -> tried(module, at)).get(key);
      if (known instanceof AbstractValue.Reference) {
        // An object exists only in the execution that has run its module.
        AbstractValue bindings =
            at.singleton("bindings of " + module.owner().qualifiedName(), () -> run(module, at));
        values.add(at.attribute(bindings, key).orElseGet(AbstractValue::opaque));
      } else if (known != null) {
        values.add(
            known instanceof AbstractValue.Scalar
                ? AbstractValue.of(known.asValue())
                : AbstractValue.opaque());
      }
    }
    return values.stream()
        .reduce(AbstractValue::join)
        .filter(value -> !(value instanceof AbstractValue.Opaque));
  }

  /** Returns what {@code module} binds, but for clients, which other beans may have used before. */
  private Map<String, AbstractValue> tried(MethodSymbol module, Execution at) {
    State trial = at.state().fork();
    AbstractValue bindings = run(module, new Execution(trial, at.frame(), at.engine()));
    Map<String, AbstractValue> values = new LinkedHashMap<>();
    trial.object(bindings, LibraryObject.class).ifPresent(all -> values.putAll(all.attributes()));
    values.values().removeIf(value -> Sources.holdsClient(value, trial));
    return values;
  }

  private AbstractValue run(MethodSymbol module, Execution at) {
    State state = at.state();
    int id =
        state.allocate(
            new LibraryObject(JavaType.library(GuiceBinder.MODULE), Optional.empty(), Map.of()));
    state.rememberSingleton(GuiceBinder.BINDINGS, id);
    running = true;
    try {
      at.engine()
          .invoke(
              module,
              at.engine().singleton(module.owner(), state),
              module.parameterTypes().map(AbstractValue::ofType).toList(),
              state,
              at.frame(),
              module.declaration().nameSite());
    } finally {
      running = false;
    }
    return new AbstractValue.Reference(id);
  }

  private List<MethodSymbol> modules() {
    if (modules == null) {
      modules =
          project.filesContaining("com.google.inject").stream()
              .filter(file -> !file.test() && project.contentOf(file).contains("configure"))
              .flatMap(file -> project.typesIn(file).stream())
              .filter(type ->
                  type.superTypeNames().contains(GuiceBinder.ABSTRACT_MODULE)
                      || type.superTypeNames().contains(GuiceBinder.MODULE))
              .flatMap(type -> type.declaredMethods(method -> method.name().equals("configure")))
              .toList();
    }
    return modules;
  }
}
