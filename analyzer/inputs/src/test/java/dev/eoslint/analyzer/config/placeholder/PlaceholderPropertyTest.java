package dev.eoslint.analyzer.config.placeholder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.RandomText;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PlaceholderPropertyTest {

  private static final Site SITE = Site.startOf("application.yml");

  private final RandomText random = new RandomText(3);

  @Test
  void resolvesLikeSubstitutionFromTheInsideOut() {
    PropertyLookup properties = name -> Optional.of(Value.known("<" + name + ">", SITE));
    for (int round = 0; round < 1_000; round++) {
      String text = "?";
      for (int depth = 0; depth < 3; depth++) {
        text = text.replace("?", random.upTo(2, "a", "b.?", "${c?}", "${d:?}"));
      }
      String expected = text;
      while (expected.contains("${")) {
        expected = expected.replaceAll("\\$\\{([^${}:]*)(:[^${}]*)?}", "<$1>");
      }

      assertThat(Placeholders.resolve(text, SITE, PlaceholderSyntax.PROPERTIES, properties).text())
          .as("%s", text)
          .contains(expected);
    }
  }
}
