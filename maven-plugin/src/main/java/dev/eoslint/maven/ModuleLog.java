package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.reports.BuildSummary;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.FailureCauses;
import dev.eoslint.reports.MavenConsoleLines;
import dev.eoslint.reports.Paragraph;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.logging.Log;

/** Turns results into the lines of Maven's log, which a transcript holds until they are printed. */
final class ModuleLog {

  static final String PREFIX = "eoslint";

  /** The channels of the transcript. */
  enum Level {
    /** No line: it begins an entry, such as a finding, and its text identifies that. */
    ENTRY,
    /** The same for an entry that only a detailed log has. A stored log serves both kinds. */
    DETAIL_ENTRY,
    /** No line: it begins the summary of a log that is not detailed. */
    SUMMARY_ENTRY,
    /** No line: a paragraph of the next message that a build logs only once. */
    PARAGRAPH,
    /** No line: what later messages have in place of that paragraph. */
    STAND_IN,
    DEBUG,
    INFO,
    WARN,
    ERROR,
    /** What fails the build, if an IDE would drop it as an error: see {@link ProblemLog}. */
    ERROR_AS_WARNING
  }

  private final Transcript transcript;
  private final String prefix;

  /** Takes what stands before the name of a goal in the commands that the log advises. */
  ModuleLog(Transcript transcript, String prefix) {
    this.transcript = transcript;
    this.prefix = prefix;
  }

  /** Logs each line that {@link LoggedEntries} has left. */
  static void print(Transcript lines, Log log) {
    ProblemLog problems = new ProblemLog(log);
    for (Transcript.Part part : lines.parts()) {
      String text = part.text();
      switch (Level.valueOf(part.channel())) {
        case ENTRY, DETAIL_ENTRY, SUMMARY_ENTRY, PARAGRAPH, STAND_IN -> {}
        case DEBUG -> log.debug(text);
        case INFO -> text.lines().forEach(log::info);
        case WARN -> problems.warn(text);
        case ERROR -> problems.error(text);
        case ERROR_AS_WARNING -> problems.errorAsWarning(text);
      }
    }
  }

  /** Writes the findings, notices and coverage gaps of a module. */
  void write(LintResult module) {
    write(module, /* withReasons= */ true, module.verdict() != Gate.Verdict.PASSED);
  }

  /**
   * Writes the same.
   *
   * @param withReasons false if a message has only its places and its fix
   * @param buildFails whether every log gets the prominent notes, which may explain the failure
   */
  void write(LintResult module, boolean withReasons, boolean buildFails) {
    MavenConsoleLines lines = new MavenConsoleLines(module);
    lines
        .messages(module.inReadingOrder(), withReasons)
        .forEach(message -> addMessage(message, lines, module.gate()));
    FailureCauses causes = FailureCauses.of(module);
    causes.gaps().forEach(gap -> addFailure(lines.of(gap), gap.site(), lines));
    causes.faults().forEach(fault -> addFailure(lines.of(fault), fault.site(), lines));
    List<CoverageGap> warned = lines.gapsToWarnOf();
    for (CoverageGap gap : module.coverage().gaps()) {
      if (!causes.gaps().contains(gap)) {
        addLine(Level.DETAIL_ENTRY, warned.contains(gap) ? Level.WARN : Level.DEBUG, lines.of(gap));
      }
    }
    Set<Site> logged = warned.stream().map(CoverageGap::site).collect(Collectors.toSet());
    for (Notice notice : module.notices()) {
      if (notice.isProminent()) {
        addLine(buildFails ? Level.ENTRY : Level.DETAIL_ENTRY, Level.WARN, lines.of(notice));
      } else if (!causes.faults().contains(notice)) {
        boolean untold =
            notice.level() == Notice.Level.INCOMPLETE && !logged.contains(notice.site());
        addLine(Level.DETAIL_ENTRY, untold ? Level.WARN : Level.DEBUG, lines.of(notice));
      }
    }
  }

  /**
   * Adds a message. One that fails the build is an error at a place in code where possible, since
   * IntelliJ IDEA can open no other kind of line.
   */
  private void addMessage(MavenConsoleLines.Message message, MavenConsoleLines lines, Gate gate) {
    Finding heading = message.heading();
    add(gate.fails(heading) ? Level.ENTRY : Level.DETAIL_ENTRY, identityOf(message.members()));
    if (!gate.fails(heading) && heading.severity() != Severity.ERROR) {
      Level level = heading.severity() == Severity.INFO ? Level.INFO : Level.WARN;
      addMessage(level, lines.of(heading), message, lines);
      return;
    }
    lines.errorHeadlines(message).stream()
        .filter(each -> isLocated(each.text(), each.site(), lines))
        .findFirst()
        .ifPresentOrElse(
            located -> addMessage(Level.ERROR, located.text(), message, lines),
            () ->
                addMessage(
                    Level.ERROR_AS_WARNING,
                    lines.loggedAs(Severity.WARNING, heading),
                    message,
                    lines));
  }

  private static boolean isLocated(String text, Site site, MavenConsoleLines lines) {
    String headline = text.lines().findFirst().orElse("");
    return lines.fileOf(site).filter(file -> ProblemLog.locates(headline, file)).isPresent();
  }

  private void addMessage(
      Level level, String headline, MavenConsoleLines.Message message, MavenConsoleLines lines) {
    StringBuilder text = new StringBuilder(headline).append('\n');
    for (Paragraph paragraph : message.body()) {
      text.append(paragraph.text());
      if (!paragraph.standIn().equals(paragraph.text())) {
        add(Level.PARAGRAPH, paragraph.text());
        add(Level.STAND_IN, paragraph.standIn());
      }
    }
    add(level, text.toString());
    for (Finding member : message.members()) {
      if (message.members().size() > 1) {
        add(Level.DEBUG, lines.of(member));
        lines.details(member).forEach(line -> add(Level.DEBUG, line));
      }
      Stream.concat(member.path().stream(), member.related().stream())
          .forEach(place -> add(Level.DEBUG, "  " + lines.of(place)));
    }
  }

  private static String identityOf(List<Finding> parts) {
    return parts.stream()
        .map(part -> part.site() + " " + part.severity() + " " + part.rule())
        .collect(Collectors.joining("\n"));
  }

  private void addFailure(String line, Site site, MavenConsoleLines lines) {
    addLine(Level.ENTRY, isLocated(line, site, lines) ? Level.ERROR : Level.ERROR_AS_WARNING, line);
  }

  private void addLine(Level entry, Level level, String line) {
    add(entry, line);
    add(level, line);
  }

  /** Logs the lines of a module that fails, and then those of the others, which Maven may skip. */
  static void printFailing(Transcript own, Transcript others, Log log) {
    print(own, log);
    if (others.parts().stream().anyMatch(line -> !line.channel().equals(Level.DEBUG.name()))) {
      log.info("In other modules:");
    }
    print(others, log);
  }

  /**
   * Closes the run, for a log of either kind.
   *
   * @param build what all modules report
   * @param elapsed how long the run took
   * @param report where the report lies; empty when it could not be written
   */
  void close(LintResult build, Duration elapsed, Optional<Path> report) {
    add(Level.SUMMARY_ENTRY, "");
    new BuildSummary(build, Commands.MAVEN).lines().forEach(this::advise);
    add(Level.DETAIL_ENTRY, "summary");
    MavenConsoleLines lines = new MavenConsoleLines(build);
    List<Notice> stale = build.known().entriesToPrune();
    lines.staleEntries().forEach(line -> add(Level.WARN, line));
    if (!stale.isEmpty()) {
      advise("To prune the baseline: mvn eoslint:baseline -Deoslint.baseline.prune");
    }
    lines.mainCheckItems().forEach(this::advise);
    lines.advisoryGaps().forEach(this::advise);
    lines.mainCheckCounts().ifPresent(this::advise);
    advise(lines.summary(Optional.of(elapsed)));
    List<String> next =
        Stream.concat(
                lines.fixable().stream(),
                report.map(file -> Printable.lines("Report: " + file)).stream())
            .toList();
    if (!build.findings().isEmpty() && !next.isEmpty()) {
      advise(String.join(" ", next));
    }
  }

  private void advise(String line) {
    add(Level.INFO, withPrefix(line, prefix));
  }

  /** Returns advice with the goals named as this build can call them. */
  static String withPrefix(String line, String prefix) {
    return line.replace("mvn " + PREFIX + ":", "mvn " + prefix + ":");
  }

  private void add(Level level, String line) {
    transcript.add(level.name(), line);
  }
}
