package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.source.ClassPathRecord;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Gives a run without a build tool the jars that the last build has used, so that both agree. */
final class RecordedClassPaths {

  private static final String OUTDATED =
      "The jars of %s were not read, since the list that the last build has left is out of date. Run the build again.";

  private RecordedClassPaths() {}

  /**
   * Returns the jars by the folder of their module.
   *
   * @param builtIn the root in which the build has run
   * @param notes is told of the modules whose record cannot be used
   */
  static Map<String, List<Path>> of(Project project, Path builtIn, Consumer<Notice> notes) {
    Map<String, List<Path>> jars = new HashMap<>();
    int outdated = 0;
    for (String module : project.buildFiles().moduleFolders()) {
      Path folder = FileNames.resolve(builtIn, module);
      ClassPathRecord.of(folder).ifPresent(found -> jars.put(module, found.jars()));
      if (!jars.containsKey(module) && ClassPathRecord.existsIn(folder)) {
        outdated++;
      }
    }
    if (outdated > 0) {
      String modules = outdated == 1 ? "1 module" : outdated + " modules";
      notes.accept(Notice.prominent(LintRun.NO_FILE, OUTDATED.formatted(modules)));
    }
    return jars;
  }
}
