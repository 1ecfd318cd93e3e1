package dev.eoslint.analyzer.frontend.java.scan;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
      Map.copyOf(
          DataTable.lines(ModuleImports.class, "module-exports.txt").stream()
              .map(line -> line.split(" ", 2))
              .collect(
                  Collectors.groupingBy(
                      row -> row[0], Collectors.mapping(row -> row[1], Collectors.toList()))));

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
}
