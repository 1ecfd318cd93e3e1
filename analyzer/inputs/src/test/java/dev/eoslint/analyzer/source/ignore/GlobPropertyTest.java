package dev.eoslint.analyzer.source.ignore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.RandomText;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GlobPropertyTest {

  private final RandomText random = new RandomText(4);

  @Test
  void matchesLikeTheEquivalentRegularExpression() {
    int matches = 0;
    for (int round = 0; round < 5_000; round++) {
      String glob =
          random.upTo(3, "**/", "*/", "a/", "?b/", "a*b/", "")
              + random.upTo(3, "a", "b", "?", "*a", "b*b");
      String regex =
          glob.replace("**/", "#")
              .replace("?", "[^/]")
              .replace("*", "[^/]*")
              .replace("#", "(.+/)*");
      TreePath path = TreePath.ROOT;
      for (String name : random.upTo(4, "a/", "b/", "ab/", "aab/", "bba/").split("/")) {
        path = path.child(name);
      }
      boolean expected = path.toString().matches(regex);

      assertThat(new Excludes(List.of(glob)).excludesFile(path))
          .as("%s on %s", glob, path)
          .isEqualTo(expected);
      matches += expected ? 1 : 0;
    }
    assertThat(matches).isGreaterThan(100);
  }
}
