package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds eoslint to what generated listeners do on the real stores. */
final class CombinationsTest {

  @TempDir private Path folder;

  @Test
  void agreesWithTheRecordedRuns() throws IOException {
    Agreement agreement = Agreement.with(Observations.read(Observations.RECORDED), folder);

    agreement.check();
    assertThat(agreement.disagreements())
        .containsExactlyElementsOf(
            Files.readAllLines(Observations.RECORDED.resolveSibling("not-checked.txt")));
  }

  /** Runs the recorded listeners with the new ones, so that each application is built once. */
  @Test
  @Tag("slow")
  void agreesWithNewRuns() throws IOException, InterruptedException {
    Map<Combination, Harm> recorded = Observations.read(Observations.RECORDED);
    List<Combination> chosen =
        Combination.random(
            Long.getLong("combinations.seed", 1), Integer.getInteger("combinations.count", 600));
    Set<Combination> all = new HashSet<>(chosen);
    all.addAll(recorded.keySet());
    Servers servers = new Servers();
    Map<Combination, Harm> observed;
    try {
      observed = Observations.run(all, servers, folder);
    } finally {
      servers.stop();
    }

    assertThat(observed).containsAllEntriesOf(recorded);
    observed.keySet().retainAll(chosen);
    Observations.write(observed, Path.of("target/observed.txt"));
    Agreement.with(observed, folder).check();
  }
}
