package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.reports.cache.ResultCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

/** A project that is checked with a result cache, which lies in {@code folder} beside it. */
record CachedProject(ScratchProject project, Path folder) {

  private static final String NOTE = "note: " + ResultCache.REUSED + "\n";
  private static final List<String> REPORTS =
      List.of("report.sarif", "report.md", "../report.json");

  /** All that a user gets from a check, without its duration. */
  private record Output(int exitCode, String out, String err, List<String> reports) {}

  Path cache() {
    return folder.resolve("cache");
  }

  Path program() {
    return folder.resolve("eoslint.jar");
  }

  Call call() {
    return Call.in(project.root()).with(ScratchProject::linter).caching(cache(), program());
  }

  /**
   * Checks with and without the cache, requires the same bytes, and returns whether the result was
   * reused.
   */
  boolean reuses(String... options) throws IOException {
    List<String> line =
        new ArrayList<>(
            List.of(
                "--format=text",
                "--format=sarif=report.sarif",
                "--format=markdown=report.md",
                "--format=json=../report.json"));
    line.addAll(List.of(options));
    Call.Outcome cached = call().run(line.toArray(String[]::new));
    Output ofCached = take(cached);
    line.add("--no-cache");
    Call.Outcome fresh = call().run(line.toArray(String[]::new));
    assertThat(isReused(fresh)).isFalse();
    assertThat(ofCached).isEqualTo(take(fresh));
    return isReused(cached);
  }

  static boolean isReused(Call.Outcome outcome) {
    return outcome.err().startsWith(NOTE);
  }

  /** Replaces text and restores the time of the file. */
  void replaceUnnoticed(String file, String old, String replacement) throws IOException {
    Path path = project.root().resolve(file);
    FileTime written = Files.getLastModifiedTime(path);
    project.replace(file, old, replacement);
    Files.setLastModifiedTime(path, written);
  }

  private Output take(Call.Outcome outcome) throws IOException {
    List<String> reports = new ArrayList<>();
    for (String name : REPORTS) {
      Path file = project.root().resolve(name);
      reports.add(Files.exists(file) ? Files.readString(file) : "missing");
      Files.deleteIfExists(file);
    }
    return new Output(
        outcome.exitCode(),
        outcome.out(),
        outcome.err().replace(NOTE, "").replaceFirst(" in \\d+\\.\\d s", ""),
        reports);
  }
}
