package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A Spring Boot service of one file, whose advice is read. */
final class AdvisedService {
  static final String PREFIX = "spring.kafka.producer.transaction-id-prefix=relay-${HOSTNAME}-";

  private static final String CODE =
      """
      import java.util.*;
      import org.apache.kafka.clients.consumer.ConsumerRecord;
      import org.apache.kafka.common.serialization.ByteArraySerializer;
      import org.apache.kafka.common.serialization.StringDeserializer;
      import org.apache.kafka.common.serialization.StringSerializer;
      import org.springframework.beans.factory.annotation.*;
      import org.springframework.context.annotation.*;
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.config.*;
      import org.springframework.kafka.core.*;
      import org.springframework.kafka.listener.*;
      import org.springframework.kafka.transaction.*;
      import org.springframework.scheduling.annotation.*;
      import org.springframework.transaction.annotation.*;
      @org.springframework.stereotype.Service class Relay {
        @Autowired KafkaTemplate<String, String> kafka;
        %s
      }
      @org.springframework.boot.autoconfigure.SpringBootApplication @EnableAsync class Wiring {
        %s
      }
      """;

  private final FixProject project;

  /**
   * Writes the service.
   *
   * @param members those of the bean {@code Relay}, which has the template {@code kafka}
   * @param beans the bean methods
   */
  AdvisedService(Path root, String members, String beans, String... properties) throws IOException {
    project =
        new FixProject(root)
            .write(
                "build.gradle",
                "dependencies { implementation 'org.springframework.kafka:spring-kafka:3.3.10' }")
            .write(
                FixProject.PROPERTIES,
                "spring.kafka.consumer.group-id=relay\nspring.kafka.consumer.isolation-level=read_committed\n"
                    + String.join("\n", properties)
                    + "\n")
            .write(FixProject.RELAY, CODE.formatted(members, beans));
  }

  FixProject project() {
    return project;
  }

  /** Returns the first finding of a rule in a run with the default settings. */
  Finding finding(String rule) {
    List<Finding> all = project.defaultFindings();
    assertThat(all).extracting(Finding::rule).contains(rule);
    return all.stream().filter(each -> each.rule().equals(rule)).findFirst().orElseThrow();
  }

  /** Returns the code of a finding; an empty string if it has none. */
  static String codeOf(Finding finding) {
    return finding.fixDetails().snippet().map(FixDetails.Snippet::text).orElse("");
  }
}
