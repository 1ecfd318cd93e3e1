package dev.eoslint.benchmarks.compare;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pieces of reports on a file A.java, in JSON with single quotes. */
final class Reports {
  private Reports() {}

  static String at(int line) {
    return "'location': {'path': 'A.java', 'startLine': " + line + ", 'endLine': " + line + "}";
  }

  static String finding(String rule, String severity, int line, String message, String... more) {
    return "{'rule': '%s', 'severity': '%s', 'message': '%s', %s}"
        .formatted(
            rule,
            severity,
            message,
            Stream.concat(Stream.of(at(line)), Stream.of(more)).collect(Collectors.joining(",")));
  }

  static String related(String label, int line) {
    return "'related': [{'label': '%s', %s}]".formatted(label, at(line));
  }

  static String findings(String... findings) {
    return report(String.join(",", findings), "", "");
  }

  /** Returns what serves both as the report of a check and as a map. */
  static String report(String findings, String pipelines, String gaps) {
    return "{'schemaVersion': 1, 'findings': [%s], 'pipelines': [%s], 'coverage': {'gaps': [%s]}, 'coverageGaps': [%s]}"
        .formatted(findings, pipelines, gaps, gaps)
        .replace('\'', '"');
  }
}
