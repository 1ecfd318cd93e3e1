package dev.eoslint.analyzer.knowledge;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Reads the tables that ship with eoslint. Each is a resource in the package of its owner. */
public final class DataTable {
  private DataTable() {}

  /** Returns the lines of a table, without blank lines and those that start with {@code #}. */
  public static List<String> lines(Class<?> owner, String name) {
    try (InputStream table = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the lines between the heading {@code [section]} and the next one, in order. */
  public static List<String> list(Class<?> owner, String name, String section) {
    return section(lines(owner, name), section);
  }

  /** The same, of a table that has been read. */
  public static List<String> section(List<String> lines, String section) {
    int heading = lines.indexOf("[" + section + "]");
    if (heading < 0) {
      throw new IllegalStateException("The table has no section " + section + ".");
    }
    return lines.stream().skip(heading + 1L).takeWhile(line -> !line.startsWith("[")).toList();
  }

  /** Returns the lines of a section. */
  public static Set<String> set(Class<?> owner, String name, String section) {
    return Set.copyOf(list(owner, name, section));
  }
}
