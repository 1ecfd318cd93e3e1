package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges the save of an entity through a repository or service whose code is not read. That it is
 * an upsert is a guess from its name, so no answer clears the call.
 */
public record UnreadSaves(EntityMappings mappings) implements LibrarySemantics {

  /** The row that a retry seems to write. */
  public enum Row {
    SAME,
    ANOTHER
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return Optional.empty();
  }

  /** Returns nothing for any other call, or if the entity does not show it. */
  public Optional<Row> rowOfRetry(Invocation call) {
    if (call.arguments().size() != 1) {
      return Optional.empty();
    }
    AbstractValue entity = EntityWrites.entityIn(call.arguments().get(0), call);
    return call.state()
        .projectTypeOf(entity)
        .filter(mappings::isEntity)
        .or(() -> entityOfReceiver(call))
        .filter(type ->
            LibraryName.UPSERTING_METHOD.matches(call.method().replace(type.displayName(), "")))
        .flatMap(type -> rowOfRetry(entity, type, call));
  }

  private Optional<Row> rowOfRetry(AbstractValue entity, TypeSymbol type, Invocation call) {
    WrittenEntity written =
        new WrittenEntity(
            entity,
            Optional.of(JavaType.of(type)),
            StoreClient.OTHER,
            /* persists= */ false,
            mappings,
            call);
    if (written.getsNewIdentifier()) {
      return Optional.of(Row.ANOTHER);
    }
    // What was read from a store may hold the changes of the first attempt.
    ValueOrigins content = ValueOrigins.ofContent(entity, call.state());
    return content.parts().contains(Origin.RECORD)
            && !content.parts().contains(Origin.STORED)
            && written.hasIdentifierOfRecord()
        ? Optional.of(Row.SAME)
        : Optional.empty();
  }

  /** Returns the entity among the type arguments of the receiver, or of its unread base class. */
  private Optional<TypeSymbol> entityOfReceiver(Invocation call) {
    return call.type().stream()
        .flatMap(type -> Stream.concat(Stream.of(type), TypeArguments.unreadParentsOf(type)))
        .flatMap(type -> type.arguments().stream())
        .flatMap(argument -> argument.symbol().stream())
        .filter(mappings::isEntity)
        .findFirst();
  }
}
