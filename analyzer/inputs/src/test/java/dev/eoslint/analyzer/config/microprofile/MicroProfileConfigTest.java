package dev.eoslint.analyzer.config.microprofile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MicroProfileConfigTest {

  private static final String MAIN = "src/main/resources/application.properties";
  private static final Site MANIFEST = new Site("k8s/app.yaml", 9, 3, 9, 20);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "%prod.a=prod;a=plain | prod",
        "a=plain;%dev.a=dev;%test.a=test | plain",
        "a=plain;%dev,prod.a=both | both",
        "a=first;a=second | second",
        "a=plain;%prod.a= | none",
        "a=${b}-x;b=plain;%prod.b=prod | prod-x",
        "a=${a} | ${a}",
        "quarkus.profile=staging;a=plain;%staging.a=staging | staging"
      })
  void runsWithTheProductionProfile(String lines, String expected) {
    assertThat(valueOfA(config(file(MAIN, lines.replace(';', '\n'))).byDefault()))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "src/main/resources/META-INF/microprofile-config.properties, a=other, main",
    "src/main/resources/application-prod.properties, a=other, other",
    "src/main/resources/application-dev.properties, a=other, main",
    "src/main/resources/application.yaml, 'a: other', other",
    "src/main/resources/samples/application.properties, a=other, main",
    "config/application.properties, a=other, other"
  })
  void sourceWithTheHigherOrdinalWins(String path, String content, String expected) {
    assertThat(valueOfA(config(file(path, content), file(MAIN, "%prod.a=main")).byDefault()))
        .isEqualTo(expected);
  }

  @Test
  void hasEachDeployableProfile() {
    MicroProfileConfig config =
        config(file(MAIN, "%prod.a=prod\n%staging.b=1\n%dev.b=2\n%local-docker.b=3"));

    assertThat(config.profiles())
        .extracting(ProfileProperties::profile)
        .containsExactly(Optional.empty(), Optional.of("staging"));
    assertThat(valueOfA(config.profiles().get(1))).isEqualTo("prod");
  }

  @Test
  void selectedProfileReplacesAllOthers() {
    MicroProfileConfig config =
        MicroProfileConfig.of(
            List.of(file(MAIN, "%prod.a=prod\n%dev.a=dev")), Map.of(), List.of("dev"));

    assertThat(config.profiles()).map(MicroProfileConfigTest::valueOfA).containsExactly("dev");
  }

  @Test
  void variablesOverrideAndAddKeys() {
    ProfileProperties properties =
        MicroProfileConfig.of(
                List.of(file(MAIN, "in.commit-strategy=latest")),
                Map.of(
                    "IN_COMMIT_STRATEGY", Value.known("ignore", MANIFEST),
                    "_PROD_IN_GROUP_ID", Value.known("ferry", MANIFEST),
                    "_DEV_IN_CLIENT_ID", Value.known("laptop", MANIFEST)),
                List.of())
            .byDefault();

    assertThat(properties.under("in.").entrySet())
        .map(entry -> entry.getKey() + "=" + entry.getValue().value().display())
        .containsExactly("commit-strategy=ignore", "group.id=ferry");
  }

  @Test
  void furtherSourcesMakeItIncomplete() {
    assertThat(config(file(MAIN, "quarkus.kubernetes-config.enabled=false")).complete()).isTrue();
    assertThat(config(file(MAIN, "%prod.quarkus.config.locations=/etc/a")).complete()).isFalse();
  }

  @Test
  void longChainOfExpressionsEndsUnresolved() {
    String chain =
        IntStream.range(0, 10_000)
            .mapToObj(index -> "p%d=${p%d}\n".formatted(index, index + 1))
            .collect(Collectors.joining("", "a=${p0}\n", ""));

    assertThat(valueOfA(config(file(MAIN, chain)).byDefault())).isEqualTo("${p31}");
  }

  private static MicroProfileConfig config(ConfigFile... files) {
    return MicroProfileConfig.of(List.of(files), Map.of(), List.of());
  }

  private static ConfigFile file(String path, String content) {
    SourceText text = new SourceText(path, content);
    return path.endsWith(".yaml")
        ? ConfigReaders.yaml().read(text)
        : ConfigReaders.springProperties().read(text);
  }

  private static String valueOfA(ProfileProperties properties) {
    return properties.find("a").map(property -> property.value().display()).orElse("none");
  }

  @ParameterizedTest
  @CsvSource({"'', plain", "%staging.quarkus.config.profile.parent=prod, prod"})
  void profileOfAVariableReplacesProductionUnlessThatIsItsParent(String line, String expected) {
    MicroProfileConfig config =
        MicroProfileConfig.of(
            List.of(file(MAIN, "a=plain\n%prod.a=prod\n" + line)),
            Map.of(
                "QUARKUS_PROFILE", new Value.Known("staging", List.of(Site.startOf("app.yaml")))),
            List.of());

    assertThat(valueOfA(config.byDefault())).isEqualTo(expected);
  }
}
