package dev.eoslint.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.oracle.generator.Generator;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import dev.eoslint.oracle.runner.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObservationCacheTest {

  @Test
  void answersFromItsFileAndRunsWhatIsNew(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("observations.tsv");
    List<Program> programs = Generator.programs(1, 3);
    List<Observation> observed = ObservationCache.observe(programs, file);
    assertThat(observed).anyMatch(Observation::harmful);
    assertThat(ObservationCache.observe(programs, file)).isEqualTo(observed);

    String first = Files.readAllLines(file).get(0).split("\t")[0];
    Files.writeString(file, first + "\torders\tROWS\ttrue\tplanted\tA.java:1\tfalse\n");

    assertThat(ObservationCache.observe(programs, file))
        .containsExactly(
            new Observation(
                List.of(
                    new Observation.Harm(
                        "orders", Sink.Kind.ROWS, true, "planted", List.of("A.java:1"), false))),
            observed.get(1),
            observed.get(2));
  }
}
