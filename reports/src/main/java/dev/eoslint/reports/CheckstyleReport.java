package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;

/** Checkstyle's XML report, with absolute paths like the original. */
final class CheckstyleReport implements Report {

  /** A version of Checkstyle, not of eoslint. */
  private static final String FORMAT_VERSION = "8.0";

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    SitePaths paths = new SitePaths(result);
    XmlElement root = new XmlElement("checkstyle").attribute("version", FORMAT_VERSION);
    Map<String, XmlElement> files = new HashMap<>();
    for (Finding finding : result.findings()) {
      XmlElement file =
          files.computeIfAbsent(
              paths.absolute(JarPlaces.inProject(finding.site(), result.sources())),
              path -> root.addChild("file").attribute("name", path));
      file.addChild("error")
          .attribute("line", finding.site().startLine())
          .attribute("column", finding.site().startColumn())
          .attribute("severity", finding.severity().word())
          .attribute("message", Wording.of(finding))
          .attribute("source", Tool.NAME + "." + finding.rule());
    }
    root.writeDocument(out);
  }
}
