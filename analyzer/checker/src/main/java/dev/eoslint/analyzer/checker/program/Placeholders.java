package dev.eoslint.analyzer.checker.program;

import java.util.Map;

/**
 * Which parameter of an SQL statement goes with which column. A parameter is given by its position
 * from 1, or by its name.
 *
 * @param values the columns that the statement sets to a parameter
 * @param keys the columns that its condition compares with one
 * @param count the number of its question marks
 */
public record Placeholders(Map<String, String> values, Map<String, String> keys, int count) {

  /** Those of a statement that is not known to write or select its rows by parameters alone. */
  public static final Placeholders NONE = new Placeholders(Map.of(), Map.of(), 0);
}
