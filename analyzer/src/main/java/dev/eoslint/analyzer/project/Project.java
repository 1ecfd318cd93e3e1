package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceLayout;
import dev.eoslint.analyzer.source.SourceReader;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.stream.Stream;

/** A source tree as its build sees it, with the build files that describe it. */
public record Project(SourceTree sources, BuildFiles buildFiles) {

  /** A declared folder can contain build files that declare further folders. */
  private static final int MAX_ROUNDS = 8;

  /**
   * Reads the files that conventions select, then corrects the selection by their build files.
   *
   * @param resolved what a running build tool knows about the modules; may be empty
   */
  public static Project read(SourceRequest request, List<ResolvedModule> resolved) {
    SourceReader reader = new SourceReader(request);
    SourceTree sources = reader.read(SourceLayout.NONE);
    for (int round = 1; ; round++) {
      BuildFiles buildFiles = BuildFiles.read(sources, resolved);
      SourceTree corrected = reader.read(buildFiles.layout());
      if (round == MAX_ROUNDS || buildFilesIn(corrected).equals(buildFilesIn(sources))) {
        return new Project(corrected, buildFiles);
      }
      sources = corrected;
    }
  }

  private static List<String> buildFilesIn(SourceTree sources) {
    return Stream.concat(
            sources.files(FileKind.GRADLE).stream(),
            sources.files(FileKind.XML).stream().filter(file -> file.name().equals("pom.xml")))
        .filter(file -> !file.test())
        .map(SourceFile::path)
        .toList();
  }
}
