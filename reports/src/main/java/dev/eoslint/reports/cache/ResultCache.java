package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The results of one build of eoslint on one Java runtime. Any trouble with it is only a miss. */
public final class ResultCache {

  /** Keeps and finds nothing. */
  public static final ResultCache OFF = new ResultCache(Optional.empty(), "");

  /** Tells users that they see a stored result. */
  public static final String REUSED =
      "Nothing has changed, so the result of an earlier run is reused.";

  private final Optional<EntryFolder> entries;
  private final String program;

  private ResultCache(Optional<EntryFolder> entries, String program) {
    this.entries = entries;
    this.program = program;
  }

  /**
   * Opens the results in eoslint's cache folder.
   *
   * @param jars all that eoslint runs from. Their content counts, since two builds can have one
   *     version. If they are unknown or one is a folder, nothing is kept
   */
  public static ResultCache in(Path cacheFolder, List<Path> jars) {
    List<Optional<String>> code =
        jars.stream().map(jar -> Answers.to(new RunInput(RunInput.Kind.ARCHIVE, jar))).toList();
    if (code.isEmpty() || code.contains(Optional.<String>empty())) {
      return OFF;
    }
    List<String> runtime =
        Stream.of("java.home", "java.vendor", "java.runtime.version", "sun.jnu.encoding")
            .map(name -> System.getProperty(name, ""))
            .toList();
    try {
      return new ResultCache(
          Optional.of(EntryFolder.open(cacheFolder.resolve("results"))), Digest.of(code, runtime));
    } catch (IOException unusable) {
      return OFF;
    }
  }

  /**
   * Starts a run.
   *
   * @param options all that it depends on besides what it reads, as records, lists, maps and plain
   *     values. Of {@link BuildProperties} among them, only those count that the run asks for
   */
  public CachedRun run(Object... options) {
    List<BuildProperties> properties = new ArrayList<>();
    Function<BuildProperties, Object> setAside =
        each -> {
          properties.add(each);
          return "";
        };
    String key = entries.isEmpty() ? "" : Digest.replacing(setAside, program, List.of(options));
    return new CachedRun(entries, key, new AskedProperties(properties));
  }
}
