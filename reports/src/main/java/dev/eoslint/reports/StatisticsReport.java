package dev.eoslint.reports;

import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One line per rule and severity, the most frequent first: the count, the severity, the rule, and
 * how many have an automatic fix.
 */
public final class StatisticsReport implements Report {

  private static final Comparator<List<Finding>> ORDER =
      Comparator.<List<Finding>>comparingInt(alike -> -alike.size())
          .thenComparing(alike -> alike.get(0).severity(), Comparator.reverseOrder())
          .thenComparing(alike -> alike.get(0).rule());

  /** Creates the report. */
  public StatisticsReport() {}

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    List<List<Finding>> groups =
        result.findings().stream()
            .collect(
                Collectors.groupingBy(
                    finding -> List.of(finding.rule(), finding.severity().word())))
            .values()
            .stream()
            .sorted(ORDER)
            .toList();
    int digits = groups.isEmpty() ? 1 : Integer.toString(groups.get(0).size()).length();
    int letters = groups.stream().mapToInt(alike -> alike.get(0).rule().length()).max().orElse(1);
    String layout = "%" + digits + "s  %-7s  %-" + letters + "s  %s";
    for (List<Finding> alike : groups) {
      Finding first = alike.get(0);
      String line =
          layout.formatted(
              alike.size(), first.severity().word(), first.rule(), fixes(alike, result));
      out.write((line.stripTrailing() + "\n").getBytes(StandardCharsets.UTF_8));
    }
    out.flush();
  }

  private static String fixes(List<Finding> findings, LintResult result) {
    List<Fix> fixes =
        findings.stream()
            .flatMap(finding -> result.fixes().applicableTo(finding).stream())
            .toList();
    long safe = fixes.stream().filter(Fix::isSafe).count();
    long unsafe = fixes.size() - safe;
    if (safe == 0) {
      return unsafe == 0 ? "" : unsafe + " fixable with --unsafe";
    }
    return safe + " fixable" + (unsafe == 0 ? "" : ", " + unsafe + " more with --unsafe");
  }
}
