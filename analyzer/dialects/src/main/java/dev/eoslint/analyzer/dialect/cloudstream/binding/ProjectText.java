package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The words in an application's code, including the languages that are not analyzed. */
public final class ProjectText {
  private final JavaProject project;
  private final Deferred<List<SourceFile>> otherLanguages;
  private final Map<String, Boolean> mentioned = new HashMap<>();

  public ProjectText(JavaProject project) {
    this.project = project;
    this.otherLanguages =
        new Deferred<>(() ->
            project.sources().files(FileKind.OTHER_JVM_SOURCE).stream()
                .filter(file -> !file.test())
                .toList());
  }

  public boolean mentions(String word) {
    return mentioned.computeIfAbsent(
        word,
        first -> !project.filesContaining(word).isEmpty() || !inOtherLanguages(word).isEmpty());
  }

  /** Returns the Kotlin, Scala and Groovy files that contain {@code word}. */
  public List<SourceFile> inOtherLanguages(String word) {
    return otherLanguages.get().stream().filter(file -> contains(file, word)).toList();
  }

  public boolean contains(SourceFile file, String word) {
    return project.contentOf(file).contains(word);
  }
}
