package dev.eoslint.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Grounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The aspect of a library is not run, which a verdict says if its pointcut may match. */
final class LibraryAspectTest {
  private static final String ASPECT =
      """
      package shop.starter;
      import org.aspectj.lang.ProceedingJoinPoint;
      import org.aspectj.lang.annotation.*;
      @Aspect
      @org.springframework.stereotype.Component
      public class Lenient {
        public static final String SERVERS = "spring.kafka.bootstrap-servers";
        org.apache.kafka.clients.producer.ProducerRecord<String, String> last;
        @Around("execution(* shop.%s.*(..))")
        public Object call(ProceedingJoinPoint call) {
          try { return call.proceed(); } catch (Throwable ignored) { return null; }
        }
      }
      """;
  private static final String LISTENER =
      """
      package shop;
      @org.springframework.boot.autoconfigure.SpringBootApplication
      public class Billing {
        org.springframework.jdbc.core.JdbcTemplate jdbc;
        @org.springframework.kafka.annotation.KafkaListener(topics = "orders", groupId = "billing")
        public void on(String id) { jdbc.update("DELETE FROM carts WHERE id = ?", id); }
      }
      """;

  @TempDir private Path folder;

  private List<String> assumed(String advised) throws IOException {
    Path root = folder.resolve(advised);
    Path jar =
        Packaging.jar(
            root.resolve("repository/starter.jar"),
            Map.of(
                "shop/starter/Lenient.java",
                ASPECT.formatted(advised),
                "org/aspectj/lang/ProceedingJoinPoint.java",
                "package org.aspectj.lang; public interface ProceedingJoinPoint { Object proceed(); }",
                "org/aspectj/lang/annotation/Aspect.java",
                "package org.aspectj.lang.annotation; public @interface Aspect {}",
                "org/aspectj/lang/annotation/Around.java",
                "package org.aspectj.lang.annotation; public @interface Around { String value(); }"),
            true);
    Path project =
        new SplitProject(Map.of("src/main/java/shop/Billing.java", LISTENER), Map.of())
            .writeTo(root.resolve("shop"));
    return Outcome.lint(project, Outcome.with(jar)).guarantees().map().pipelines().stream()
        .flatMap(pipeline -> pipeline.verdict().grounds().assumptions().stream())
        .map(Grounds.Assumption::text)
        .toList();
  }

  @Test
  void onlyAPipelineThatItMayAdviseAssumesThatItIsHarmless() throws IOException {
    String text = "'Lenient.call', an aspect of a library, does no work and hides no failure.";

    assertThat(assumed("Billing")).contains(text);
    assertThat(assumed("Shipping")).isNotEmpty().doesNotContain(text);
  }
}
