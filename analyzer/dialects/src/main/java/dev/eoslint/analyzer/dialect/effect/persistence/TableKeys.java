package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.sql.ColumnTypes;
import dev.eoslint.analyzer.dialect.effect.sql.Schema;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tells whether a unique key of its table can stop an insert from being repeated. */
public final class TableKeys implements ThirdPartySemantics {
  /** How the reason ends for which an insert without a unique key is repeated. */
  static final String NO_KEY = "the schema declares no unique key on its columns";

  private final Deferred<Schema> schema;
  private final Deferred<Boolean> generated;

  /**
   * Creates the keys that the SQL scripts and change logs of {@code project} declare. A file that
   * cannot be parsed goes to {@code gaps} once a key is asked for.
   */
  public TableKeys(JavaProject project, Consumer<CoverageGap> gaps) {
    this.schema = new Deferred<>(() -> SchemaFiles.read(project, gaps));
    this.generated = new Deferred<>(() -> generatesTables(project));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return Optional.empty();
  }

  /** Returns whether the schema has a unique key within {@code columns}; none stand for all. */
  boolean hasKey(String table, List<String> columns) {
    return columns.isEmpty()
        ? schema.get().hasKey(table)
        : schema.get().hasKeyWithin(table, columns).orElse(false);
  }

  /** Returns whether the schema has the table, and no unique key within {@code columns}. */
  boolean lacksKey(String table, List<String> columns) {
    return !columns.isEmpty() && !schema.get().hasKeyWithin(table, columns).orElse(true);
  }

  /** Doubts the key that rejects a copy of {@code insert}, if it may hold only in some states. */
  void notePartialKey(Store table, Invocation insert) {
    StoreLog.doubtsGuard(
        () ->
            table.names().stream()
                .flatMap(name -> Stream.of(name, Words.dividedBy('_', name)))
                .flatMap(name -> schema.get().partialKeyOf(name).stream())
                .findFirst()
                .map(
                    "the unique index '%s' only covers the rows that meet its condition"
                        ::formatted),
        insert);
  }

  ColumnTypes columnTypes() {
    return schema.get().types();
  }

  /** Returns whether the schema has the table. */
  boolean declares(String table) {
    return schema.get().secondaryKeys(table).isPresent();
  }

  /** Returns the unique keys beside the primary one, if the schema has a table of such a name. */
  Optional<List<List<String>>> secondaryKeys(List<String> names) {
    return names.stream()
        .flatMap(name -> Stream.of(name, Words.dividedBy('_', name)))
        .flatMap(name -> schema.get().secondaryKeys(name).stream())
        .reduce((ofClass, ofAnnotation) -> ofAnnotation);
  }

  /** Returns whether Hibernate creates the tables, with the keys that annotations declare. */
  boolean areGenerated() {
    return generated.get();
  }

  private static boolean generatesTables(JavaProject project) {
    List<String> modes =
        Stream.of(FileKind.PROPERTIES, FileKind.YAML)
            .flatMap(kind -> project.sources().files(kind).stream())
            .flatMap(file -> LibraryName.DDL_AUTO_SETTING.partsOf(project.contentOf(file)))
            .toList();
    return !modes.isEmpty() && modes.stream().allMatch(LibraryName.TABLE_CREATING_MODE::matches);
  }
}
