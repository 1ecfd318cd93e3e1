package dev.eoslint.analyzer.analysis;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.library.Jars;
import dev.eoslint.analyzer.library.LibraryCache;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.AnalysisUnits;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.LibraryFile;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the files of the applications' libraries to a tree, each in the folder of its application.
 */
final class LibraryReading implements AutoCloseable {
  private final Jars jars;
  private final Map<ApplicationModule, LibrarySelection> selections = new LinkedHashMap<>();
  private final Map<String, LibraryBudget.Share> dropped = new TreeMap<>();
  private final List<CoverageGap> pastBudget = new ArrayList<>();
  private SourceTree tree;

  LibraryReading(
      ClassPaths classPaths,
      Jars.Kept kept,
      SourceTree sources,
      Modules modules,
      ModuleFiles files,
      List<SourceFile> reported) {
    this.jars = new Jars(new LibraryCache(classPaths.cache()), kept);
    this.tree = sources;
    if (classPaths.ofModules().isEmpty() && classPaths.common().isEmpty()) {
      return;
    }
    Set<ApplicationModule> selected =
        reported.stream().map(file -> modules.owning(file.path())).collect(Collectors.toSet());
    for (AnalysisUnit unit : AnalysisUnits.of(modules)) {
      List<Path> listed = classPaths.of(unit, !Collections.disjoint(selected, unit.members()));
      if (unit.kind() == AnalysisUnit.Kind.APPLICATION && !listed.isEmpty()) {
        selections.put(
            unit.main(),
            new LibrarySelection(
                unit.main(),
                jars.classPath(listed),
                jars,
                files.treeOf(unit.classPath()),
                classPaths.declared()));
      }
    }
    add(selections.values().stream().map(LibrarySelection::initial));
  }

  /** Returns the sources with the libraries that have been chosen so far. */
  SourceTree tree() {
    return tree;
  }

  Map<ApplicationModule, ClassPath> classPaths() {
    return selections.entrySet().stream()
        .collect(
            Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> each.getValue().classPath()));
  }

  /**
   * Adds the libraries that got the records of the applications, and returns whether there are new
   * ones.
   */
  boolean addRecipients(Collection<UnitFacts> units) {
    boolean added =
        add(
            units.stream()
                .flatMap(unit -> unit.unseenTypes().entrySet().stream())
                .flatMap(each ->
                    Stream.ofNullable(selections.get(each.getKey()))
                        .map(selection -> selection.declaring(each.getValue()))));
    if (added) {
      drop(
          units.stream()
              .flatMap(unit -> unit.unseenTypes().entrySet().stream())
              .flatMap(each -> certainOverrun(each.getKey(), each.getValue()).stream())
              .toList());
    }
    return added;
  }

  /** If the called classes and their supertypes alone are too much, no analysis need show it. */
  private Optional<LibraryBudget.Overrun> certainOverrun(
      ApplicationModule application, Set<String> called) {
    LibrarySelection selection = selections.get(application);
    if (selection == null || called.isEmpty()) {
      return Optional.empty();
    }
    SourceTree visible = selection.viewOf(tree);
    LibraryBudget budget = new LibraryBudget(visible);
    called.stream()
        .flatMap(type -> selection.classPath().lineageOf(type).stream())
        .sorted()
        .flatMap(type ->
            visible.javaFilesNamed(Words.afterLastDot(type)).stream()
                .filter(
                    file -> file.packageInLibrary().equals(Optional.of(ClassPath.packageOf(type)))))
        .forEach(budget::count);
    return budget.overrun();
  }

  /** Leaves out the jars that units had no budget for, and returns whether there are any. */
  boolean dropOverruns(Collection<UnitFacts> units) {
    List<LibraryBudget.Overrun> overruns =
        units.stream().flatMap(unit -> unit.overrun().stream()).toList();
    drop(overruns);
    return !overruns.isEmpty();
  }

  private void drop(List<LibraryBudget.Overrun> overruns) {
    for (LibraryBudget.Overrun overrun : overruns) {
      // The second time all go, so that the analysis is not repeated for each of many jars.
      List<String> jarsLeftOut = hasHappenedBefore(overrun) ? overrun.jars() : overrun.heaviest();
      jarsLeftOut.forEach(jar -> dropped.put(jar, overrun.share()));
      pastBudget.add(gapOf(overrun, jarsLeftOut.size() - 1));
    }
    if (!overruns.isEmpty()) {
      tree = tree.without(file -> file.jar().filter(dropped::containsKey).isPresent());
    }
  }

  private boolean hasHappenedBefore(LibraryBudget.Overrun overrun) {
    String application = Folders.parent(overrun.heaviest().get(0));
    return dropped.entrySet().stream()
        .anyMatch(jar ->
            jar.getValue() == overrun.share() && Folders.parent(jar.getKey()).equals(application));
  }

  @CanIgnoreReturnValue
  private boolean add(Stream<Map<String, LibraryFile>> files) {
    Map<String, LibraryFile> all = new TreeMap<>();
    files.forEachOrdered(all::putAll);
    if (!all.isEmpty()) {
      tree = tree.withLibraries(all, ApplicationReader.triggerWords());
    }
    return !all.isEmpty();
  }

  List<CoverageGap> gaps() {
    return Stream.concat(
            selections.values().stream().flatMap(LibrarySelection::gaps), pastBudget.stream())
        .toList();
  }

  /** The calls into another jar have gaps of their own, but a starter acts without being called. */
  private static CoverageGap gapOf(LibraryBudget.Overrun overrun, int others) {
    String jar = overrun.heaviest().get(0);
    LibraryBudget.Share share = overrun.share();
    return new CoverageGap(
        Site.startOf(jar),
        share == LibraryBudget.Share.KAFKA
            ? CoverageGap.Kind.UNREADABLE_FILE
            : CoverageGap.Kind.ANALYSIS_LIMIT,
        "The library '%s' is past the budget of %s KiB of classes, so calls into it%s count as unseen code."
            .formatted(
                Folders.name(jar),
                share.kibibytes,
                others == 0 ? "" : " and into %s more of the jars".formatted(others)),
        "Declare what its calls do under 'effects' in .eoslint.yml, or review them yourself.");
  }

  @Override
  public void close() {
    jars.close();
  }
}
