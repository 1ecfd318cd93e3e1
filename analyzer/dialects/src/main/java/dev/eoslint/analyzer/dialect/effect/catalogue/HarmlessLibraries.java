package dev.eoslint.analyzer.dialect.effect.catalogue;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.Set;

/** The libraries whose calls have no effect outside the process that a verdict is about. */
public record HarmlessLibraries(List<String> harmless, List<String> exceptions) {

  private static final String RESOURCE = "without-effects.txt";

  private static final Set<String> ON_DEMAND =
      Set.copyOf(DataTable.lines(HarmlessLibraries.class, "harmless-types.txt"));

  /** Returns whether this is a harmless type that an import of its whole package can mean. */
  public static boolean isImportedOnDemand(String type) {
    return ON_DEMAND.contains(type);
  }

  public static HarmlessLibraries load() {
    return read(RESOURCE);
  }

  /** Returns the annotations that are modeled, or that change nothing about a call. */
  public static HarmlessLibraries annotations() {
    return read("known-annotations.txt");
  }

  private static HarmlessLibraries read(String resource) {
    List<String> lines = DataTable.lines(HarmlessLibraries.class, resource);
    return new HarmlessLibraries(
        lines.stream().filter(line -> !line.startsWith("!")).toList(),
        lines.stream()
            .filter(line -> line.startsWith("!"))
            .map(line -> line.substring(1))
            .toList());
  }

  public boolean contains(String type) {
    return harmless.stream().anyMatch(type::startsWith)
        && exceptions.stream().noneMatch(type::startsWith);
  }
}
