package dev.eoslint.reports;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommittedMapTest {

  private static final String MAP = Written.resource("shop-map.md");

  @TempDir private Path root;

  private Optional<String> stalenessOf(byte[] content) throws IOException {
    return CommittedMap.staleness(
        Files.write(root.resolve("map.md"), content), MapSample.shop(root, 1));
  }

  private String whyStale(String content) throws IOException {
    return stalenessOf(content.getBytes(UTF_8)).orElseThrow();
  }

  @Test
  void toleratesWhatCheckoutsEditorsAndShellsChange() throws IOException {
    assertThat(stalenessOf(MAP.replace("\n", "\r\n").getBytes(UTF_8))).isEmpty();
    assertThat(stalenessOf(("\uFEFF" + MAP.strip()).getBytes(UTF_8))).isEmpty();
    assertThat(stalenessOf(("\uFEFF" + MAP.replace("\n", " \r\n")).getBytes(UTF_16LE))).isEmpty();
  }

  @Test
  void showsTheFirstDifference() throws IOException {
    assertThat(whyStale(MAP.replace("1 unknown", "1 none")))
        .containsSubsequence(
            "is stale from line 5 on.", "committed: ", "1 none", "current: ", "1 unknown");
    assertThat(whyStale(MAP + "More\n")).endsWith("current:   (the end of the file)");
  }

  @Test
  void namesAnotherFormatAndAForeignFile() throws IOException {
    assertThat(whyStale(MAP.replace("format 7", "format 8")))
        .endsWith("has format 8, and this release of eoslint writes format 7.");
    assertThat(whyStale(MAP.replace("format 7", "format 5")))
        .endsWith("has format 5, and this release of eoslint writes format 7.");
    assertThat(whyStale("")).endsWith("was not written by 'eoslint map'.");
  }
}
