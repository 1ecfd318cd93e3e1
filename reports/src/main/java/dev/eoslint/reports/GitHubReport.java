package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Workflow commands, which GitHub Actions reads from standard output and shows as annotations. Only
 * what fails the run gets one, since anything else would come back on every pull request.
 */
final class GitHubReport implements Report {

  /** GitHub keeps this many annotations per level and step. The log still shows the others. */
  private static final int ANNOTATIONS_PER_LEVEL = 10;

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    SitePaths paths = new SitePaths(result);
    FailureCauses causes = FailureCauses.of(result);
    List<Entry> errors = new ArrayList<>(Entry.findings(causes.findings(), Severity.ERROR, paths));
    causes.faults().forEach(fault -> errors.add(Entry.ofNotice(fault)));
    causes.gaps().forEach(gap -> errors.add(Entry.ofGap(gap)));
    errors.addAll(Entry.failingEntries(result));
    List<Entry> warnings = Entry.findings(causes.findings(), Severity.WARNING, paths);
    List<Entry> notices = Entry.findings(causes.findings(), Severity.INFO, paths);

    StringBuilder log = new StringBuilder();
    errors.forEach(entry -> log.append(command("error", entry, paths)));
    warnings.forEach(entry -> log.append(command("warning", entry, paths)));
    // Before the other notices, or it could be dropped itself.
    if (Stream.of(errors, warnings, notices)
        .anyMatch(level -> level.size() > ANNOTATIONS_PER_LEVEL)) {
      log.append(
              "::notice title=eoslint::GitHub shows only some of the annotations. The log lists all"
                  + " ")
          .append(errors.size() + warnings.size() + notices.size())
          .append(".\n");
    }
    notices.forEach(entry -> log.append(command("notice", entry, paths)));
    out.write(log.toString().getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /** The text repeats the position because the log does not show a command's properties. */
  private static String command(String level, Entry entry, SitePaths paths) {
    String place =
        JarPlaces.contains(entry.site())
            ? ""
            : "file=%s,%s,"
                .formatted(property(paths.inRepository(entry.site())), range(entry.site()));
    return "::%s %stitle=%s::%s\n"
        .formatted(level, place, property(entry.name()), data(entry.text(paths)));
  }

  /** GitHub accepts columns only within one line. */
  private static String range(Site site) {
    String lines = "line=" + site.startLine() + ",endLine=" + site.endLine();
    return site.startLine() == site.endLine()
        ? lines + ",col=" + site.startColumn() + ",endColumn=" + site.endColumn()
        : lines;
  }

  private static String property(String value) {
    return data(Printable.sourceLine(value)).replace(":", "%3A").replace(",", "%2C");
  }

  private static String data(String printable) {
    return printable.replace("%", "%25").replace("\n", "%0A");
  }
}
