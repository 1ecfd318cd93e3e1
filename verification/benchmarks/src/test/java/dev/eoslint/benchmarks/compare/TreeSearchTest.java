package dev.eoslint.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TreeSearchTest {
  @Test
  void findsClonesAndProjectsButNotTheirModules(@TempDir Path folder) throws IOException {
    Path top = folder.resolve("t");
    for (String file :
        List.of(
            "pom.xml",
            "case/EXPECT",
            "case/module/pom.xml",
            "clone/.git/HEAD",
            "project/pom.xml",
            "project/module/pom.xml")) {
      Files.createDirectories(top.resolve(file).getParent());
      Files.createFile(top.resolve(file));
    }

    assertThat(new TreeSearch(List.of(top)).trees())
        .extracting(Tree::name)
        .containsExactly("t/case", "t/clone", "t/project");
  }
}
