package dev.eoslint.analyzer.source;

import static dev.eoslint.analyzer.source.SampleTree.WORDS;
import static dev.eoslint.analyzer.source.SampleTree.note;
import static dev.eoslint.analyzer.source.SampleTree.paths;
import static dev.eoslint.analyzer.source.SampleTree.read;
import static dev.eoslint.analyzer.source.SampleTree.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a source tree leaves out because somebody says so. */
final class SourceTreeIgnoringTest {

  @TempDir private Path root;

  @Test
  void leavesOutWhatGitIgnores() throws IOException {
    write(root, ".gitignore", "*.local.yml\n/private/\n!keep.local.yml\nlogs\n");
    write(root, "a.local.yml", "");
    write(root, "x/keep.local.yml", "");
    write(root, "private/A.java", "");
    write(root, "x/private/A.java", "");
    write(root, "x/logs/a.yml", "");

    assertThat(paths(read(root).files())).containsExactly("x/keep.local.yml", "x/private/A.java");
  }

  @Test
  void readsThePackagesThatTheBuildCompiles() throws IOException {
    write(root, ".gitignore", "data/\ngen/\n/src/main/java/shop/avro/\n");
    write(root, "data/a.yml", "");
    write(root, "src/main/java/shop/data/A.java", "");
    write(root, "src/main/java/shop/gen/B.java", "");
    write(root, "src/main/java/shop/avro/C.java", "");

    assertThat(paths(read(root).files()))
        .containsExactly(
            "src/main/java/shop/avro/C.java",
            "src/main/java/shop/data/A.java",
            "src/main/java/shop/gen/B.java");
  }

  @Test
  void readsTheResourcesThatTheBuildPackages() throws IOException {
    write(root, ".gitignore", "application*.yml\n");
    write(root, "application.yml", "");
    write(root, "shop/src/main/resources/application.yml", "");
    write(root, "shop/src/main/resources/application-mine.yml", "");

    assertThat(paths(read(root).files()))
        .containsExactly(
            "shop/src/main/resources/application-mine.yml",
            "shop/src/main/resources/application.yml");
  }

  @ParameterizedTest
  @CsvSource({"2, sha1", "4, sha1", "2, sha256"})
  void readsWhatGitTracks(String indexVersion, String hash) throws Exception {
    write(root, "shop/.gitignore", "ops/\n*.env\n");
    for (String file : List.of("ops/prod.yml", "ops/mine.yml", "prod.env", "mine.env")) {
      write(root, "shop/" + file, "");
    }
    git("init", "--object-format=" + hash);
    git("add", "--force", "shop/ops/prod.yml", "shop/prod.env");
    git("update-index", "--index-version", indexVersion);

    assertThat(paths(read(root.resolve("shop")).files()))
        .containsExactly("ops/prod.yml", "prod.env");
  }

  @Test
  void readsWhatASplitIndexTracks() throws Exception {
    write(root, ".gitignore", "*.env\n");
    write(root, "prod 1.env", "");
    git("init");
    git("add", "--force", ".");
    git("update-index", "--split-index");

    assertThat(paths(read(root).files())).containsExactly("prod 1.env");
  }

  @Test
  void notesThatGitCannotListItsFiles() throws Exception {
    write(root, ".gitignore", "*.env\n");
    write(root, "prod.env", "");
    git("init");
    write(root, ".git/index", "damaged");

    SourceTree tree = read(root);

    assertThat(tree.files()).isEmpty();
    assertThat(tree.notices()).containsExactly(note(".gitignore", Notices.TRACKED_FILES_UNKNOWN));
  }

  private void git(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder git =
        new ProcessBuilder("git")
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    git.command().addAll(List.of(arguments));
    git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    assertThat(git.start().waitFor()).isZero();
  }

  @Test
  void readsTheRulesOfEachFolder() throws IOException {
    write(root, ".gitignore", "*.yml\n");
    write(root, "a/.gitignore", "!/special.yml\n/A.java\n");
    write(root, "a/special.yml", "");
    write(root, "a/b/special.yml", "");
    write(root, "a/A.java", "");
    write(root, "a/b/A.java", "");

    assertThat(paths(read(root).files())).containsExactly("a/b/A.java", "a/special.yml");
  }

  @Test
  void doesNotLookIntoIgnoredFolders() throws IOException {
    write(root, ".gitignore", "a/\n!a/A.java\n");
    write(root, "a/A.java", "");
    write(root, "a/.gitignore", "!A.java\n");

    assertThat(read(root).files()).isEmpty();
  }

  @Test
  void readsTheRulesAboveAnInput() throws IOException {
    write(root, ".gitignore", "*.yml\n/module/\n");
    write(root, "module/.gitignore", "/src/skipped/\n");
    write(root, "module/src/skipped/A.java", "");
    write(root, "module/src/a.yml", "");
    write(root, "module/src/B.java", "");

    assertThat(paths(read(root, root.resolve("module/src")).files()))
        .containsExactly("module/src/B.java");
  }

  @Test
  void readsAnInputThatIsIgnoredItself() throws IOException {
    write(root, ".gitignore", "/a/\n/B.java\n");
    write(root, "a/A.java", "");
    Path single = write(root, "B.java", "");

    assertThat(paths(read(root, root.resolve("a"), single).files()))
        .containsExactly("B.java", "a/A.java");
  }

  @Test
  void survivesAnIgnoreFileThatIsNone() throws IOException {
    Files.createDirectories(root.resolve("a/.gitignore"));
    Files.createSymbolicLink(root.resolve(".gitignore"), Path.of("missing"));
    write(root, "a/A.java", "");

    SourceTree tree = read(root);

    assertThat(paths(tree.files())).containsExactly("a/A.java");
    assertThat(tree.notices()).isEmpty();
  }

  @Test
  void leavesOutWhatTheRequestExcludes() throws IOException {
    write(root, "a/A.java", "");
    write(root, "a/b/B.java", "");
    write(root, "legacy/C.java", "");
    write(root, "x/legacy/D.java", "");
    Path single = write(root, "single/E.java", "");
    SourceRequest request =
        new SourceRequest(
            root,
            List.of(root, single, root.resolve("legacy")),
            List.of("a/*.java", "legacy", "single/**"),
            WORDS,
            false);

    assertThat(paths(SourceTree.read(request).files()))
        .containsExactly("a/b/B.java", "x/legacy/D.java");
  }
}
