package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The handles that a container injects in place of a bean.
 *
 * <p>Sources: {@code Provider} of Jakarta Inject and Guice, {@code ObjectProvider} and {@code
 * ObjectFactory} of Spring, {@code Instance} of CDI, {@code BeanProvider} of Micronaut, and {@code
 * Lazy} of Dagger.
 */
public final class Providers implements LibrarySemantics {
  private static final Set<String> NAMES =
      Set.of("Provider", "ObjectProvider", "ObjectFactory", "Instance", "BeanProvider", "Lazy");

  /**
   * Returns what is injected for the type {@code wanted}: the bean that {@code beans} finds, in a
   * provider if one is asked for.
   */
  public static Optional<AbstractValue> inject(
      TypeName wanted,
      TypeSymbol owner,
      State state,
      Function<TypeName, Optional<AbstractValue>> beans) {
    if (!NAMES.contains(wanted.simpleName())
        || wanted.arguments().size() != 1
        || owner.resolve(wanted).symbol().isPresent()) {
      return beans.apply(wanted);
    }
    return beans
        .apply(wanted.arguments().get(0))
        .map(bean ->
            state.reference(
                new LibraryObject(
                    owner.resolve(wanted), Optional.empty(), Map.of(FixedSuppliers.VALUE, bean))));
  }

  @Override
  public boolean concerns(String type, String method) {
    return NAMES.contains(Words.afterLastDot(type));
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    Optional<AbstractValue> bean = call.receiverAttribute(FixedSuppliers.VALUE);
    return switch (call.method()) {
      case "get", "getObject", "getIfAvailable", "getIfUnique" -> bean;
      case "ifAvailable", "ifUnique", "ifPresent" ->
          bean.flatMap(known ->
              call.argument(0)
                  .map(callback ->
                      call.engine()
                          .run(
                              callback,
                              List.of(known),
                              call.state(),
                              call.frame(),
                              Engine.Timing.IN_PLACE)));
      default -> Optional.empty();
    };
  }
}
