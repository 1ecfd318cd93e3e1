package dev.eoslint.keytable;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** An ordinary build fetches a few releases and checks those; {@code -Dfull} checks all. */
final class CommittedKeyTableTest {
  private static String generated = "";

  @BeforeAll
  static void generate() throws Exception {
    generated = generateOnce();
  }

  @Test
  void theCommittedTableIsWhatKafkaDefines() throws Exception {
    String committed = committed();
    List<String> outdated = linesMissingIn(generated, committed);
    List<String> missing = linesMissingIn(committed, generated);

    assertThat(committed.equals(generated))
        .withFailMessage(
            "The key table is not what Kafka defines.%nOutdated: %s%nMissing: %s%n"
                + "Write it anew with: mvn -f verification/key-table verify -Dkey-table.update",
            outdated, missing)
        .isTrue();
  }

  @Test
  void anotherLocaleGeneratesTheSameTable() throws Exception {
    Locale usual = Locale.getDefault();
    Locale.setDefault(Locale.of("tr", "TR"));
    try {
      assertThat(generateOnce()).isEqualTo(generated);
    } finally {
      Locale.setDefault(usual);
    }
  }

  @Test
  void anotherTemporaryFolderGeneratesTheSameTable() throws Exception {
    String usual = System.getProperty("java.io.tmpdir");
    System.setProperty("java.io.tmpdir", "somewhere-else");
    try {
      assertThat(generateOnce()).isEqualTo(generated);
    } finally {
      System.setProperty("java.io.tmpdir", usual);
    }
  }

  private static List<String> linesMissingIn(String table, String other) {
    Set<String> lines = table.lines().collect(Collectors.toSet());
    return other.lines().filter(line -> !lines.contains(line)).toList();
  }

  private static String committed() throws Exception {
    return Files.readString(Path.of(System.getProperty("key-table.file")));
  }

  private static String generateOnce() throws Exception {
    List<KafkaRelease> fetched =
        KeyTableGenerator.releasesIn(Path.of(System.getProperty("key-table.libraries")));
    assertThat(fetched).isNotEmpty();
    Map<String, KafkaRelease> releases = new LinkedHashMap<>();
    if (Boolean.getBoolean("key-table.skip-history")) {
      committedReleases().forEach(release -> releases.put(release.minorVersion(), release));
    }
    fetched.forEach(release -> releases.put(release.minorVersion(), release));
    return new KeyTable(List.copyOf(releases.values())).render();
  }

  /** Reads the table back, so that it stands in for the releases that were not fetched. */
  private static List<KafkaRelease> committedReleases() throws Exception {
    List<List<String>> rows =
        committed()
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(line -> List.of(line.split("\t", -1)))
            .toList();
    List<String> versions = rows.get(0).stream().skip(1).toList();
    List<String> minors =
        versions.stream().map(each -> new KafkaRelease(each, List.of()).minorVersion()).toList();
    return IntStream.range(0, versions.size())
        .mapToObj(index ->
            new KafkaRelease(
                versions.get(index),
                rows.stream()
                    .skip(1)
                    .filter(row -> spans(row.get(2), index, minors))
                    .map(row ->
                        new KeyDefinition(
                            row.get(0), row.get(1), row.get(3), row.get(4), row.get(5)))
                    .toList()))
        .toList();
  }

  private static boolean spans(String span, int release, List<String> minors) {
    String[] ends = span.split("[-+]", -1);
    return minors.indexOf(ends[0]) <= release
        && (span.endsWith("+") || release <= minors.indexOf(ends[ends.length - 1]));
  }
}
