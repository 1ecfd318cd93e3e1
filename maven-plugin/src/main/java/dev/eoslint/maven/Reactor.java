package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ResolvedModule;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The modules of the build, and which of them reports what.
 *
 * @param modules all modules in build order, also those that are not built this time
 * @param resolved their source roots and dependencies
 * @param parentFolders the folders of the local parent POMs of the project that Maven started in
 */
record Reactor(List<BuildModule> modules, List<ResolvedModule> resolved, List<Path> parentFolders)
    implements Serializable {

  /** The innermost module comes first; of several in one folder, the one that does the most. */
  private static final Comparator<BuildModule> INNERMOST_FIRST =
      Comparator.comparingInt((BuildModule module) -> -module.folder().getNameCount())
          .thenComparing(BuildModule::role);

  Reactor {
    modules = List.copyOf(modules);
    resolved = List.copyOf(resolved);
    parentFolders = List.copyOf(parentFolders);
  }

  /** Returns the folders of all modules. */
  List<Path> folders() {
    return modules.stream().map(BuildModule::folder).distinct().toList();
  }

  /** Returns the outermost folders of the modules whose findings this build reports. */
  List<Path> reportedFolders() {
    Set<Path> all =
        modules.stream()
            .filter(module -> module.role() != BuildModule.Role.KEEPS_SILENT)
            .map(BuildModule::folder)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(folder -> all.stream().filter(folder::startsWith).count() == 1)
        .sorted()
        .toList();
  }

  /**
   * Returns the module that reports on {@code file}: the innermost one that the file lies in. When
   * that one does not know the goal, the first module that runs the goal speaks for it.
   *
   * @param file absolute path
   * @return empty when the module skips the goal or is not built, or the file lies in no module
   */
  Optional<BuildModule> reporterOf(Path file) {
    return holderOf(file).flatMap(this::speakerFor);
  }

  /**
   * Returns the modules that fail on a finding: the applications that it harms, and the library
   * that holds its line. Maven gets to the library first, so a resumed build makes its jar again.
   *
   * @param harmed the folders of those applications
   */
  List<BuildModule> reportersOf(Path file, List<Path> harmed) {
    List<BuildModule> applications =
        harmed.stream().flatMap(folder -> reporterOf(folder).stream()).toList();
    Optional<BuildModule> holder =
        holderOf(file)
            .filter(module -> harmed.isEmpty() || answersForItsLine(module, applications))
            .flatMap(this::speakerFor);
    return Stream.concat(holder.stream(), applications.stream()).distinct().toList();
  }

  private boolean answersForItsLine(BuildModule holder, List<BuildModule> applications) {
    if (applications.isEmpty()) {
      // An unharmed application must not fail for a library that lacks the goal.
      return holder.kind() == BuildModule.Kind.REQUESTED
          && speakerFor(holder)
              .filter(speaker ->
                  speaker.equals(holder) || speaker.kind() == BuildModule.Kind.AGGREGATOR)
              .isPresent();
    }
    // Kotlin code that is still to be compiled may refute the finding.
    return holder.kind() != BuildModule.Kind.AGGREGATOR
        && holder.role() == BuildModule.Role.REPORTS
        && !applications.stream().allMatch(BuildModule::awaitsKotlin);
  }

  private Optional<BuildModule> holderOf(Path file) {
    return modules.stream().filter(module -> module.contains(file)).min(INNERMOST_FIRST);
  }

  /** Returns the modules that run the goal, in build order. */
  List<BuildModule> reporters() {
    return modules.stream().filter(module -> module.role() == BuildModule.Role.REPORTS).toList();
  }

  /** Returns the module that reports what is about no single file. */
  Optional<BuildModule> firstReporter() {
    return reporters().stream().findFirst();
  }

  private Optional<BuildModule> speakerFor(BuildModule owner) {
    return switch (owner.role()) {
      case REPORTS -> Optional.of(owner);
      case LEAVES_TO_OTHERS -> firstReporter();
      case KEEPS_SILENT -> Optional.empty();
    };
  }
}
