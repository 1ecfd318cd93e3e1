package dev.eoslint.kotlinproofs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.reports.JsonReport;
import dev.eoslint.reports.MapFormat;
import dev.eoslint.reports.ReportOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lints each file of {@code test-fixtures/kotlin/idioms} as a project of its own. Comments say what
 * is to be found: {@code expect: RULE} and {@code gap} on their line, {@code verdict: PIPELINE
 * GUARANTEE} anywhere. {@code property: KEY=VALUE} sets a property.
 */
final class IdiomsTest {
  private static final Path IDIOMS = Path.of("../../test-fixtures/kotlin/idioms");
  private static final Pattern GENERATED =
      Pattern.compile(
          "\\.kt!/|\\.java\\b|\\w+Kt\\b|\\bvar\\d+|\\$(default|lambda|iv)|Companion|Intrinsics|invokeSuspend|KotlinCall|CompletableFuture\\.supplyAsync");

  @TempDir private Path folder;

  @TestFactory
  Stream<DynamicTest> current() throws IOException {
    return testsWith(Compiler.CURRENT);
  }

  @TestFactory
  Stream<DynamicTest> asKotlin1() throws IOException {
    return testsWith(Compiler.AS_KOTLIN_1);
  }

  private Stream<DynamicTest> testsWith(Compiler compiler) throws IOException {
    compiler.compile(IDIOMS, folder.resolve("classes"));
    List<Path> files = filesIn(IDIOMS);
    assertThat(files).hasSizeGreaterThan(20);
    return files.stream()
        .map(file -> dynamicTest(file.getFileName().toString(), () -> check(file)));
  }

  private static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private void check(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);

    LintResult result = serviceOf(file).lint();

    assertThat(result.notices()).isEmpty();
    assertThat(Service.findingsOf(result))
        .containsExactlyInAnyOrderElementsOf(marks(lines, "expect: (\\S+)"));
    assertThat(
            result.coverage().allGaps().stream()
                .map(gap -> gap.site().startLine() + " gap")
                .distinct())
        .as("%s", result.coverage().allGaps())
        .containsExactlyElementsOf(marks(lines, "// (gap)\\b"));
    assertThat(result.guarantees().map().pipelines())
        .extracting(pipeline -> pipeline.name() + " " + pipeline.verdict().guarantee().label())
        .containsAll(valuesOf(lines, "// verdict: "));
    assertThat(reportsOf(result)).doesNotContainPattern(GENERATED);
  }

  private Service serviceOf(Path file) throws IOException {
    String source = Files.readString(file);
    String name = file.getFileName().toString().replace(".kt", "");
    Path root = folder.resolve(name);
    Service service =
        source.contains("springframework")
            ? Service.withSpring(
                root,
                valuesOf(source.lines().toList(), "// property: ").stream()
                    .collect(Collectors.joining("\n")))
            : Service.withClients(root);
    service.write("src/main/kotlin/" + file.getFileName(), source);
    Path itsPackage = Path.of("idioms", name.toLowerCase(Locale.ROOT));
    Path classes = Files.createDirectories(service.classes().resolve(itsPackage));
    for (Path each : filesIn(folder.resolve("classes").resolve(itsPackage))) {
      Files.write(classes.resolve(each.getFileName()), Files.readAllBytes(each));
    }
    return service;
  }

  private static List<String> marks(List<String> lines, String regex) {
    Pattern mark = Pattern.compile(regex);
    return IntStream.range(0, lines.size())
        .boxed()
        .flatMap(index ->
            mark.matcher(lines.get(index))
                .results()
                .map(found -> (index + 1) + " " + found.group(1)))
        .toList();
  }

  private static List<String> valuesOf(List<String> lines, String key) {
    return lines.stream()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()))
        .toList();
  }

  private static String reportsOf(LintResult result) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new JsonReport("1.0").write(result, out);
    MapFormat.JSON.report(new ReportOptions("1.0", result.root())).write(result, out);
    return out.toString(UTF_8)
        + result.guarantees().inspections().stream()
            .flatMap(each -> each.suspects().stream())
            .map(suspect -> suspect.name())
            .toList();
  }
}
