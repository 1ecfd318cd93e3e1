package dev.eoslint.analyzer.frontend.java.scan;

import dev.eoslint.analyzer.ir.JavaFile;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Expands {@code import module} (JEP 511) into on-demand imports.
 *
 * <p>The table is fixed, so that results do not depend on the JDK that runs eoslint, and lists only
 * packages that the analysis has a use for. Any other module is assumed to export the package it is
 * named after.
 */
public final class ModuleImports {

  private static final Map<String, List<String>> EXPORTS =
      Map.of(
          "java.base",
              packages(
                  "java",
                  "io lang.reflect math net nio nio.channels nio.charset nio.file security text"
                      + " time time.format time.temporal util util.concurrent"
                      + " util.concurrent.atomic util.concurrent.locks util.function util.random"
                      + " util.regex util.stream"),
          "java.logging", List.of("java.util.logging"),
          "java.management", List.of("java.lang.management"),
          "java.sql", List.of("java.sql", "javax.sql"),
          "kafka.clients",
              packages(
                  "org.apache.kafka",
                  "clients clients.admin clients.consumer clients.producer common common.config"
                      + " common.errors common.header common.serialization"),
          "kafka.streams",
              packages(
                  "org.apache.kafka",
                  "streams streams.errors streams.kstream streams.processor.api streams.processor"
                      + " streams.state"),
          "spring.kafka",
              packages(
                  "org.springframework.kafka",
                  "annotation config core listener retrytopic support transaction"),
          "spring.context",
              packages(
                  "org.springframework",
                  "context context.annotation context.event scheduling.annotation stereotype"),
          "spring.jdbc",
              packages("org.springframework.jdbc", "core core.namedparam core.simple datasource"),
          "spring.tx",
              packages(
                  "org.springframework",
                  "dao transaction transaction.annotation transaction.event transaction.support"));

  private static final Map<String, List<String>> REQUIRES_TRANSITIVE =
      Map.of(
          "java.se", List.of("java.base", "java.management", "java.net.http", "java.sql"),
          "java.sql", List.of("java.logging"));

  private ModuleImports() {}

  /** Returns the imports that importing {@code module} amounts to. */
  public static List<JavaFile.Import> of(String module) {
    return Stream.concat(
            EXPORTS.getOrDefault(module, List.of(module)).stream()
                .map(name -> new JavaFile.Import(name, false, true)),
            REQUIRES_TRANSITIVE.getOrDefault(module, List.of()).stream()
                .flatMap(required -> of(required).stream()))
        .toList();
  }

  private static List<String> packages(String parent, String names) {
    return Stream.of(names.split(" ")).map(name -> parent + "." + name).toList();
  }
}
