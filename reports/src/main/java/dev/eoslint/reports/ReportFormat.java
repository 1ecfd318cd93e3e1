package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The formats that the command and the Maven goal offer. Later releases may add more. */
public enum ReportFormat {
  /** One line per finding. */
  TEXT("eoslint.txt"),
  /** The whole result; see {@link JsonReport}. */
  JSON("eoslint.json"),
  /** SARIF 2.1.0, for code scanning and editors. */
  SARIF("eoslint.sarif"),
  /** GitHub Actions annotations. */
  GITHUB("eoslint-github.txt"),
  /** A job summary or pull request comment. */
  MARKDOWN("eoslint.md"),
  /** GitLab Code Quality. */
  GITLAB("eoslint-gitlab.json"),
  /** Checkstyle XML. */
  CHECKSTYLE("eoslint-checkstyle.xml"),
  /** JUnit XML. */
  JUNIT("eoslint-junit.xml"),
  /** SonarQube generic issues. */
  SONAR("eoslint-sonar.json"),
  /** The page of {@link MapFormat#HTML}, which opens on the findings. */
  HTML("eoslint.html");

  private final String fileName;

  ReportFormat(String fileName) {
    this.fileName = fileName;
  }

  /** Returns the name that users write, such as {@code sarif}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the names of all formats. */
  public static List<String> words() {
    return Arrays.stream(values()).map(ReportFormat::word).toList();
  }

  /** Returns the format that {@code word} names, in any letter case. */
  public static Optional<ReportFormat> of(String word) {
    return Arrays.stream(values())
        .filter(format -> format.word().equalsIgnoreCase(word))
        .findFirst();
  }

  /** Returns the default file name, which no other format shares. */
  public String fileName() {
    return fileName;
  }

  /** Returns a writer of this format. */
  public Report report(ReportOptions options) {
    return switch (this) {
      case TEXT ->
          new ConsoleReport(
              ConsoleStyle.PLAIN,
              options.workingFolder(),
              OutputStream.nullOutputStream(),
              Optional.empty());
      case JSON -> new JsonReport(options.toolVersion());
      case SARIF -> (result, out) -> sarif(result, options).write(result, out);
      case GITHUB -> new GitHubReport();
      case MARKDOWN -> new MarkdownReport(options.commands());
      case GITLAB -> new GitLabReport();
      case CHECKSTYLE -> new CheckstyleReport();
      case JUNIT -> new JUnitReport();
      case SONAR -> new SonarReport();
      case HTML ->
          new MapHtmlReport(options.toolVersion(), MapHtmlReport.View.FINDINGS, options.commands());
    };
  }

  private static Report sarif(LintResult result, ReportOptions options) {
    return new SarifReport(
        SarifOptions.reproducible(options.toolVersion())
            .withRepositoryRoot(SitePaths.repositoryOf(result)));
  }

  /** Returns whether it lists the guarantees that are weaker than in the merge base. */
  public boolean comparesVerdicts() {
    return this == MARKDOWN;
  }
}
