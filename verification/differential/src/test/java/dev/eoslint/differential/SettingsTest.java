package dev.eoslint.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The interpreter knows exactly the map that code builds from known inputs. */
final class SettingsTest {
  private static final int MOST_SHOWN = 5;
  private final Grammar grammar = new Grammar("settings", 1);
  private final Random random = new Random(Long.getLong("settings.seed", 1));
  @TempDir private Path scratch;

  @Test
  void mapsAreThoseOfTheJvm() throws Exception {
    List<Derivation> programs =
        Stream.concat(
                grammar.productions().stream()
                    .filter(each -> !each.sort().equals("use"))
                    .map(each -> grammar.smallestWith(each)),
                Stream.generate(() -> grammar.program(random))
                    .limit(Integer.getInteger("settings.programs", 30)))
            .toList();
    List<Map<Integer, Set<String>>> runs = Jvm.run(programs, scratch);

    List<String> differing = new ArrayList<>();
    for (int index = 0; index < programs.size(); index++) {
      Derivation program = programs.get(index);
      assertThat(runs.get(index)).as("markers of %s", program).isNotEmpty();
      difference(program, runs.get(index))
          .ifPresent(what -> differing.add("\n" + what + ":\n" + program));
    }
    System.out.printf(Locale.ROOT, "%d programs: %d differ.%n", programs.size(), differing.size());

    assertThat(differing.stream().limit(Integer.getInteger("settings.shown", MOST_SHOWN)))
        .isEmpty();
  }

  private Optional<String> difference(Derivation program, Map<Integer, Set<String>> run)
      throws IOException {
    Path sources = scratch.resolve("sources");
    Interpretation atStartup = Interpretation.atStartup(program, sources);
    Interpretation inListener = Interpretation.of(program, sources);
    // In a listener, a collection that may have been changed out of view is unknown.
    return run.entrySet().stream()
        .flatMap(seen ->
            atStartup
                .difference(seen.getKey(), seen.getValue())
                .or(() ->
                    inListener
                        .disagreement(seen.getKey(), seen.getValue())
                        .map(what -> "in a listener, " + what))
                .stream())
        .findFirst();
  }
}
