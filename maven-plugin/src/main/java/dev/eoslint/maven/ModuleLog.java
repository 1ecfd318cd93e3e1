package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.reports.MavenConsoleLines;
import dev.eoslint.reports.Paragraph;
import dev.eoslint.reports.Printable;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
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
    /** No line: a paragraph of the next message that a build logs only once. */
    PARAGRAPH,
    /** No line: what later messages have in place of that paragraph. */
    STAND_IN,
    DEBUG,
    INFO,
    /** An info past the first few of its rule. A stored log serves short and full logs alike. */
    FURTHER_INFO,
    /** What stands for the further infos where they are left out. */
    COUNT_OF_FURTHER_INFOS,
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

  /** Logs each line, but only the first few infos of a rule. */
  static void print(Transcript lines, Log log) {
    print(lines, log, /* allInfos= */ false);
  }

  /** Logs each line. Without {@code allInfos}, only the first few infos of a rule are listed. */
  static void print(Transcript lines, Log log, boolean allInfos) {
    ProblemLog problems = new ProblemLog(log);
    for (Transcript.Part part : lines.parts()) {
      String text = part.text();
      switch (Level.valueOf(part.channel())) {
        case ENTRY, PARAGRAPH, STAND_IN -> {}
        case DEBUG -> log.debug(text);
        case INFO -> text.lines().forEach(log::info);
        case FURTHER_INFO -> text.lines().forEach(allInfos ? log::info : log::debug);
        case COUNT_OF_FURTHER_INFOS -> {
          if (!allInfos) {
            log.info(text);
          }
        }
        case WARN -> problems.warn(text);
        case ERROR -> problems.error(text);
        case ERROR_AS_WARNING -> problems.errorAsWarning(text);
      }
    }
  }

  /** Writes the findings, notices and coverage gaps of a module. */
  void write(LintResult module) {
    write(module, /* withReasons= */ true);
  }

  /** Writes the same. Without reasons, a message has only its places and its fix. */
  void write(LintResult module, boolean withReasons) {
    MavenConsoleLines lines = new MavenConsoleLines(module);
    List<Finding> shown = lines.shownFindings();
    lines
        .messages(shown, withReasons)
        .forEach(message -> addMessage(message, lines, module.gate()));
    List<Finding> further = new ArrayList<>(module.inReadingOrder());
    further.removeAll(Set.copyOf(shown));
    lines
        .messages(further, withReasons)
        .forEach(
            message -> addMessage(Level.FURTHER_INFO, lines.of(message.heading()), message, lines));
    add(Level.ENTRY, "count of " + identityOf(module.unfolded()));
    lines.omittedInfos().ifPresent(line -> add(Level.COUNT_OF_FURTHER_INFOS, line));
    List<CoverageGap> gaps = lines.gapsToWarnOf();
    Set<Site> faults =
        module.gate().failingFaults(module).stream().map(Notice::site).collect(Collectors.toSet());
    for (CoverageGap gap : gaps) {
      boolean fails = module.gate().fails(gap) || faults.contains(gap.site());
      addProblem(lines.of(gap), gap.site(), fails, lines);
    }
    module.coverage().gaps().stream()
        .filter(gap -> !gaps.contains(gap))
        .forEach(gap -> addEntry(Level.DEBUG, lines.of(gap)));
    Set<Site> logged = gaps.stream().map(CoverageGap::site).collect(Collectors.toSet());
    for (Notice notice : module.notices()) {
      if (notice.isProminent()
          || (notice.level() == Notice.Level.INCOMPLETE && !logged.contains(notice.site()))) {
        addProblem(lines.of(notice), notice.site(), faults.contains(notice.site()), lines);
      } else {
        addEntry(Level.DEBUG, lines.of(notice));
      }
    }
  }

  /**
   * Adds a message. One that fails the build is an error at a place in code where possible, since
   * IntelliJ IDEA can open no other kind of line.
   */
  private void addMessage(MavenConsoleLines.Message message, MavenConsoleLines lines, Gate gate) {
    Finding heading = message.heading();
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
    add(Level.ENTRY, identityOf(message.members()));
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

  private void addProblem(String line, Site site, boolean fails, MavenConsoleLines lines) {
    addEntry(fails && isLocated(line, site, lines) ? Level.ERROR : Level.WARN, line);
  }

  private void addEntry(Level level, String line) {
    add(Level.ENTRY, line);
    add(level, line);
  }

  /**
   * Logs the lines of a module that fails, and then those of the others, which Maven may not get
   * to. Without {@code allInfos}, an info keeps only its first line, so that it does not bury what
   * fails.
   */
  static void printFailing(Transcript own, Transcript others, Log log, boolean allInfos) {
    print(allInfos ? own : withOneLinePerInfo(own), log, allInfos);
    if (others.parts().stream().anyMatch(line -> !line.channel().equals(Level.DEBUG.name()))) {
      log.info("In other modules:");
    }
    print(allInfos ? others : withOneLinePerInfo(others), log, allInfos);
    if (!allInfos
        && Stream.of(own, others)
            .flatMap(lines -> lines.parts().stream())
            .anyMatch(ModuleLog::isInfoWithDetails)) {
      log.info(
          "While the build fails, an info has one line. To see its fix, run with -Deoslint.showInfos.");
    }
  }

  private static Transcript withOneLinePerInfo(Transcript lines) {
    Transcript brief = new Transcript();
    for (Transcript.Part part : lines.parts()) {
      brief.add(
          part.channel(),
          isInfoWithDetails(part)
              ? part.text().substring(0, part.text().indexOf('\n'))
              : part.text());
    }
    return brief;
  }

  private static boolean isInfoWithDetails(Transcript.Part part) {
    return part.channel().equals(Level.INFO.name()) && part.text().lines().count() > 1;
  }

  /**
   * Closes the run.
   *
   * @param build what all modules report
   * @param elapsed how long the run took
   * @param report where the report lies; empty when it could not be written
   */
  void close(LintResult build, Duration elapsed, Optional<Path> report) {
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
