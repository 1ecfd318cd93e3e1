package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * JUnit XML, with one suite per file and one case per finding or gap. Those that do not fail the
 * run are skipped cases, so that the CI server's verdict agrees with the exit code.
 */
final class JUnitReport implements Report {

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    SitePaths paths = new SitePaths(result);
    Map<String, List<Case>> suites =
        cases(result, paths).stream()
            .sorted(Comparator.comparing(test -> test.entry().site()))
            .collect(
                Collectors.groupingBy(
                    test -> paths.inRepository(test.entry().site()),
                    TreeMap::new,
                    Collectors.toList()));
    XmlElement root = new XmlElement("testsuites").attribute("name", Tool.NAME);
    suites.forEach((file, cases) -> addCases(addSuite(root, file, cases), cases, paths));
    if (suites.isEmpty()) {
      // Some servers reject a report without tests.
      addCase(addSuite(root, Tool.NAME, List.of()).attribute("tests", 1), Tool.NAME, "no findings");
    }
    root.writeDocument(out);
  }

  private List<Case> cases(LintResult result, SitePaths paths) {
    List<Case> cases = new ArrayList<>();
    for (Severity severity : Severity.values()) {
      Status status = result.gate().failOn().includes(severity) ? Status.FAILURE : Status.SKIPPED;
      Entry.findings(result.inReadingOrder(), severity, paths)
          .forEach(entry -> cases.add(new Case(entry, status)));
    }
    Entry.failingEntries(result).forEach(entry -> cases.add(new Case(entry, Status.FAILURE)));
    Status ofGaps = result.gate().failOnGaps() ? Status.FAILURE : Status.SKIPPED;
    Entry.failingGaps(result).forEach(entry -> cases.add(new Case(entry, ofGaps)));
    Entry.advisoryCauses(result, paths)
        .forEach(entry -> cases.add(new Case(entry, Status.SKIPPED)));
    Status ofFaults = result.verdict() == Gate.Verdict.INCOMPLETE ? Status.ERROR : Status.SKIPPED;
    Entry.failures(result).forEach(entry -> cases.add(new Case(entry, ofFaults)));
    return cases;
  }

  private static XmlElement addSuite(XmlElement root, String name, List<Case> cases) {
    return root.addChild("testsuite")
        .attribute("name", name)
        .attribute("tests", cases.size())
        .attribute("failures", count(cases, Status.FAILURE))
        .attribute("errors", count(cases, Status.ERROR))
        .attribute("skipped", count(cases, Status.SKIPPED))
        .attribute("time", 0);
  }

  private static void addCases(XmlElement suite, List<Case> cases, SitePaths paths) {
    Map<String, Integer> occurrences = new HashMap<>();
    for (Case test : cases) {
      Entry entry = test.entry();
      String file = paths.inRepository(entry.site());
      // Servers merge cases of one name and track them by it, so it is unique but has no line.
      int occurrence = occurrences.merge(entry.name(), 1, Integer::sum);
      XmlElement element =
          addCase(
              suite, file, occurrence == 1 ? entry.name() : entry.name() + " (" + occurrence + ")");
      (JarPlaces.contains(entry.site())
              ? element
              : element.attribute("file", file).attribute("line", entry.site().startLine()))
          .addChild(test.status().name().toLowerCase(Locale.ROOT))
          .attribute("type", entry.name())
          .attribute("message", entry.message())
          .setText(entry.text(paths));
    }
  }

  private static XmlElement addCase(XmlElement suite, String className, String name) {
    return suite
        .addChild("testcase")
        .attribute("name", name)
        .attribute("classname", className)
        .attribute("time", 0);
  }

  private static long count(List<Case> cases, Status status) {
    return cases.stream().filter(test -> test.status() == status).count();
  }

  private record Case(Entry entry, Status status) {}

  /** Named after the XML elements. */
  private enum Status {
    FAILURE,
    ERROR,
    SKIPPED
  }
}
