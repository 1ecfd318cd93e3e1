package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BoxLabelsTest {

  @Test
  void filesOfOneNameGetAsMuchOfTheirPathsAsTellsThemApart() {
    assertThat(
            placesOfLoopsIn("src/eu/Loop.java", "src/us/Loop.java", "Loop.java", "src/Other.java"))
        .containsExactly("eu/Loop.java:1", "us/Loop.java:1", "Loop.java:1", "Other.java:1");
  }

  @Test
  void consumersOfOnePollLoopAreNumbered() {
    assertThat(placesOfLoopsIn("src/Loop.java", "src/Loop.java"))
        .containsExactly("Loop.java:1 #1", "Loop.java:1 #2");
  }

  private static List<String> placesOfLoopsIn(String... files) {
    List<PipelineVerdict> loops =
        IntStream.range(0, files.length).mapToObj(i -> loop("loop-" + i, files[i])).toList();
    BoxLabels labels = new BoxLabels(loops);
    return loops.stream()
        .map(it ->
            new Diagram.Node(
                Diagram.Kind.PIPELINE, it.id(), it.name(), "", Optional.empty(), false, "", false))
        .map(node -> labels.of(node).place())
        .toList();
  }

  private static PipelineVerdict loop(String id, String file) {
    return new PipelineVerdict(
        id,
        "Loop.run",
        Flow.Kind.LOOP,
        "Kafka clients",
        "",
        Site.startOf(file),
        List.of(),
        List.of(),
        List.of(),
        Verdict.of(Grounds.NONE),
        List.of(),
        List.of(),
        List.of());
  }
}
