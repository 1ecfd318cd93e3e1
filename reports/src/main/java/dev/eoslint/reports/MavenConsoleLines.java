package dev.eoslint.reports;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.path.FileNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lines for Maven's log in the form of Maven's own compiler messages, which editors and build
 * servers turn into links and annotations.
 */
public final class MavenConsoleLines {

  /** Where prose breaks. A headline, with its absolute path, is usually wider. */
  private static final int COLUMNS = 140;

  /** Like Maven's compiler, a message links to its source and does not quote it. */
  private static final MessageBody.Layout BRIEF =
      new MessageBody.Layout(
          new Palette(false),
          Commands.MAVEN,
          COLUMNS,
          /* quotesSource= */ false,
          (places, names) -> List.of(String.join("; ", labeled(places, names))));

  private static final MessageBody.Layout FULL =
      new MessageBody.Layout(
          new Palette(false),
          Commands.MAVEN,
          COLUMNS,
          /* quotesSource= */ true,
          MavenConsoleLines::labeled);

  /**
   * What the log says about the findings that one change settles.
   *
   * @param heading the place, rule and sentence of its first line
   * @param members one finding for each place
   */
  public record Message(Finding heading, List<Finding> members, List<Paragraph> body) {}

  private final LintResult result;
  private final Sources sources;

  /** Creates the lines of {@code result}. */
  public MavenConsoleLines(LintResult result) {
    this.result = result;
    this.sources = new Sources(result);
  }

  /** Returns {@code /absolute/path:[line,column] rule-name: message}. */
  public String of(Finding finding) {
    return loggedAs(finding.severity(), finding);
  }

  /** Returns the line of a finding at a level of the log, with its severity if that differs. */
  public String loggedAs(Severity level, Finding finding) {
    return line(finding.site(), level, finding, finding.message());
  }

  private String line(Site site, Severity level, Finding finding, String text) {
    String severity = finding.severity() == level ? "" : finding.severity().word() + ": ";
    return "%s %s%s: %s"
        .formatted(position(site), severity, finding.rule(), Printable.oneLine(text));
  }

  /**
   * Returns the ways to begin a message at the level of errors: at its own place, and at the client
   * that its file configures.
   */
  public List<Headline> errorHeadlines(Message message) {
    Finding heading = message.heading();
    List<Headline> headlines =
        new ArrayList<>(List.of(new Headline(heading.site(), loggedAs(Severity.ERROR, heading))));
    String named = Folders.name(heading.site().file()) + ": " + heading.message();
    String setting = "\n  in: " + position(heading.site());
    new ClientPlaces(result)
        .of(message.members())
        .map(client -> new Headline(client, line(client, Severity.ERROR, heading, named) + setting))
        .ifPresent(headlines::add);
    return headlines;
  }

  /** The text that begins a message, and the place at its start. */
  public record Headline(Site site, String text) {}

  /** Returns one message for each cause of some findings. */
  public List<Message> messages(List<Finding> findings, boolean withReasons) {
    return FindingGroup.of(findings, sources).stream()
        .map(group -> message(group, withReasons))
        .toList();
  }

  private Message message(FindingGroup group, boolean withReasons) {
    MessageBody body = new MessageBody(group, sources, BRIEF);
    Finding first = group.first();
    return new Message(
        new Finding(
            first.rule(),
            group.severity(),
            first.confidence(),
            group.message(),
            group.site(),
            List.of(),
            List.of()),
        group.members(),
        withReasons ? body.paragraphs(Background.brief(group)) : body.withoutReasons());
  }

  /**
   * Returns the short lines below that of a finding: its code, why, steps, the calls that lead to
   * it, related places and fix.
   */
  public List<String> details(Finding finding) {
    return new MessageBody(new FindingGroup(List.of(finding)), sources, FULL)
        .paragraphs(Background.whole(finding)).stream()
            .flatMap(paragraph -> paragraph.text().lines())
            .toList();
  }

  private static List<String> labeled(List<RelatedSite> places, ShortPlaces names) {
    return places.stream()
        .map(place -> "%s (%s)".formatted(place.label(), names.of(place.site())))
        .toList();
  }

  /** Returns {@code /absolute/path:[line,column] not checked (kind): reason and remedy}. */
  public String of(CoverageGap gap) {
    return "%s not checked (%s): %s"
        .formatted(
            position(gap.site()), Wording.of(gap.kind()), Printable.oneLine(Wording.of(gap)));
  }

  /**
   * Returns those of the three main gaps that are advisory, and a line that counts the gaps which
   * the log leaves out. The caller logs the {@link #gapsToWarnOf}.
   */
  public List<String> advisoryGaps() {
    List<CoverageGap> main =
        MainGaps.of(result).stream().filter(gap -> gap.kind().isAdvisory()).toList();
    Set<CoverageGap> warned = Set.copyOf(gapsToWarnOf());
    NamedItems items = new NamedItems(result);
    List<CoverageGap> gaps = result.coverage().gaps();
    List<CoverageGap> unlisted =
        gaps.stream()
            .filter(gap -> !main.contains(gap) && !warned.contains(gap) && !items.standFor(gap))
            .toList();
    List<String> lines = new ArrayList<>(main.stream().map(this::of).toList());
    SummaryLine.ofUnlisted(unlisted, gaps)
        .ifPresent(line -> lines.add(line + " The SARIF report and the debug log (-X) list all."));
    return lines;
  }

  /**
   * Returns the gaps that are not advisory, without the {@link AnsweredGaps}. Of those that share
   * their remedy and that items of the main checks already stand for, it returns only the first.
   */
  public List<CoverageGap> gapsToWarnOf() {
    NamedItems items = new NamedItems(result);
    // With failOnGaps, they are among the FailureCauses.
    AnsweredGaps answered = new AnsweredGaps(result, /* failOnGaps= */ false);
    List<CoverageGap> gaps =
        result.coverage().failingGaps().stream().filter(gap -> !answered.contains(gap)).toList();
    Set<CoverageGap> repeated =
        GapCause.of(gaps.stream().filter(items::standFor).toList()).stream()
            .flatMap(cause -> cause.gaps().stream().skip(1))
            .collect(Collectors.toSet());
    return gaps.stream().filter(gap -> !repeated.contains(gap)).toList();
  }

  /** Returns the {@link NamedItems}, without those that one of the {@link #gapsToWarnOf} names. */
  public List<String> mainCheckItems() {
    return new NamedItems(result)
        .without(gapsToWarnOf())
        .lines(group ->
            "%s %s (%s): %s"
                .formatted(
                    position(group.site()),
                    group.label(),
                    group.checks(),
                    group
                        .review()
                        .map(this::text)
                        .orElseGet(() -> Commands.MAVEN.inFix(group.text()) + group.code())));
  }

  private String text(ListenerReview review) {
    FindingGroup group = review.asGroup();
    return new MessageBody(group, sources, BRIEF)
        .paragraphs(Background.brief(group)).stream()
            .map(Paragraph::text)
            .collect(Collectors.joining("", Printable.oneLine(group.message()) + "\n", ""))
            .stripTrailing();
  }

  /** Returns the line that counts the outcomes of each main check; empty without Kafka. */
  public Optional<String> mainCheckCounts() {
    return MainCheckCounts.of(result);
  }

  /** Returns the first few stale baseline entries, and a line that counts the others. */
  public List<String> staleEntries() {
    StaleEntries stale = new StaleEntries(result);
    List<String> lines = new ArrayList<>(stale.shown().stream().map(this::of).toList());
    stale.countOfOmitted().ifPresent(count -> lines.add(count + " The debug log (-X) lists all."));
    return lines;
  }

  /** Returns {@code /absolute/path:[line,column] message}. */
  public String of(Notice notice) {
    return position(notice.site()) + " " + Printable.oneLine(notice.message());
  }

  /** Returns {@code /absolute/path:[line,column] label}. */
  public String of(RelatedSite place) {
    return position(place.site()) + " " + Printable.oneLine(place.label());
  }

  /**
   * Returns the two lines that close the run.
   *
   * @param elapsed how long the run took; not told when empty
   */
  public String summary(Optional<Duration> elapsed) {
    return SummaryLine.of(result, elapsed, Commands.MAVEN);
  }

  /** Returns the line that counts the fixable findings; empty if there are none. */
  public Optional<String> fixable() {
    return SummaryLine.ofFixes(result, Commands.MAVEN);
  }

  /** Returns the absolute path of a place's file; empty for a place in a jar. */
  public Optional<String> fileOf(Site site) {
    return JarPlaces.contains(site)
        ? Optional.empty()
        : Optional.of(
            FileNames.toString(
                FileNames.resolve(result.root(), site.file()).toAbsolutePath().normalize()));
  }

  private String position(Site site) {
    String file = fileOf(site).orElse(site.file());
    return Printable.oneLine(file) + ":[" + site.startLine() + "," + site.startColumn() + "]";
  }
}
