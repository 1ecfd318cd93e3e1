package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.engine.entry.EntryPoints;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The services that an application has on its class path, usually for their interfaces and data
 * classes. Each is analyzed as an application of its own.
 *
 * @param files tells the files of those services
 */
record OtherServices(JavaProject project, Predicate<SourceFile> files) {

  /**
   * Returns whether {@code file} runs only in the process of its own service: the chain of classes
   * that name it leads to that service's {@code main}, and to no other module. No class on the way
   * may have an annotation, by which a framework could find it.
   */
  boolean keepToThemselves(SourceFile file) {
    Set<SourceFile> seen = new HashSet<>(Set.of(file));
    Deque<SourceFile> open = new ArrayDeque<>(seen);
    boolean reachesMain = false;
    while (!open.isEmpty()) {
      SourceFile user = open.remove();
      if (!files.test(user)) {
        return false;
      }
      for (TypeSymbol type : project.typesIn(user)) {
        if (type.declaredMethods().anyMatch(EntryPoints::isMain)) {
          reachesMain = true;
        } else if (!type.declaration().annotations().isEmpty()) {
          return false;
        }
        project.filesReferringTo(type, any -> true).stream().filter(seen::add).forEach(open::add);
      }
    }
    return reachesMain;
  }
}
