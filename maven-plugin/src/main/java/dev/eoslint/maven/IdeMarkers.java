package dev.eoslint.maven;

import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.WatchedPaths;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.JarPlaces;
import dev.eoslint.reports.MavenConsoleLines;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.codehaus.plexus.util.Scanner;
import org.sonatype.plexus.build.incremental.BuildContext;
import org.sonatype.plexus.build.incremental.DefaultBuildContext;

/**
 * Shows the findings of one module as markers, when an IDE runs the goal. Eclipse's m2e builds each
 * module alone, after every save, and removes markers only before a full build.
 */
final class IdeMarkers {

  private static final String POM = "pom.xml";

  private final BuildContext context;
  private final Path module;
  private final String markedKey;
  private final String doneKey;

  /**
   * Creates the markers of one execution.
   *
   * @param module the folder of the module as the IDE knows it, with any symbolic links
   */
  IdeMarkers(BuildContext context, Path module, String execution) {
    this.context = context;
    this.module = module;
    this.markedKey = "eoslint.marked." + execution;
    this.doneKey = "eoslint.done." + execution;
  }

  /** Maven's own context would only print each marker, which the log already does. */
  static boolean areShownBy(BuildContext context) {
    return !(context instanceof DefaultBuildContext);
  }

  /** Replaces the markers, unless nothing that eoslint reads has changed in the module. */
  void update(Run run) throws MojoExecutionException {
    if (context.isIncremental()
        && Objects.equals(context.getValue(doneKey), true)
        && !hasChanged()) {
      return;
    }
    context.setValue(doneKey, false);
    LintResult result = run.result();
    possiblyMarked().forEach(context::removeMessages);
    context.setValue(markedKey, mark(result).toArray(File[]::new));
    context.setValue(doneKey, true);
  }

  /** Markers outlast a restart of Eclipse, but the list of their files does not. */
  private Stream<File> possiblyMarked() {
    if (context.getValue(markedKey) instanceof File[] marked) {
      return Stream.of(marked);
    }
    Scanner all = context.newScanner(module.toFile(), /* ignoreDelta= */ true);
    all.addDefaultExcludes();
    return files(all).map(name -> FileNames.resolve(module, name).toFile());
  }

  private Set<File> mark(LintResult result) throws MojoExecutionException {
    List<Marker> markers =
        Stream.concat(
                result.inReadingOrder().stream().map(Marker::of),
                new MavenConsoleLines(result).gapsToWarnOf().stream().map(Marker::of))
            .map(Marker::inProject)
            .toList();
    Path realModule = realModule();
    Set<File> marked = new HashSet<>();
    for (Marker marker : markers) {
      Site site = marker.site();
      Path real =
          site.file().equals(".")
              ? realModule.resolve(POM)
              : FileNames.resolve(result.root(), site.file());
      Path file = module.resolve(realModule.relativize(real));
      if (real.startsWith(realModule) && isOwn(file)) {
        context.addMessage(
            file.toFile(),
            site.startLine(),
            site.startColumn(),
            marker.text(),
            marker.severity(),
            null);
        marked.add(file.toFile());
      }
    }
    return marked;
  }

  private boolean hasChanged() {
    return Stream.of(context.newScanner(module.toFile()), context.newDeleteScanner(module.toFile()))
        .flatMap(IdeMarkers::files)
        .map(name -> FileNames.resolve(module, name))
        .filter(file -> WatchedPaths.mayBeRead(file) || file.endsWith(BaselineFile.NAME))
        .anyMatch(file -> isOwn(file) && foldersAbove(file).noneMatch(WatchedPaths::isSkipped));
  }

  private static Stream<String> files(Scanner scanner) {
    scanner.scan();
    return Stream.of(scanner.getIncludedFiles());
  }

  /** A module inside this one is a project of its own in the IDE, with its own markers. */
  private boolean isOwn(Path file) {
    return foldersAbove(file).noneMatch(folder -> Disk.exists(folder.resolve(POM)));
  }

  private Stream<Path> foldersAbove(Path file) {
    return Stream.iterate(file, path -> !path.equals(module), Path::getParent).skip(1);
  }

  private Path realModule() throws MojoExecutionException {
    try {
      return Disk.realPath(module);
    } catch (IOException unreadable) {
      throw new MojoExecutionException(
          "The folder of the module cannot be read: " + unreadable.getMessage(), unreadable);
    }
  }

  /** Analyzes the module. */
  @FunctionalInterface
  interface Run {
    LintResult result() throws MojoExecutionException;
  }

  /** The build API knows no severity below warning, so advisory gaps get no marker. */
  private record Marker(Site site, int severity, String text) {

    static Marker of(Finding finding) {
      String fix = finding.fix().isEmpty() ? "" : "Fix: " + Commands.MAVEN.inFix(finding.fix());
      return new Marker(
          finding.site(),
          finding.severity() == Severity.ERROR
              ? BuildContext.SEVERITY_ERROR
              : BuildContext.SEVERITY_WARNING,
          words(finding.message(), finding.why(), fix, "[" + finding.rule() + "]"));
    }

    static Marker of(CoverageGap gap) {
      return new Marker(
          gap.site(),
          BuildContext.SEVERITY_WARNING,
          words("Not checked:", gap.reason(), gap.remedy()));
    }

    /** An IDE marks only the files of a project, so the POM stands for the jars that it brings. */
    Marker inProject() {
      return JarPlaces.folderOf(site)
          .map(folder ->
              new Marker(
                  Site.startOf(folder + POM),
                  severity,
                  site.library().isPresent() ? site + ": " + text : text))
          .orElse(this);
    }

    private static String words(String... parts) {
      return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }
  }
}
