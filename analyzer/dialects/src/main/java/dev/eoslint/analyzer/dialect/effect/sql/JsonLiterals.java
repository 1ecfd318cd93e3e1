package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import java.util.regex.Pattern;

/** Keeps the difference between a JSON object and an array, which the token of a text loses. */
@TextParser
final class JsonLiterals {
  static final String OBJECT = "jsonb_build_object";
  static final String ARRAY = "jsonb_build_array";

  private static final Pattern OBJECTS = Pattern.compile("(?i)'\\{[^']*+'(?=\\s*+::\\s*+jsonb)");
  private static final Pattern ARRAYS =
      Pattern.compile("(?i)'\\[]'|'\\[[^']*+'(?=\\s*+::\\s*+jsonb)");

  private JsonLiterals() {}

  /** Returns {@code sql} with each JSON literal replaced by the call that builds its kind. */
  static String asCalls(String sql) {
    return ARRAYS.matcher(OBJECTS.matcher(sql).replaceAll(OBJECT + "()")).replaceAll(ARRAY + "()");
  }
}
