package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the Java files that generators such as those of Avro, OpenAPI and jOOQ have written.
 *
 * <p>What annotation processors write is left out. It appears only during compilation, so an
 * analysis that has started beside the compiler would have to run again in every clean build.
 */
@DirectFileAccess("It announces the files that it returns, and other build output does not matter.")
public final class GeneratedFiles {
  private static final List<String> OUTPUTS = List.of("build", "target");
  private static final List<String> GENERATORS =
      List.of("gen", "avro", "jooq", "openapi", "proto", "swagger");
  private static final Set<String> OF_PROCESSORS =
      Set.of("annotations", "annotationProcessor", "delombok", "kapt");
  private static final int DEEPEST = 32;

  private GeneratedFiles() {}

  /** Returns those of the module in a folder, sorted. No symbolic link is followed. */
  public static List<Path> in(Path module) {
    new RunInput(RunInput.Kind.GENERATED_FILES, module).announce();
    Stream<Path> inOutput =
        OUTPUTS.stream()
            .flatMap(output -> entriesOf(FileNames.resolve(module, output)))
            .filter(folder -> GENERATORS.stream().anyMatch(FileNames.name(folder)::contains));
    Stream<Path> besideSources =
        Stream.concat(entriesOf(module), entriesOf(FileNames.resolve(module, "src")))
            .filter(folder -> ProjectLayout.isGenerated(FileNames.name(folder)));
    return Stream.concat(inOutput, besideSources)
        .filter(folder -> !FileNames.name(folder).contains("test"))
        // A class of the unnamed package cannot be imported.
        .flatMap(GeneratedFiles::entriesOf)
        .flatMap(folder -> below(folder, 0))
        .sorted(Comparator.comparing(FileNames::toString))
        .toList();
  }

  private static Stream<Path> below(Path folder, int depth) {
    return depth > DEEPEST || OF_PROCESSORS.contains(FileNames.name(folder))
        ? Stream.empty()
        : entriesOf(folder)
            .flatMap(entry ->
                FileNames.name(entry).endsWith(".java")
                        && Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
                    ? Stream.of(entry)
                    : below(entry, depth + 1));
  }

  private static Stream<Path> entriesOf(Path folder) {
    if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      return Stream.empty();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList().stream();
    } catch (IOException | UncheckedIOException unreadable) {
      // Its classes stay unknown, as they are before a build.
      return Stream.empty();
    }
  }
}
