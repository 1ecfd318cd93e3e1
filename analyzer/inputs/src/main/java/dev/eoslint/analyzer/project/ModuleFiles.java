package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a tree by the modules that own them. */
public final class ModuleFiles {
  private final SourceTree sources;
  private final Map<ApplicationModule, List<SourceFile>> byModule;

  /** Assigns each file to the innermost module around it. */
  public ModuleFiles(SourceTree sources, Modules modules) {
    this(
        sources,
        sources.files().stream()
            .collect(Collectors.groupingBy(file -> modules.owning(file.path()))));
  }

  private ModuleFiles(SourceTree sources, Map<ApplicationModule, List<SourceFile>> byModule) {
    this.sources = sources;
    this.byModule = byModule;
  }

  /** Returns the same assignment, whose trees are made from a view of the original one. */
  public ModuleFiles readingFrom(SourceTree view) {
    return new ModuleFiles(view, byModule);
  }

  /** Returns the files of {@code modules}: in their order, and then by path. */
  public Stream<SourceFile> of(List<ApplicationModule> modules) {
    return modules.stream().flatMap(module -> byModule.getOrDefault(module, List.of()).stream());
  }

  /** Returns a tree of only the files of {@code modules}. */
  public SourceTree treeOf(List<ApplicationModule> modules) {
    return sources.restrictedTo(of(modules).toList());
  }
}
