package dev.eoslint.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.analyzer.model.Internal;
import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails when the API differs from its record. {@code -DupdateApi} records additions. */
final class ApiCompatibilityTest {

  private static final Path RECORD = Repository.root().resolve("test-fixtures/public-api.txt");
  private static final String UPDATE =
      "mvn -Dquick -pl test-fixtures -am test -Dsurefire.failIfNoSpecifiedTests=false"
          + " -Dtest=ApiCompatibilityTest -DupdateApi";
  private static final String SITE =
      """
      dev.eoslint.analyzer.model.Site
        public String file()
      """;

  @TempDir private Path folder;

  @Test
  void theApiIsAsRecorded() throws IOException, ClassNotFoundException {
    check(RECORD, System.getProperty("updateApi") != null);
  }

  @Test
  void detectsARemovedTypeAndAChangedMember() {
    RecordedApi recorded =
        RecordedApi.parse("dev.eoslint.Gone\n\n" + SITE + "  public long startLine()\n");

    assertThat(removed(recorded))
        .containsExactly(
            "dev.eoslint.Gone", "dev.eoslint.analyzer.model.Site: public long startLine()");
  }

  @Test
  void anUnrecordedTypeOrMemberFailsWithTheCommandThatRecordsIt() throws IOException {
    Path file = Files.writeString(folder.resolve("api.txt"), SITE);

    assertThatThrownBy(() -> check(file, false))
        .hasMessageContainingAll(
            UPDATE,
            "dev.eoslint.analyzer.lint.LintSession",
            "dev.eoslint.analyzer.model.Site: public int startLine()");
    assertThat(file).hasContent(SITE);
  }

  @Test
  void anUpdateFailsOnARemovalAndWritesNothing() throws IOException {
    String recorded = SITE + "  public long startLine()\n";
    Path file = Files.writeString(folder.resolve("api.txt"), recorded);

    assertThatThrownBy(() -> check(file, true))
        .hasMessageContainingAll("removed or changed API", "public long startLine()");
    assertThat(file).hasContent(recorded);
  }

  @Test
  void anUpdateKeepsEveryLineInItsOrder() throws IOException, ClassNotFoundException {
    // The members are out of order, and no signature exposes the second type.
    String recorded = SITE + "  public final type\n\njava.lang.Void\n  public final type\n";
    Path file = Files.writeString(folder.resolve("api.txt"), recorded);

    check(file, true);

    assertThat(Files.readAllLines(file))
        .containsSubsequence(recorded.lines().toList())
        .containsSequence("java.lang.Void", "  public final type")
        .contains("dev.eoslint.analyzer.lint.LintSession");
    assertThat(RecordedApi.parse(Files.readString(file)).types())
        .extractingByKey("dev.eoslint.analyzer.model.Site")
        .satisfies(
            facts ->
                assertThat(facts).containsSubsequence("public String file()", "public final type"));
  }

  @Test
  void internalMembersAreNoApi() {
    assertThat(ApiSignatures.of(Grown.class))
        .filteredOn(fact -> fact.contains("("))
        .containsExactly(
            "public " + Grown.class.getName() + "(String)", "public String released()");
  }

  /** A released record that has gained an internal component and an internal method. */
  public record Grown(String released, @Internal int added) {
    public Grown(String released) {
      this(released, 0);
    }

    @Internal
    public boolean isEmpty() {
      return added == 0;
    }
  }

  private static void check(Path file, boolean update) throws IOException, ClassNotFoundException {
    RecordedApi recorded = RecordedApi.parse(Files.readString(file));
    assertThat(removed(recorded)).as("removed or changed API").isEmpty();

    RecordedApi current = new RecordedApi(ApiSignatures.ofAll());
    if (update) {
      Files.writeString(file, recorded.plus(current).text());
      return;
    }
    List<String> added = current.missingIn(recorded);
    assertThat(added)
        .withFailMessage(
            "This API is not recorded:\n  %s\nMark it @Internal, or record it with: %s",
            String.join("\n  ", added), UPDATE)
        .isEmpty();
  }

  /** Looks each type up by name, since it stays API when no signature exposes it any more. */
  private static List<String> removed(RecordedApi recorded) {
    Map<String, List<String>> existing = new TreeMap<>();
    for (String type : recorded.types().keySet()) {
      try {
        existing.put(type, ApiSignatures.of(Class.forName(type)));
      } catch (ClassNotFoundException removed) {
        // The comparison reports it.
      }
    }
    return recorded.missingIn(new RecordedApi(existing));
  }
}
