package dev.eoslint.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.RelatedSite;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The lines below the heading of a message in a console or build log. They end with the fix. */
final class MessageBody {
  private static final int SHOWN_SNIPPETS = 2;

  /**
   * What differs between a console and Maven's log.
   *
   * @param columns where prose breaks
   * @param quotesSource whether a place comes with its code
   * @param related words related places, as one text or as one for each
   */
  record Layout(
      Palette palette,
      Commands commands,
      int columns,
      boolean quotesSource,
      BiFunction<List<RelatedSite>, ShortPlaces, List<String>> related) {}

  private final FindingGroup group;
  private final Sources sources;
  private final Layout layout;
  private final ShortPlaces places;

  MessageBody(FindingGroup group, Sources sources, Layout layout) {
    this.group = group;
    this.sources = sources;
    this.layout = layout;
    this.places = group.shortPlaces();
  }

  List<Paragraph> paragraphs(Background background) {
    List<Paragraph> paragraphs = new ArrayList<>();
    paragraphs.add(where(/* withReasons= */ true));
    paragraphs.add(
        new Paragraph(labeled(group.review().isPresent() ? "see" : "why", group.why()), ""));
    paragraphs.add(Paragraph.always(lines(background)));
    paragraphs.addAll(fixes());
    paragraphs.add(new Paragraph(whereToSuppress(), ""));
    return paragraphs;
  }

  /** Returns a hint for a message that stands at a cause, where no suppression has an effect. */
  private String whereToSuppress() {
    return !group.standsApart()
        ? ""
        : labeled(
            "note",
            "To accept a place, put '// eoslint:ignore[%s] <reason>' above it."
                .formatted(group.first().rule()));
  }

  /** Returns only the places and what to do there. */
  List<Paragraph> withoutReasons() {
    return Stream.concat(Stream.of(where(/* withReasons= */ false)), fixes().stream()).toList();
  }

  private Paragraph where(boolean withReasons) {
    return Paragraph.always(
        group
            .review()
            .map(review -> placesOf(review, withReasons))
            .orElseGet(() -> group.cause().isPresent() ? table() : frameAndOthers()));
  }

  /**
   * Lists every place, since the comment accepts them all. Those with one reason share its line.
   */
  private String placesOf(ListenerReview review, boolean withReasons) {
    StringBuilder lines = new StringBuilder();
    review
        .byReason()
        .forEach((reason, sites) -> {
          lines.append(
              layout.quotesSource()
                  ? rows(group.members().stream().filter(it -> sites.contains(it.site())).toList())
                  : labeled("at", places.together(sites)));
          lines.append(labeled("why", withReasons ? reason : ""));
        });
    return lines.toString();
  }

  private List<Paragraph> fixes() {
    Map<String, List<FindingGroup.SharedFix>> byText =
        group.fixes().stream()
            .collect(groupingBy(FindingGroup.SharedFix::text, LinkedHashMap::new, toList()));
    return byText.values().stream()
        .flatMap(alike -> fix(alike, byText.size() > 1).stream())
        .toList();
  }

  private String frameAndOthers() {
    return frameOf(group.first())
            .map(frame -> frame.print(layout.palette(), group.severity()))
            .orElse("")
        + labeled("also", inOneLine(group.places()));
  }

  /** Lists the places of a cause, with their code if that tells them apart. */
  private String table() {
    List<Finding> listed = FindingGroup.listed(group.places());
    if (listed.stream().map(this::codeAt).distinct().count() == 1) {
      return labeled("at", inOneLine(group.places()));
    }
    return rows(listed)
        + countOfUnlisted(group.places()).map(count -> "  " + count + "\n").orElse("");
  }

  private String rows(List<Finding> listed) {
    int width = listed.stream().map(this::nameOf).mapToInt(DisplayWidth::of).max().orElse(0);
    StringBuilder table = new StringBuilder();
    for (Finding member : listed) {
      String name = nameOf(member);
      String margin = "  " + name + " ".repeat(width - DisplayWidth.of(name)) + " | ";
      table.append(layout.palette().guide(margin));
      table.append(codeAt(member)).append(group.otherRuleOf(member)).append('\n');
    }
    return table.toString();
  }

  private String nameOf(Finding member) {
    return Printable.oneLine(places.withFile(member.site()));
  }

  private String codeAt(Finding member) {
    return frameOf(member).map(CodeFrame::code).orElse("");
  }

  private Optional<CodeFrame> frameOf(Finding member) {
    return layout.quotesSource()
        ? sources.excerpt(member).map(text -> new CodeFrame(text, member.site()))
        : Optional.empty();
  }

  private String inOneLine(List<Finding> members) {
    return FindingGroup.listed(members).stream()
            .map(member -> group.placeOf(member) + group.otherRuleOf(member))
            .distinct()
            .collect(joining(", "))
        + countOfUnlisted(members).map(" "::concat).orElse("");
  }

  private Optional<String> countOfUnlisted(List<Finding> members) {
    return FindingGroup.countOfUnlisted(members)
        .map(count -> "%s (%s lists all)".formatted(count, layout.commands().verbose()));
  }

  private String lines(Background background) {
    StringBuilder lines = new StringBuilder();
    for (String step : new Steps(background.steps(), group.site()).lines()) {
      lines.append(
          lines.isEmpty() ? labeled("how", step) : wrapped(" ".repeat("  how: ".length()) + step));
    }
    int number = 1;
    for (String call : layout.related().apply(background.calls(), places)) {
      lines.append(labeled("call " + number++, call));
    }
    layout
        .related()
        .apply(background.related(), places)
        .forEach(text -> lines.append(labeled("see", text)));
    return lines.toString();
  }

  /** Returns the text that some fixes share, and the code of each. */
  private List<Paragraph> fix(List<FindingGroup.SharedFix> alike, boolean oneOfSeveral) {
    List<Finding> members = alike.stream().flatMap(fix -> fix.members().stream()).toList();
    String scope = oneOfSeveral ? group.leadOf(members) : "";
    List<Paragraph> paragraphs = new ArrayList<>();
    paragraphs.add(
        Paragraph.always(labeled("fix", scope + layout.commands().inFix(alike.get(0).text()))));
    for (FindingGroup.SharedFix fix : alike.stream().limit(SHOWN_SNIPPETS).toList()) {
      if (fix.snippet().isPresent()) {
        if (alike.size() > 1) {
          paragraphs.add(Paragraph.always(note(group.scopeOf(fix.members()))));
        }
        paragraphs.add(code(fix.snippet().get()));
      }
    }
    if (alike.size() > SHOWN_SNIPPETS) {
      paragraphs.add(
          Paragraph.always(
              note(
                  "%s shows the code for the other places."
                      .formatted(layout.commands().verbose()))));
    }
    return paragraphs;
  }

  private Paragraph code(FixDetails.Snippet snippet) {
    String code = FixCode.indented(snippet).stream().map(line -> line + "\n").collect(joining());
    return snippet.text().contains("\n")
        ? new Paragraph(
            code, note("The code is shown above, for %s.".formatted(places.withFile(group.site()))))
        : Paragraph.always(code);
  }

  private static String note(String text) {
    return " ".repeat("  fix: ".length()) + Printable.oneLine(text) + "\n";
  }

  private String labeled(String label, String text) {
    return text.isEmpty()
        ? ""
        : wrapped(
            "  " + layout.palette().guide(label + ":") + " " + Printable.oneLine(text).strip());
  }

  private String wrapped(String line) {
    return WrappingStream.wrapped(line, layout.columns()) + "\n";
  }
}
