package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * An edit of a fixture that follows the advice of its finding, or only seems to.
 * test-fixtures/README.md describes the format.
 *
 * @param advice words of the finding's advice
 * @param onPage whether they stand on the rule's page, as another cure than the one that the
 *     finding chooses
 * @param stays whether the edit is no real cure, so that the build must still fail
 */
record Cure(
    String rule,
    String name,
    String fixture,
    String advice,
    boolean onPage,
    boolean stays,
    List<Edit> edits) {
  /**
   * Replaces text in the file whose path ends with {@code file}; without old text, writes a file.
   */
  record Edit(String file, String old, String text) {}

  static List<Cure> readAll(Path file) throws IOException {
    String rule = file.getFileName().toString().replace(".yml", "");
    return mapsOf(
            new Load(LoadSettings.builder().setLabel(rule).build())
                .loadFromString(Files.readString(file)))
        .map(cure ->
            new Cure(
                rule,
                (String) cure.get("name"),
                (String) cure.get("fixture"),
                (String) cure.get(cure.containsKey("page") ? "page" : "advice"),
                cure.containsKey("page"),
                Boolean.TRUE.equals(cure.get("stays")),
                mapsOf(cure.get("edits"))
                    .map(edit ->
                        new Edit(
                            (String) edit.get("file"),
                            (String) edit.get("old"),
                            (String) edit.get("new")))
                    .toList()))
        .toList();
  }

  private static Stream<Map<?, ?>> mapsOf(Object list) {
    return ((List<?>) list).stream().map(each -> (Map<?, ?>) each);
  }

  Path original() {
    return Repository.ruleFixtures().resolve(Path.of(rule, "fires", fixture)).normalize();
  }

  /** The copy keeps the fixture's name, which can match a module to a deployment. */
  FixProject copyFixtureInto(Path folder) throws IOException {
    Path original = original();
    FixProject copy = new FixProject(folder.resolve(original.getFileName()));
    for (Path file : filesIn(original)) {
      copy.write(file.toString(), Files.readString(original.resolve(file)));
    }
    return copy;
  }

  void applyTo(FixProject project) throws IOException {
    for (Edit edit : edits) {
      if (edit.old() == null) {
        project.write(edit.file(), edit.text());
      } else {
        List<Path> files =
            filesIn(project.root()).stream().filter(it -> it.endsWith(edit.file())).toList();
        assertThat(files).as("files named %s", edit.file()).hasSize(1);
        project.replace(files.get(0).toString(), edit.old(), edit.text());
      }
    }
  }

  static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).map(folder::relativize).sorted().toList();
    }
  }

  @Override
  public String toString() {
    return rule + ": " + name;
  }
}
