package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code ContainerCustomizer} is advised, and counts as a cure, only where Boot applies it. */
final class CustomizerCuresTest {
  private static final String RULE = "abort-without-rewind";
  private static final String CUSTOMIZER =
      """
      @Bean
      ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> stop() {
        return container -> container.getContainerProperties().setStopContainerWhenFenced(true);
      }
      """;

  private FixProject project;

  @BeforeEach
  void createProject(@TempDir Path root) {
    project = new FixProject(root);
  }

  @Test
  void onlyACustomizerOfObjectsIsACure() throws IOException {
    service("3.1.0", CUSTOMIZER.replace("Object", "String"));
    assertThat(advice()).singleElement().asString().contains("ContainerCustomizer<Object, Object,");

    service("3.1.0", CUSTOMIZER);
    assertThat(advice()).isEmpty();
  }

  @Test
  void olderBootNeedsAPostProcessor() throws IOException {
    service("3.0.13", CUSTOMIZER);
    assertThat(advice())
        .singleElement()
        .asString()
        .contains("BeanPostProcessor")
        .doesNotContain("Customizer");

    service(
        "3.0.13",
        """
        @Bean
        static BeanPostProcessor stop() {
          return new BeanPostProcessor() {
            public Object postProcessAfterInitialization(Object bean, String name) {
              if (bean instanceof ConcurrentKafkaListenerContainerFactory<?, ?> factory) {
                factory.getContainerProperties().setStopContainerWhenFenced(true);
              }
              return bean;
            }
          };
        }
        """);
    assertThat(advice()).isEmpty();
  }

  private void service(String boot, String beans) throws IOException {
    project
        .listener("")
        .write(
            FixProject.PROPERTIES, "spring.kafka.producer.transaction-id-prefix=tx-${HOSTNAME}-\n")
        .write(
            "pom.xml",
            """
            <project>
              <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>%s</version></parent>
              <artifactId>relay</artifactId>
              <dependencies><dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies>
            </project>
            """
                .formatted(boot))
        .write(
            "src/main/java/Containers.java",
            """
            import org.springframework.beans.factory.config.BeanPostProcessor;
            import org.springframework.context.annotation.*;
            import org.springframework.kafka.config.*;
            import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
            @Configuration
            class Containers { %s }
            """
                .formatted(beans));
  }

  private List<String> advice() {
    return project.defaultFindings().stream()
        .filter(it -> it.rule().equals(RULE))
        .map(Finding::fix)
        .toList();
  }
}
