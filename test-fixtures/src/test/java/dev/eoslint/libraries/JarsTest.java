package dev.eoslint.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSession;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which jars are read, and what becomes of those that cannot be. */
final class JarsTest {
  private static final Outcome FOLLOWED =
      new Outcome(
          List.of("WARNING external-effect-without-idempotency-key"),
          List.of("Orders.on at-least-once"));

  @TempDir private Path folder;
  private Path service;
  private Path sdk;

  /** The SDK is of another organization, says nothing of Kafka, and is not imported. */
  @BeforeEach
  void callAnSdk() throws IOException {
    Service orders = new Service();
    orders.listening("vendor.pay.Charges charges;", "charges.charge(order);");
    service = orders.writeTo(folder.resolve("orders"));
    sdk =
        Packaging.jar(
            folder.resolve("repository/pay-2.jar"),
            Map.of(
                "vendor/pay/Charges.java",
                """
                package vendor.pay;
                import java.net.http.*;
                public class Charges {
                  public void charge(String order) throws Exception {
                    var request = HttpRequest.newBuilder(java.net.URI.create("https://pay.example/charges"));
                    request.POST(HttpRequest.BodyPublishers.ofString(order));
                    var answer = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.discarding());
                    if (answer.statusCode() != 201) { throw new IllegalStateException(); }
                  }
                }
                """),
            false);
  }

  @Test
  void aLibraryThatGetsRecordsIsFollowed() {
    LintResult result = Outcome.lint(service, Outcome.with(sdk));

    assertThat(Outcome.of(result)).isEqualTo(FOLLOWED);
    assertThat(result.findings().get(0).site().startLine()).isEqualTo(7);
    assertThat(result.coverage().gaps()).isEmpty();
  }

  @Test
  void aSmallPartOfALargeEngineIsNotRead() throws IOException {
    String charges =
        """
        package vendor.pay;
        public class Charges {
          public void charge(String order) { vendor.pay.engine.Rules.apply(order); }
        }
        """;
    String rules =
        """
        package vendor.pay.engine;
        public class Rules { public static void apply(String order) {} }
        """;
    Path both =
        Packaging.jar(
            folder.resolve("built/both.jar"),
            Map.of("vendor/pay/Charges.java", charges, "vendor/pay/engine/Rules.java", rules),
            false);
    byte[] ofCharges;
    byte[] ofRules;
    try (FileSystem built = FileSystems.newFileSystem(both)) {
      ofCharges = Files.readAllBytes(built.getPath("vendor/pay/Charges.class"));
      ofRules = Files.readAllBytes(built.getPath("vendor/pay/engine/Rules.class"));
    }
    Path part =
        Packaging.zip(folder.resolve("part.jar"), Map.of("vendor/pay/Charges.class", ofCharges));
    Map<String, byte[]> engine = new TreeMap<>(Map.of("vendor/pay/engine/Rules.class", ofRules));
    Path small = Packaging.zip(folder.resolve("small.jar"), engine);
    IntStream.range(0, 2_000)
        .forEach(n -> engine.put("vendor/pay/engine/Rule" + n + ".class", ofRules));
    Path large = Packaging.zip(folder.resolve("large.jar"), engine);

    assertThat(Outcome.lint(service, Outcome.with(part, small)).coverage().gaps()).isEmpty();
    assertThat(Outcome.lint(service, Outcome.with(part, large)).coverage().gaps())
        .map(CoverageGap::reason)
        .singleElement()
        .asString()
        .contains("'Charges.charge' is not in the sources");
  }

  @Test
  void aJdbcDriverIsNotRead() throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(sdk)) {
      Path services = Files.createDirectories(jar.getPath("META-INF/services"));
      Files.writeString(services.resolve("java.sql.Driver"), "vendor.pay.Driver");
    }

    assertThat(Outcome.lint(service, Outcome.with(sdk)).coverage().gaps())
        .map(CoverageGap::reason)
        .singleElement()
        .asString()
        .contains("'Charges.charge' is not in the sources");
  }

  @Test
  void aSessionKeepsWhatItHasReadUntilTheJarChanges() throws IOException {
    LintSession session = ShippedLinter.INSTANCE.openSession();
    LintRequest request =
        new LintRequest(
            service,
            List.of(service),
            LintSettings.defaults().withStrict(true).withLibraries(Outcome.with(sdk)));
    assertThat(Outcome.of(session.lint(request, Progress.NONE))).isEqualTo(FOLLOWED);

    // Reading it again would now fail, while its size and time stay the same.
    FileTime built = Files.getLastModifiedTime(sdk);
    Files.setLastModifiedTime(Files.write(sdk, new byte[(int) Files.size(sdk)]), built);
    AtomicInteger analyzed = new AtomicInteger();
    Progress counting =
        new Progress() {
          @Override
          public void moduleAnalyzed() {
            analyzed.incrementAndGet();
          }
        };
    assertThat(Outcome.of(session.lint(request, counting))).isEqualTo(FOLLOWED);
    assertThat(analyzed).hasValue(0);

    Path listener = service.resolve(Service.LISTENER);
    LintRequest edited = request.withBuffers(Map.of(listener, "\n" + Files.readString(listener)));
    assertThat(Outcome.of(session.lint(edited, counting))).isEqualTo(FOLLOWED);
    assertThat(analyzed).hasPositiveValue();

    Files.writeString(sdk, "another");
    assertThat(session.lint(request, Progress.NONE).coverage().gaps())
        .map(CoverageGap::reason)
        .contains("The library 'pay-2.jar' is damaged or is no jar, so it was not read.");
  }

  @Test
  void theSwitchLeavesTheResultAsWithoutAClassPath() {
    LintResult off = Outcome.lint(service, Outcome.with(sdk).withRead(false));

    assertThat(Outcome.of(off))
        .isEqualTo(Outcome.of(Outcome.lint(service, LibrarySettings.DEFAULT)));
    assertThat(off.coverage().gaps())
        .map(CoverageGap::kind)
        .containsExactly(CoverageGap.Kind.UNSEEN_CODE);
  }

  @Test
  void whatTheSettingsSayOfAClassWinsOverItsCode() throws IOException, SettingsException {
    Path file =
        Files.writeString(
            service.resolve("eoslint.yml"),
            "effects:\n  - type: vendor.pay.Charges\n    kind: payment\n    repeats: [charge]\n");
    Service orders = new Service();
    orders.listening(
        "vendor.pay.Charges charges; vendor.pay.Unknown other;",
        "charges.charge(order); other.tell(order);");
    orders.writeTo(service);

    assertThat(Outcome.lint(service, file, Outcome.with(sdk)).findings()).isEmpty();
  }

  @Test
  void aJarThatCannotBeReadIsAGapByNameAndTheOthersAreRead() throws IOException {
    Path cut = Files.write(folder.resolve("cut.jar"), Arrays.copyOf(Files.readAllBytes(sdk), 200));
    Path huge = Packaging.zip(folder.resolve("huge.jar"), Map.of("a/Big.class", new byte[5 << 20]));
    Path noClass =
        Packaging.zip(
            folder.resolve("text.jar"),
            Map.of("a/Text.class", "kafka".getBytes(StandardCharsets.UTF_8)));

    LintResult result =
        Outcome.lint(service, Outcome.with(cut, huge, noClass, folder.resolve("gone.jar"), sdk));

    assertThat(Outcome.of(result)).isEqualTo(FOLLOWED);
    assertThat(result.coverage().gaps())
        .map(CoverageGap::reason)
        .containsExactly(
            "The library 'cut.jar' is damaged or is no jar, so it was not read.",
            "The library 'gone.jar' does not exist, so it was not read.",
            "The library 'huge.jar' has a class of more than 4 MiB, so it was not read.",
            "The library 'text.jar' has an entry that is damaged or larger than 4 MiB, so it was not read.");
  }

  @Test
  void aJarWithTooManyClassesIsAGapOnlyIfItWouldBeRead() throws IOException {
    Map<String, byte[]> classes = new TreeMap<>();
    IntStream.rangeClosed(0, 20_000).forEach(n -> classes.put("a/C" + n + ".class", new byte[1]));
    Path idle = Packaging.zip(folder.resolve("idle.jar"), classes);
    classes.put("a/Text.class", "kafka".getBytes(StandardCharsets.UTF_8));
    Path needed = Packaging.zip(folder.resolve("needed.jar"), classes);

    assertThat(Outcome.lint(service, Outcome.with(idle, needed, sdk)).coverage().gaps())
        .map(CoverageGap::reason)
        .containsExactly(
            "The library 'needed.jar' has more than 20000 classes, so it was not read.");
  }

  @Test
  void aDamagedSourcesJarCostsNothing() throws IOException {
    Files.writeString(sdk.resolveSibling("pay-2-sources.jar"), "no zip");

    assertThat(Outcome.of(Outcome.lint(service, Outcome.with(sdk)))).isEqualTo(FOLLOWED);
  }

  @Test
  void aCacheThatIsDamagedOrUnwritableChangesNothing() throws IOException {
    Path cache = folder.resolve("cache");
    LibrarySettings cached = Outcome.with(sdk).withCache(cache);
    assertThat(Outcome.of(Outcome.lint(service, cached))).isEqualTo(FOLLOWED);
    List<Path> kept;
    try (Stream<Path> files = Files.walk(cache)) {
      kept = files.filter(Files::isRegularFile).toList();
    }
    assertThat(kept).isNotEmpty();
    assertThat(Outcome.of(Outcome.lint(service, cached))).isEqualTo(FOLLOWED);

    for (Path file : kept) {
      Files.writeString(file, Files.readString(file).replace("POST", "PUT"));
    }

    assertThat(Outcome.of(Outcome.lint(service, cached))).isEqualTo(FOLLOWED);
    assertThat(Outcome.of(Outcome.lint(service, cached.withCache(sdk)))).isEqualTo(FOLLOWED);
  }

  @Test
  void aNewJarOfTheSameNameIsNotTakenFromTheCache() throws IOException {
    LibrarySettings cached = Outcome.with(sdk).withCache(folder.resolve("cache"));
    assertThat(Outcome.of(Outcome.lint(service, cached))).isEqualTo(FOLLOWED);

    Packaging.jar(
        sdk,
        Map.of(
            "vendor/pay/Charges.java",
            "package vendor.pay; public class Charges { public void charge(String order) {} }"),
        false);

    assertThat(Outcome.lint(service, cached).findings()).isEmpty();
  }
}
