package dev.eoslint.analyzer.dialect.effect.mapper;

import java.util.Map;
import java.util.Optional;

/** The {@code <sql>} fragments of a mapper file. Bounds what nested includes expand to. */
final class Fragments {

  private static final int MAX_EXPANSION = 16 << 20;

  private final Map<String, SqlPart.Element> byId;
  private long expansion;

  Fragments(Map<String, SqlPart.Element> byId) {
    this.byId = Map.copyOf(byId);
  }

  Optional<SqlPart.Element> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Counts a piece of expanded SQL, even an empty one, and returns it. */
  String counted(String sql) {
    expansion += sql.length() + 1;
    if (expansion > MAX_EXPANSION) {
      throw new MapperLimitException("expands to more than " + (MAX_EXPANSION >> 20) + " MiB");
    }
    return sql;
  }
}
