package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the loaded row in which an object is stored: an entity, or a part of one, such as an
 * embeddable, the value of a JSON column or a nested document. The fields of a part count as
 * columns of that row.
 */
final class EntityParts {

  /**
   * Where the fields of an object are stored.
   *
   * @param row the query that has loaded the entity
   * @param prefix the fields that lead from the entity to the object, each followed by a dot
   */
  record Holder(Check row, TypeSymbol entity, String prefix) {
    Check column(String field, Check.Kind kind) {
      return row.ofColumn(prefix + field, kind);
    }
  }

  /** A column that the code has read, with its declared type. */
  private record Read(Holder owner, JavaType type) {}

  /** Bounds the columns of a part that holds one of its own type. */
  private static final int DEEPEST = 4;

  private final EntityMappings mappings;
  private final Map<Check, Read> reads = new HashMap<>();

  EntityParts(EntityMappings mappings) {
    this.mappings = mappings;
  }

  void read(Check column, Holder owner, TypeSymbol.FieldSymbol field) {
    reads.put(column, new Read(owner, field.type()));
  }

  /** Returns the holder of a column that the code has read. */
  Optional<Holder> ownerOf(Check column) {
    return Optional.ofNullable(reads.get(column)).map(Read::owner);
  }

  Optional<Holder> holderOf(AbstractValue object, State state) {
    TypeSymbol type = object.typeIfOpaque().flatMap(JavaType::symbol).orElse(null);
    if (type == null) {
      return Optional.empty();
    }
    return queryOf(object, state)
        .map(row -> new Holder(row, type, ""))
        .or(() -> holderOfPart(object, type, state));
  }

  /** Returns the query that loaded an entity: the last one, as earlier ones only gave its key. */
  Optional<Check> queryOf(AbstractValue entity, State state) {
    Optional<TypeSymbol> type = entity.typeIfOpaque().flatMap(JavaType::symbol);
    if (type.isEmpty()) {
      return Optional.empty();
    }
    return Checks.among(entity.sources(), state).stream()
        .filter(check -> check.column().isEmpty())
        .reduce((earlier, later) -> later)
        .filter(query -> mappings.isEntity(type.get()));
  }

  private Optional<Holder> holderOfPart(AbstractValue part, TypeSymbol type, State state) {
    Optional<Holder> holder = Optional.empty();
    if (reads.isEmpty()) {
      return holder;
    }
    for (Check column : Checks.among(part.sources(), state)) {
      Read read = reads.get(column);
      String path = column.column().orElse("");
      if (read != null
          && path.chars().filter(each -> each == '.').count() < DEEPEST
          && classesIn(read.type).anyMatch(type.lineage()::contains)) {
        holder = Optional.of(new Holder(read.owner.row, read.owner.entity, path + "."));
      }
    }
    return holder;
  }

  /** Returns a class and those of its elements, keys and values. */
  private static Stream<TypeSymbol> classesIn(JavaType type) {
    return Stream.concat(
        type.symbol().stream(), type.arguments().stream().flatMap(EntityParts::classesIn));
  }
}
