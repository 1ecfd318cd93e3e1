package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.coverage.UnsupportedCode;
import dev.eoslint.analyzer.kotlin.CompiledKotlin;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Gives the analysis the compiled Kotlin of a project as Java, and moves its results back to the
 * Kotlin files.
 */
final class KotlinReading {
  private final SourceTree written;
  private final CompiledKotlin kotlin;
  private final SourceTree sources;

  KotlinReading(Project project, ReadOptions options, Supplier<TriggerWords> triggerWords) {
    this.written = project.sources();
    this.kotlin = CompiledKotlin.find(project, options.classes(), options.cache().kotlin);
    this.sources = kotlin.isEmpty() ? written : kotlin.asJava(triggerWords.get());
  }

  /** Returns the tree to analyze. */
  SourceTree sources() {
    return sources;
  }

  String sourceOf(String path) {
    return kotlin.sourceOf(path);
  }

  /** Returns the files of the analyzed tree that stand for some of the project's. */
  List<SourceFile> inPlaceOf(List<SourceFile> files) {
    if (kotlin.isEmpty()) {
      return files;
    }
    Set<String> paths = files.stream().map(SourceFile::path).collect(Collectors.toSet());
    return sources.files().stream().filter(file -> paths.contains(sourceOf(file.path()))).toList();
  }

  /**
   * Returns the result of the analysis in terms of the project's own files.
   *
   * @param parsed the Java files that it has read
   */
  ReadApplication finish(Set<String> parsed, List<SourceFile> reported, ReadApplication read) {
    // A class whose only Kafka code could not be decompiled gives no reason to parse it.
    Set<String> needed = new HashSet<>(parsed);
    inPlaceOf(reported).stream()
        .filter(SourceFile::matters)
        .forEach(file -> needed.add(file.path()));
    Set<CoverageGap> gaps = new TreeSet<>(read.gaps());
    gaps.addAll(kotlin.gaps(needed));
    List<Notice> notices = new ArrayList<>();
    if (!kotlin.isEmpty()) {
      gaps.addAll(UnsupportedCode.gaps(sources, this::isTranslated));
    }
    for (Notice notice : read.notices()) {
      if (notice.isFault() || !isTranslated(notice.site().file())) {
        notices.add(notice);
      } else if (notice.level() == Notice.Level.INCOMPLETE) {
        // Users cannot mend Java that they have not written, so it fails no run.
        gaps.add(CompiledKotlin.unreadable(notice.site(), "this function"));
      }
    }
    Results moved =
        kotlin.inKotlin(
            new Results(read.application(), notices, List.copyOf(gaps), read.endpoints()));
    return new ReadApplication(
        moved.application(),
        read.units().andThen(kotlin::inKotlin),
        List.copyOf(new TreeSet<>(moved.notices())),
        List.copyOf(new TreeSet<>(moved.gaps())),
        moved.endpoints(),
        read.analyzedFiles(),
        read.usesKafka(),
        kotlin.isEmpty() ? read.withLibraries() : written.withLibrariesOf(read.withLibraries()),
        read.lacksLibraries(),
        kotlin.readFiles(),
        kotlin.outdatedFiles(),
        read.newerReleases(),
        read.unattached());
  }

  private record Results(
      KafkaApplication application,
      List<Notice> notices,
      List<CoverageGap> gaps,
      List<Endpoint> endpoints) {}

  private boolean isTranslated(String path) {
    return !sourceOf(path).equals(path);
  }
}
