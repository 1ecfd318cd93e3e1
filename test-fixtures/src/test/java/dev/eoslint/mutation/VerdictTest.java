package dev.eoslint.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import dev.eoslint.fixtures.CompleteLinter;
import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each change to a pipeline gives the verdict that it should, for the reason that it should. */
@Execution(ExecutionMode.CONCURRENT)
final class VerdictTest {

  private final CompleteLinter linter = new CompleteLinter();

  @TempDir private Path folder;

  @TestFactory
  Stream<DynamicTest> transactionalLoop() {
    return tests("transactional-loop", LoopVariants.transactional());
  }

  @TestFactory
  Stream<DynamicTest> plainLoop() {
    return tests("plain-loop", LoopVariants.plain());
  }

  @TestFactory
  Stream<DynamicTest> transactionalListener() {
    return tests("listener", ListenerVariants.transactional());
  }

  @TestFactory
  Stream<DynamicTest> plainListener() {
    return tests("listener", ListenerVariants.plain());
  }

  @TestFactory
  Stream<DynamicTest> producer() {
    return tests("listener", ListenerVariants.producerOnly());
  }

  @TestFactory
  Stream<DynamicTest> topology() {
    return tests("topology", TopologyVariants.all());
  }

  private Stream<DynamicTest> tests(String project, List<Variant> variants) {
    return variants.stream()
        .map(variant ->
            DynamicTest.dynamicTest(variant.name(), () -> assertVerdict(project, variant)));
  }

  private void assertVerdict(String project, Variant variant) throws IOException {
    MutatedApplication copy =
        MutatedApplication.copy(
            Repository.root().resolve("test-fixtures/guarantees").resolve(project),
            Files.createTempDirectory(folder, project));
    copy.edit(variant.edits());
    for (Map.Entry<String, String> file : variant.files().entrySet()) {
      Path path = copy.folder().resolve(file.getKey());
      Files.createDirectories(path.resolveSibling(""));
      Files.writeString(path, file.getValue());
    }

    Verdict verdict =
        linter
            .lint(copy.folder())
            .guarantees()
            .map()
            .pipeline("example.Relay.run")
            .orElseThrow()
            .verdict();

    List<String> reasons = reasons(verdict.grounds());
    assertThat(verdict.guarantee()).as("%s", reasons).isEqualTo(variant.verdict());
    assertThat(reasons).anyMatch(reason -> reason.contains(variant.because()));
  }

  private static List<String> reasons(Grounds grounds) {
    return Stream.of(
            grounds.weaknesses().stream().map(Grounds.Weakness::text),
            grounds.gaps().stream().map(Grounds.Gap::reason),
            grounds.assumptions().stream().map(Grounds.Assumption::text))
        .flatMap(Function.identity())
        .toList();
  }
}
