package dev.eoslint.analyzer.dialect.spi;

import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Set;

/**
 * A part of a module that its framework configures separately.
 *
 * @param foreign the code that only other parts run
 * @param programs the classes that start it; parts without one in common share no process
 */
public record ModulePart(Set<SourceFile> foreign, List<String> programs) {
  public static final ModulePart WHOLE = new ModulePart(Set.of(), List.of());
}
