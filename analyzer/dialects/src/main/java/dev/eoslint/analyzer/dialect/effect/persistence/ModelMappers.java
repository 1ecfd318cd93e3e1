package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** {@code ModelMapper.map}, which leaves the id of a new entity unset if the source has none. */
public record ModelMappers(EntityMappings mappings) implements ThirdPartySemantics {
  private static final String MAPPER = "org.modelmapper.ModelMapper";

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(MAPPER);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (!call.calls(MAPPER, "map")) {
      return Optional.empty();
    }
    AbstractValue source = call.argumentOrOpaque(0);
    return call.argument(1)
        .flatMap(AbstractValue::text)
        .map(call.frame().type()::named)
        .flatMap(JavaType::symbol)
        .filter(target ->
            hasNullIdentifier(source, target, call.state())
                || call.state()
                    .projectTypeOf(source)
                    .or(() ->
                        source
                            .typeIfOpaque()
                            .flatMap(JavaType::declaration)
                            .filter(type -> !type.isInterface()))
                    .filter(type -> lacksIdentifier(type, target))
                    .isPresent())
        .map(target ->
            call.state().reference(new Instance(target, Map.of(), Optional.of(call.site()))));
  }

  private boolean hasNullIdentifier(AbstractValue source, TypeSymbol target, State state) {
    return mappings
        .of(target)
        .identifierField()
        .flatMap(id ->
            state
                .object(source, Instance.class)
                .filter(made -> made.isCreated() && made.type().field(id).isPresent())
                .map(made -> made.fields().getOrDefault(id, new AbstractValue.Null()))
                .or(() -> PlainObjects.replacement(source, id, state)))
        .filter(AbstractValue.Null.class::isInstance)
        .isPresent();
  }

  /** The default strategy matches parts of names, so {@code orderId} can end up in {@code id}. */
  private boolean lacksIdentifier(TypeSymbol source, TypeSymbol target) {
    return mappings
        .of(target)
        .identifierField()
        .map(id -> id.toLowerCase(Locale.ROOT))
        .filter(id ->
            source.ancestry().stream()
                .flatMap(type -> type.declaration().fields().stream())
                .noneMatch(field -> field.name().toLowerCase(Locale.ROOT).contains(id)))
        .isPresent();
  }
}
