package dev.eoslint.analyzer.frontend.java;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.project.TreeOnDisk;
import dev.eoslint.analyzer.source.LibraryFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JavaFrontendTest {

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "void a() { b() c(); } void d() { e() f(); } | Till.java",
        "void a(int b) { switch (b) { case 1 && -> c(); } } void d() {} | Till.java",
        "void a() { int # b; } | Till.java",
        "class Inner { void a() { b() c(); } } | Till.java",
        "void a() { b() c(); } static { e() f(); } | Till.java shop.jar!/Till.java",
        "Kafka kafka; void a() { b() c(); } | Till.java shop.jar!/Till.java"
      })
  void aSyntaxErrorIsReportedOnceUnlessItIsInAHelperMethodOfAJar(String members, String files) {
    String code = "class Till { " + members + " }";
    TriggerWords words = TriggerWords.of(List.of("Kafka"), List.of("kafka"));
    LibraryFile entry =
        LibraryFile.of(root.resolve("shop.jar"), code.getBytes(StandardCharsets.UTF_8));
    SourceTree sources =
        TreeOnDisk.in(root)
            .with("Till.java", code)
            .sources(words)
            .withLibraries(Map.of("shop.jar!/Till.java", entry), words);
    JavaFrontend frontend = new JavaFrontend(sources);

    assertThat(sources.javaFilesNamed("Till")).hasSize(2).allSatisfy(frontend::parse);

    assertThat(frontend.notices())
        .extracting(notice -> notice.site().file())
        .containsExactly(files.split(" "));
  }
}
