package dev.eoslint.analyzer.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.analysis.ApplicationReader;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnsupportedCodeTest {

  private static final String KOTLIN =
      "package com.acme\nimport org.springframework.kafka.core.KafkaTemplate";

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A.kt | import org.apache.kafka.clients.producer.* | Kotlin
          A.scala | import fs2.kafka.{KafkaConsumer, Acks} | Scala
          A.groovy | import org.apache.kafka.streams.KafkaStreams | Groovy
          A.java | import org.apache.beam.sdk.io.kafka.KafkaIO; | Apache Beam
          A.java | import akka.kafka.*; class A { ProducerSettings s; } | Akka Streams
          A.java | import io.vertx.kafka.client.consumer.KafkaConsumer; | Vert.x
          application.properties | mp.messaging.incoming.a.connector=liberty-kafka | MicroProfile
          A.java | import org.apache.kafka.connect.transforms.Transformation; | Kafka Connect transformation
          axon.json | {"config": {"axon.kafka.default-topic": "events"}} | Axon
          axon.properties | axon.kafka.default-topic=events | Axon
          application.yml | camel: {component.kafka: {brokers: a}} | Apache Camel
          A.java | import org.apache.pekko.kafka.ConsumerSettings; | Apache Pekko
          """)
  void namesTheLanguageOrFramework(String file, String content, String name) throws IOException {
    write(file, content);

    assertThat(gaps(path -> true))
        .singleElement()
        .extracting(CoverageGap::reason)
        .asString()
        .startsWith(name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A.kt | /* ; import org.apache.kafka.clients.Admin */
          A.kt | val text = "; import org.apache.kafka.clients.Admin"
          A.kt | package com.acme.web; import com.acme.kafka.Order
          src/test/kotlin/A.kt | import org.apache.kafka.clients.Admin
          A.java | import com.acme.KafkaSink; // like org.apache.flink
          A.java | import org.apache.camel.builder.RouteBuilder;
          a.properties | !axon.kafka.default-topic=events
          application.properties | logging.level.org.apache.camel.component.kafka=INFO
          """)
  void ignoresLookalikes(String file, String content) throws IOException {
    write(file, content);

    assertThat(gaps(path -> true)).isEmpty();
  }

  @Test
  void brokerNeutralFrameworkNeedsItsKafkaArtifact() throws IOException {
    String component = "<artifactId>camel-kafka</artifactId>";
    write("a/pom.xml", component);
    write("b/pom.xml", "<!-- " + component + " -->");
    write("a/Routes.java", "import org.apache.camel.builder.RouteBuilder;");
    write("b/Routes.java", "import org.apache.camel.builder.RouteBuilder;");

    assertThat(gaps(path -> true))
        .extracting(gap -> gap.site().file())
        .containsExactly("a/Routes.java");
  }

  @Test
  void moduleGetsOneGapAtItsFirstReportedFile() throws IOException {
    write("a/build.gradle", "");
    write("a/A.kt", KOTLIN);
    write("a/B.kt", KOTLIN);
    write("b/C.kt", KOTLIN);

    assertThat(gaps(path -> true))
        .extracting(gap -> gap.site().toString())
        .containsExactly("a/A.kt:2:1", "b/C.kt:2:1");
    assertThat(gaps(path -> true).get(0).reason()).contains("2 files");
    assertThat(gaps("a/B.kt"::equals))
        .extracting(gap -> gap.site().file())
        .containsExactly("a/B.kt");
  }

  private void write(String file, String content) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    Files.writeString(root.resolve(file), content);
  }

  private List<CoverageGap> gaps(Predicate<String> reported) {
    return UnsupportedCode.gaps(
        SourceTree.read(
            new SourceRequest(
                root,
                List.of(root),
                List.of(),
                UnsupportedCode.addTriggersTo(ApplicationReader.triggerWords()),
                false)),
        reported);
  }
}
